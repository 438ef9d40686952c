package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.client.ScriptedServer.errorPage;
import static org.justonce.client.ScriptedServer.hangUp;
import static org.justonce.client.ScriptedServer.overloaded;
import static org.justonce.client.ScriptedServer.respond;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.example.shop.Checkout;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.client.Outcome;
import org.justonce.client.ScriptedServer;
import org.justonce.client.ScriptedServer.ReceivedRequest;
import org.justonce.client.ScriptedServer.Step;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BuildOutput;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestedApplication;

/**
 * Tests the client library with an example shop that calls Justonce through a proxy that loses
 * responses. The shop runs on its own server, and uses that server's Jakarta REST client and
 * MicroProfile Rest Client.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnLibertyOnly("the example shop's configuration")
@Tag("proof")
class ClientIT {

  private static final String SKU = TestArchive.sku(0);
  private static final String PLACED_PREFIX = "placed ";
  private static final String UNKNOWN_PREFIX = "unknown ";

  /** A response that makes the client give up at once, because the wait exceeds its deadline. */
  private static final Step RETRY_IN_AN_HOUR = overloaded().with("Retry-After", "3600");

  private final ScriptedServer proxy;
  private final AppServer shopServer;
  private final Site app;

  ClientIT(TestBed bed) throws IOException {
    this.proxy = bed.keep(new ScriptedServer());
    this.shopServer =
        bed.launch(
            ServerSetup.derby("shop", TestArchive.product()).running(shopApplication(proxy.uri())));
    this.app = bed.onPostgres();
    shopServer.awaitReady();
  }

  private static TestedApplication shopApplication(URI justonce) throws IOException {
    Path war = Files.createDirectories(ServerFolder.ofTests()).resolve("shop.war");
    ShrinkWrap.create(WebArchive.class, "shop.war")
        .addPackage(Checkout.class.getPackage())
        .addAsLibrary(BuildOutput.libraryFile("justonce-client.jar").toFile())
        .addAsLibraries(LibraryPom.of("justonce-client").dependencies().toArray(File[]::new))
        .addAsResource(
            new StringAsset("justonce/mp-rest/url=" + justonce),
            "META-INF/microprofile-config.properties")
        .as(ZipExporter.class)
        .exportTo(war.toFile(), true);
    return TestedApplication.configuredBy(
        Path.of("src/test/resources/shop"), war, "shop.war", "/shop/guarded");
  }

  @AfterAll
  void close() {
    shopServer.close();
    proxy.close();
  }

  private Answer forward(ReceivedRequest request) {
    Call call =
        app.as(null)
            .call(
                request.method(),
                request.uri().toString(),
                request.body().getBytes(StandardCharsets.UTF_8));
    for (String name : List.of("Authorization", "Content-Type", "Accept", "Idempotency-Key")) {
      request.headers().getOrDefault(name, List.of()).forEach(value -> call.header(name, value));
    }
    return call.send();
  }

  private Step passThrough() {
    return (request, exchange) -> {
      Answer response = forward(request);
      Step step =
          respond(
              response.status(), response.header("Content-Type").orElseThrow(), response.text());
      (response.isReplay() ? step.replayed() : step).respond(request, exchange);
    };
  }

  /** Forwards the request to Justonce, discards the response, and runs the replacement step. */
  private Step forwardThen(Step replacement) {
    return (request, exchange) -> {
      forward(request);
      replacement.respond(request, exchange);
    };
  }

  private Api shop() {
    return new Api(shopServer, null);
  }

  private String placeOrder(String clientKind, String sku) {
    return shop().post("/shop/" + clientKind + "/" + sku).send().text();
  }

  private long orderCount() {
    return app.rows().count("SELECT COUNT(*) FROM order_line WHERE sku = ?", SKU);
  }

  private void assertIsReserved(String result) {
    assertThat(result).startsWith(PLACED_PREFIX);
    assertThat(app.acme().statusOf(result.substring(PLACED_PREFIX.length())))
        .isEqualTo("INVENTORY_RESERVED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "microprofile", "async"})
  void theClientFilterRetriesAfterLostResponsesAndPlacesOneOrder(String clientKind) {
    long before = orderCount();
    proxy.setScript(forwardThen(hangUp()), forwardThen(errorPage(502)), passThrough());
    assertIsReserved(placeOrder(clientKind, SKU));
    assertThat(orderCount()).isEqualTo(before + 1);
    ReceivedRequest first = proxy.receivedRequests().get(0);
    assertThat(proxy.receivedRequests())
        .hasSize(3)
        .allMatch(
            request -> request.key().equals(first.key()) && request.body().equals(first.body()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "microprofile", "async"})
  void aRejectionReachesTheCallerAsItsResponse(String clientKind) {
    proxy.setScript(forwardThen(hangUp()), passThrough());
    assertThat(placeOrder(clientKind, "no-such-sku")).isEqualTo("refused unknown-sku");
    assertThat(proxy.receivedRequests()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "microprofile", "async"})
  void theClientFilterTellsNotDoneFromUnknown(String clientKind) {
    proxy.setScript(RETRY_IN_AN_HOUR);
    assertThat(placeOrder(clientKind, SKU)).isEqualTo("not placed");
    proxy.setScript(hangUp(), RETRY_IN_AN_HOUR);
    assertThat(placeOrder(clientKind, SKU))
        .isEqualTo(UNKNOWN_PREFIX + proxy.receivedRequests().get(0).key());
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "microprofile"})
  void theKeyOfAnUnknownOutcomeFindsTheOrder(String clientKind) {
    long before = orderCount();
    proxy.setScript(forwardThen(hangUp()), RETRY_IN_AN_HOUR);
    String key = placeOrder(clientKind, SKU).substring(UNKNOWN_PREFIX.length());
    assertThat(placeOrder(clientKind, SKU + "?key=" + key)).isEqualTo(UNKNOWN_PREFIX + key);
    proxy.setScript(passThrough());
    assertIsReserved(placeOrder(clientKind, SKU + "?key=" + key));
    assertThat(orderCount()).isEqualTo(before + 1);
  }

  @Test
  void theClientFilterRetriesUntilAServerListens() {
    int port = Ports.free();
    CompletableFuture<Answer> result =
        shop().post("/shop/patient/" + SKU + "?port=" + port).sendAsync();
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> result.isDone() || !shop().get("/shop/retries").send().text().equals("0"));
    try (ScriptedServer lateServer = new ScriptedServer(port, passThrough())) {
      assertIsReserved(result.join().text());
      assertThat(lateServer.receivedRequests()).hasSize(1);
    }
  }

  @Test
  void aReadIsRetriedWithoutAKey() {
    String order = app.acme().newOrder();
    proxy.setScript(errorPage(503), passThrough());
    assertThat(shop().get("/shop/orders/" + order).send().text()).isEqualTo("INVENTORY_RESERVED");
    assertThat(proxy.receivedRequests())
        .extracting(ReceivedRequest::key)
        .hasSize(2)
        .containsOnlyNulls();
  }

  @Test
  void aResponseWithoutABodyKeepsItsStatusAndHeaders() {
    proxy.setScript(respond(204, "text/plain", "").replayed());
    assertThat(shop().post("/shop/raw").send().text()).isEqualTo("204 true false");
  }

  @Test
  void aPlainJdkClientResumesWithItsStoredKeyAfterACrash() {
    long before = orderCount();
    String json = Api.orderBody(SKU, 1);
    proxy.setScript(forwardThen(hangUp()), RETRY_IN_AN_HOUR);
    String key = new Checkout(proxy.uri(), Api.ACME).place(json).substring(UNKNOWN_PREFIX.length());

    Checkout restarted = new Checkout(app.server().uri("/"), Api.ACME);
    Outcome outcome = restarted.finish(key, json);
    assertThat(outcome.kind()).isEqualTo(Outcome.Kind.DONE);
    assertThat(outcome.replayed()).isTrue();

    Outcome changedBodyOutcome = restarted.finish(key, json + " ");
    assertThat(changedBodyOutcome.kind()).isEqualTo(Outcome.Kind.UNKNOWN);
    assertThat(changedBodyOutcome.problem().orElseThrow().code())
        .isEqualTo("idempotency-key-reused");
    assertThat(orderCount()).isEqualTo(before + 1);
  }

  @Test
  void theClientClassifiesRealRejectionsCorrectly() {
    URI server = app.server().uri("/");
    String json = Api.orderBody("no-such-sku", 1);
    assertThat(new Checkout(server, "wrong").place(json)).startsWith("refused ");
    String key = UUID.randomUUID().toString();
    assertThat(new Checkout(server, "wrong").finish(key, json).kind())
        .isEqualTo(Outcome.Kind.UNKNOWN);
    assertThat(new Checkout(server, Api.ACME).finish(key, json).kind())
        .isEqualTo(Outcome.Kind.REFUSED);
  }
}
