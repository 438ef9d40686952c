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
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** The demo against the shared server. Whichever test comes second runs it again. */
@ExtendWith(TestBedExtension.class)
class DemoIT {

  private final Site site;
  private final Map<String, String> environment = new HashMap<>();
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  DemoIT(TestBed bed) {
    site = bed.onPostgres();
    environment.put("JUSTONCE_HTTP_PORT", String.valueOf(site.server().setup().httpPort()));
    environment.put("JUSTONCE_BROKER_URL", site.server().setup().brokerUrl());
    environment.put("JUSTONCE_BROKER_PASSWORD", ServerSetup.BROKER_PASSWORD);
    environment.put("DEMO_PROVIDER_PORT", String.valueOf(bed.demoProviderPort()));
  }

  private int run() {
    return Demo.run(environment, new PrintStream(printed, true, UTF_8));
  }

  private static List<String> withoutReferences(String output) {
    return output.lines().map(line -> line.replaceAll("^([A-Z]+)-\\d+ +", "$1 ")).toList();
  }

  @Test
  void theBooksAgreeAndItPrintsWhatTheReadmeShows() throws IOException {
    assertThat(run()).as(printed.toString(UTF_8)).isEqualTo(Demo.AGREED);

    assertThat(printed.toString(UTF_8)).contains("The books agree.");
    assertThat(withoutReferences(Files.readString(Path.of("README.md"))))
        .containsSequence(withoutReferences(printed.toString(UTF_8)));
  }

  @Test
  void anEffectThatItDidNotAskForMakesItFail() {
    PrintStream meddling =
        new PrintStream(printed, true, UTF_8) {
          @Override
          public PrintStream printf(String format, Object... values) {
            if (List.of(values).contains("order by JMS, resent")) {
              assertThat(site.globex().order(Product.KETTLE.sku, 1).send().status()).isEqualTo(201);
            }
            return super.printf(format, values);
          }
        };

    assertThat(Demo.run(environment, meddling))
        .as(printed.toString(UTF_8))
        .isEqualTo(Demo.DISAGREED);
    assertThat(printed.toString(UTF_8).lines().filter(line -> line.contains("WRONG")))
        .singleElement()
        .asString()
        .matches("units taken from stock +16 +17 +WRONG");
  }

  @Test
  void itSaysWhichPartIsMissing() {
    environment.put("JUSTONCE_BROKER_PASSWORD", "another");
    assertThat(run()).isEqualTo(Demo.NOT_PLAYED);
    environment.put("JUSTONCE_HTTP_PORT", environment.get("DEMO_PROVIDER_PORT"));
    assertThat(run()).isEqualTo(Demo.NOT_PLAYED);
    environment.put("JUSTONCE_HTTP_PORT", "http");
    assertThat(run()).isEqualTo(Demo.NOT_PLAYED);

    assertThat(printed.toString(UTF_8))
        .containsSubsequence(
            "cannot log in to the broker",
            "Start it with ./mvnw liberty:run",
            "JUSTONCE_HTTP_PORT must be a port");
  }
}
