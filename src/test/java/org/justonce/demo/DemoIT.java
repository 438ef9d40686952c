package org.justonce.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests the demo. Two tests run it on the same server, which shows that it can be repeated. */
class DemoIT {

  private final Site deployment;
  private final Map<String, String> environment = new HashMap<>();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  DemoIT(TestBed testBed, @TempDir Path dataFolder) {
    deployment = testBed.onPostgres();
    environment.put("JUSTONCE_HTTP_PORT", String.valueOf(deployment.server().setup().httpPort()));
    environment.put("JUSTONCE_BROKER_URL", deployment.server().setup().brokerUrl());
    environment.put("JUSTONCE_BROKER_PASSWORD", ServerSetup.BROKER_PASSWORD);
    environment.put("DEMO_PROVIDER_PORT", String.valueOf(testBed.demoProviderPort()));
    environment.put("DEMO_DATA_DIR", dataFolder.toString());
  }

  private int run() {
    return Demo.run(environment, new PrintStream(output, true, UTF_8));
  }

  private static List<String> withoutOrderNumbers(String text) {
    return text.lines().map(line -> line.replaceAll("^([A-Z]+)-\\d+ +", "$1 ")).toList();
  }

  @Test
  void theDemosTotalsReconcileAndItsOutputMatchesTheManual() throws IOException {
    assertThat(run()).as(output.toString(UTF_8)).isEqualTo(Demo.EXIT_OK);

    assertThat(output.toString(UTF_8)).contains("The books agree.");
    // On a busy machine, the demo may first say that it waits for the server.
    String report = output.toString(UTF_8).replaceAll("Waiting for Justonce.*\\R", "");
    assertThat(withoutOrderNumbers(Files.readString(Path.of("src/docs/start/demo.md"))))
        .containsSequence(withoutOrderNumbers(report));
  }

  @Test
  void anUnexpectedEffectMakesTheDemoFail() {
    PrintStream outputThatPlacesAnOrder =
        new PrintStream(output, true, UTF_8) {
          @Override
          @SuppressWarnings("AnnotateFormatMethod") // overrides the JDK's method
          public PrintStream printf(String format, Object... values) {
            if (List.of(values).contains("order by JMS, resent")) {
              assertThat(deployment.globex().order(Product.KETTLE.sku, 1).send().status())
                  .isEqualTo(201);
            }
            return super.printf(format, values);
          }
        };

    assertThat(Demo.run(environment, outputThatPlacesAnOrder))
        .as(output.toString(UTF_8))
        .isEqualTo(Demo.EXIT_MISMATCH);
    assertThat(output.toString(UTF_8).lines().filter(line -> line.contains("WRONG")))
        .singleElement()
        .asString()
        .matches("units taken from stock +16 +17 +WRONG");
  }

  @Test
  void theDemoExplainsWhyItCannotConnect() {
    environment.put("JUSTONCE_BROKER_PASSWORD", "another");
    assertThat(run()).isEqualTo(Demo.EXIT_ABORTED);
    environment.put("JUSTONCE_HTTP_PORT", environment.get("DEMO_PROVIDER_PORT"));
    assertThat(run()).isEqualTo(Demo.EXIT_ABORTED);
    environment.put("JUSTONCE_HTTP_PORT", "http");
    assertThat(run()).isEqualTo(Demo.EXIT_ABORTED);

    assertThat(output.toString(UTF_8))
        .containsSubsequence(
            "cannot log in to the broker",
            "Start it with ./mvnw liberty:run",
            "JUSTONCE_HTTP_PORT must be a port");
  }
}
