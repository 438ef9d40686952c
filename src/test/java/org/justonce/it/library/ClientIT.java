package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.client.ScriptedServer.answer;
import static org.justonce.client.ScriptedServer.hangUp;
import static org.justonce.client.ScriptedServer.overloaded;
import static org.justonce.client.ScriptedServer.page;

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
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.client.JustonceClient;
import org.justonce.client.Outcome;
import org.justonce.client.ScriptedServer;
import org.justonce.client.ScriptedServer.Seen;
import org.justonce.client.ScriptedServer.Step;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.Ports;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;
import org.justonce.it.rig.TestedApplication;

/**
 * A shop calls the product through a proxy that loses answers. The shop runs on a server of its
 * own, with that server's Jakarta REST client and MicroProfile Rest Client.
 */
@ExtendWith(TestBedExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnLibertyOnly("the example shop's configuration")
@Tag("proof")
class ClientIT {

  private static final String SKU = TestArchive.sku(0);
  private static final String PLACED = "placed ";
  private static final String UNKNOWN = "unknown ";

  /** Ends a call at once. */
  private static final Step CLOSED_FOR_AN_HOUR = overloaded().with("Retry-After", "3600");

  private final ScriptedServer proxy;
  private final AppServer shop;
  private final Site product;

  ClientIT(TestBed bed) throws IOException {
    this.proxy = bed.keep(new ScriptedServer());
    this.shop =
        bed.launch(ServerSetup.derby("shop", TestArchive.product()).running(shop(proxy.uri())));
    this.product = bed.onPostgres();
    shop.awaitReady();
  }

  private static TestedApplication shop(URI justonce) throws IOException {
    Path war = Files.createDirectories(ServerFolder.ofTests()).resolve("shop.war");
    JavaArchive library =
        ShrinkWrap.create(JavaArchive.class, "justonce-client.jar")
            .addPackages(
                false,
                path -> Files.exists(Path.of("target/classes" + path.get())),
                JustonceClient.class.getPackage());
    ShrinkWrap.create(WebArchive.class, "shop.war")
        .addPackage(Checkout.class.getPackage())
        .addAsLibrary(library)
        .addAsResource(
            new StringAsset("justonce/mp-rest/url=" + justonce),
            "META-INF/microprofile-config.properties")
        .as(ZipExporter.class)
        .exportTo(war.toFile(), true);
    return TestedApplication.configuredBy(
        Path.of("src/test/resources/shop"), war, "shop.war", "/shop/guarded");
  }

  @AfterAll
  void end() {
    shop.close();
    proxy.close();
  }

  private Answer forward(Seen request) {
    Call call =
        product
            .as(null)
            .call(
                request.method(),
                request.uri().toString(),
                request.body().getBytes(StandardCharsets.UTF_8));
    for (String name : List.of("Authorization", "Content-Type", "Accept", "Idempotency-Key")) {
      request.headers().getOrDefault(name, List.of()).forEach(value -> call.header(name, value));
    }
    return call.send();
  }

  private Step passes() {
    return (request, exchange) -> {
      Answer answer = forward(request);
      Step step =
          answer(answer.status(), answer.header("Content-Type").orElseThrow(), answer.text());
      (answer.isReplay() ? step.replayed() : step).answer(request, exchange);
    };
  }

  /** The product gets the request, and the caller gets this instead of its answer. */
  private Step arrivesBut(Step instead) {
    return (request, exchange) -> {
      forward(request);
      instead.answer(request, exchange);
    };
  }

  private Api shop() {
    return new Api(shop, null);
  }

  private String place(String way, String sku) {
    return shop().post("/shop/" + way + "/" + sku).send().text();
  }

  private long orders() {
    return product.rows().count("SELECT COUNT(*) FROM order_line WHERE sku = ?", SKU);
  }

  private void assertIsReserved(String told) {
    assertThat(told).startsWith(PLACED);
    assertThat(product.acme().statusOf(told.substring(PLACED.length())))
        .isEqualTo("INVENTORY_RESERVED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "microprofile", "async"})
  void theFilterRetriesLostAnswersAndPlacesOneOrder(String way) {
    long before = orders();
    proxy.play(arrivesBut(hangUp()), arrivesBut(page(502)), passes());
    assertIsReserved(place(way, SKU));
    assertThat(orders()).isEqualTo(before + 1);
    Seen first = proxy.seen().get(0);
    assertThat(proxy.seen())
        .hasSize(3)
        .allMatch(seen -> seen.key().equals(first.key()) && seen.body().equals(first.body()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "microprofile", "async"})
  void aRefusalReachesTheCallerAsItsResponse(String way) {
    proxy.play(arrivesBut(hangUp()), passes());
    assertThat(place(way, "no-such-sku")).isEqualTo("refused unknown-sku");
    assertThat(proxy.seen()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "microprofile", "async"})
  void theFilterTellsNotDoneFromUnknown(String way) {
    proxy.play(CLOSED_FOR_AN_HOUR);
    assertThat(place(way, SKU)).isEqualTo("not placed");
    proxy.play(hangUp(), CLOSED_FOR_AN_HOUR);
    assertThat(place(way, SKU)).isEqualTo(UNKNOWN + proxy.seen().get(0).key());
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "microprofile"})
  void theKeyOfAnUnknownOutcomeFindsTheOrder(String way) {
    long before = orders();
    proxy.play(arrivesBut(hangUp()), CLOSED_FOR_AN_HOUR);
    String key = place(way, SKU).substring(UNKNOWN.length());
    assertThat(place(way, SKU + "?key=" + key)).isEqualTo(UNKNOWN + key);
    proxy.play(passes());
    assertIsReserved(place(way, SKU + "?key=" + key));
    assertThat(orders()).isEqualTo(before + 1);
  }

  @Test
  void theFilterRetriesUntilAServerListens() {
    int port = Ports.free();
    CompletableFuture<Answer> told =
        shop().post("/shop/patient/" + SKU + "?port=" + port).sendAsync();
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> told.isDone() || !shop().get("/shop/retries").send().text().equals("0"));
    try (ScriptedServer late = new ScriptedServer(port, passes())) {
      assertIsReserved(told.join().text());
      assertThat(late.seen()).hasSize(1);
    }
  }

  @Test
  void aReadIsRetriedWithoutAKey() {
    String order = product.acme().newOrder();
    proxy.play(page(503), passes());
    assertThat(shop().get("/shop/orders/" + order).send().text()).isEqualTo("INVENTORY_RESERVED");
    assertThat(proxy.seen()).extracting(Seen::key).hasSize(2).containsOnlyNulls();
  }

  @Test
  void aResponseWithoutABodyKeepsItsStatusAndHeaders() {
    proxy.play(answer(204, "text/plain", "").replayed());
    assertThat(shop().post("/shop/raw").send().text()).isEqualTo("204 true false");
  }

  @Test
  void aShopWithTheJdkAloneGoesOnAfterItsCrash() {
    long before = orders();
    String json = Api.orderBody(SKU, 1);
    proxy.play(arrivesBut(hangUp()), CLOSED_FOR_AN_HOUR);
    String key = new Checkout(proxy.uri(), Api.ACME).place(json).substring(UNKNOWN.length());

    Checkout restarted = new Checkout(product.server().uri("/"), Api.ACME);
    Outcome outcome = restarted.finish(key, json);
    assertThat(outcome.kind()).isEqualTo(Outcome.Kind.DONE);
    assertThat(outcome.replayed()).isTrue();

    Outcome otherBytes = restarted.finish(key, json + " ");
    assertThat(otherBytes.kind()).isEqualTo(Outcome.Kind.UNKNOWN);
    assertThat(otherBytes.problem().orElseThrow().code()).isEqualTo("idempotency-key-reused");
    assertThat(orders()).isEqualTo(before + 1);
  }

  @Test
  void theProductsRefusalsAreReadAsItMeansThem() {
    URI server = product.server().uri("/");
    String json = Api.orderBody("no-such-sku", 1);
    assertThat(new Checkout(server, "wrong").place(json)).startsWith("refused ");
    String key = UUID.randomUUID().toString();
    assertThat(new Checkout(server, "wrong").finish(key, json).kind())
        .isEqualTo(Outcome.Kind.UNKNOWN);
    assertThat(new Checkout(server, Api.ACME).finish(key, json).kind())
        .isEqualTo(Outcome.Kind.REFUSED);
  }
}
