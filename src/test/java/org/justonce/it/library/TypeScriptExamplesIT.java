package org.justonce.it.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.JsonText;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.PayLaterOrders;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.Subscriber;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WebhookSender;

/** Compiles the manual's programs with types from openapi-typescript, and runs them. */
@Tag("proof")
@Tag("not-per-server")
class TypeScriptExamplesIT {

  private static final Path EXAMPLES = Manual.example("typescript");

  @TempDir private static Path folder;

  private final Site app;
  @AutoClose private final Subscriber shop;

  TypeScriptExamplesIT(TestBed bed) {
    bed.provider();
    app = bed.onPostgres();
    shop = new Subscriber(app);
  }

  @BeforeAll
  static void compileWithTheManualsCommands(TestBed bed) throws Exception {
    for (String file : EXAMPLES.toFile().list((parent, name) -> name.matches(".*\\.(ts|json)"))) {
      Files.copy(EXAMPLES.resolve(file), folder.resolve(file));
    }
    String commands =
        Manual.block("shop/api.md", "openapi-typescript")
            .replace("http://127.0.0.1:9080", bed.onPostgres().server().uri("").toString());
    run(commands);
  }

  @ParameterizedTest
  @ValueSource(strings = {"checkout.ts", "list-orders.ts", "receive-webhooks.ts"})
  void aProgramDoesNotOverruleTheCompiler(String program) throws IOException {
    String source = Files.readString(EXAMPLES.resolve(program));
    assertThat(source).doesNotContain("@ts-");
    assertThat(source.replaceAll("(?m)^\\s*/[/*].*", ""))
        .doesNotContainPattern("\\b(as|any)\\b|[\\w)\\]]!");
  }

  @Test
  void aCustomerChecksOutAndSeesOnlyTheirOwnOrders() throws Exception {
    String url = app.server().uri("").toString();
    String apiKey = shop.api.apiKey();
    String sku = TestArchive.sku(0);
    shop.api.newOrder();

    String[] printed =
        run("node", "checkout.ts", url, apiKey, "test-pay", sku, "ada@example.com").split(" ", -1);

    assertThat(printed[1]).startsWith("http");
    assertThat(run("node", "list-orders.ts", url, apiKey, "ada@example.com"))
        .hasLineCount(1)
        .startsWith(printed[0])
        .endsWith("INVENTORY_RESERVED 200 EUR 2 x " + sku);
  }

  @Test
  void theReceiverHandlesEachSignedEventOnceByItsType() throws Exception {
    int port = Ports.free();
    URI url = URI.create("http://127.0.0.1:" + port + "/");
    JsonObject endpoint = shop.endpointRequest(url.toString()).send().json();
    String endpointId = endpoint.getString("id");
    String secret = endpoint.getString("secret");
    Path output = folder.resolve("printed");
    ProcessBuilder builder =
        new ProcessBuilder("node", "receive-webhooks.ts", String.valueOf(port))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("WEBHOOK_SECRET", secret);
    Process receiver = builder.start();
    try {
      String unsigned = "{\"id\":\"1\",\"type\":\"order.paid\",\"data\":{\"orderId\":\"other\"}}";
      await()
          .ignoreExceptions()
          .until(() -> post(url, ServerSetup.WEBHOOK_SECRET, unsigned) == 401);

      String order = shop.api.newOrder();
      shop.api.pay(Settlement.of(order)).send().assertStatus(201);
      String invoice = new PayLaterOrders(app, shop.api).placeOverdueInvoice();
      await().until(() -> Files.readAllLines(output).size() >= 2);
      assertThat(shop.list("/" + endpointId + "/deliveries"))
          .isNotEmpty()
          .allMatch(delivery -> post(url, secret, delivery.getString("body")) == 204);

      assertThat(Files.readAllLines(output))
          .containsExactlyInAnyOrder(
              "Ship " + order, "Remind " + invoice + " of 10000, due on 2020-01-01");
    } finally {
      ProcessEnd.kill(receiver);
    }
  }

  private int post(URI url, String secret, String event) {
    String id = JsonText.object(event).getString("id");
    String now = String.valueOf(Instant.now().getEpochSecond());
    return new Call(app.server().http(), url, "POST", HttpRequest.BodyPublishers.ofString(event))
        .header(WebhookSender.ID, id)
        .header(WebhookSender.TIMESTAMP, now)
        .header(WebhookSender.SIGNATURE, WebhookSender.sign(secret, id, now, event.getBytes(UTF_8)))
        .send()
        .status();
  }

  private static String run(String... words) throws IOException {
    return Manual.run(String.join(" ", words), folder, Map.of()).strip();
  }
}
