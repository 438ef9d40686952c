package org.justonce.it.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.BackendStub;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests the server-dependent parts of the gateway: streaming, raw paths and graceful shutdown. */
@Tag("proof")
@Tag("not-per-server")
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class StreamsContract {

  private static final String API_KEY = "key-for-streams";
  private static final String FIRST_EVENT = "data: 1\n\n";

  private final BackendStub service = new BackendStub();
  private final BrokerProcess broker;
  private final Api api;
  private String id;
  final Site app;

  StreamsContract(TestBed bed, ServerKind kind, UnaryOperator<ServerSetup> customizer) {
    // Two subclasses use Open Liberty, and they can run at the same time.
    String name = getClass().getSimpleName().toLowerCase(Locale.ROOT);
    PostgresDatabase database = bed.postgres().create(name);
    ServerSetup setup =
        ServerSetup.postgres(name, TestArchive.product(), database)
            .with("justonce.gateway.routes.shop.url", service.url("/api"))
            .with("justonce.gateway.routes.shop.max-concurrent", "1")
            .with("justonce.gateway.max-streams", "2");
    broker = bed.keep(BrokerProcess.startAsEmbedded(setup));
    app =
        new Site(
            bed.launch(
                customizer.apply(
                    setup
                        .withBroker("remote")
                        .with("justonce.broker.port", String.valueOf(broker.port()))),
                kind),
            database.rows());
    app.server().awaitReady();
    ApiKeys.add(app.rows(), API_KEY, "acme", "gateway");
    api = app.as(API_KEY);
  }

  @BeforeEach
  void awaitNoStreams() {
    id = UUID.randomUUID().toString();
    await().until(() -> Metrics.of(app).value("justonce_gateway_streams") == 0);
  }

  @AfterEach
  void unblockService() {
    service.release(id);
  }

  @AfterAll
  void stopServers() {
    app.server().close();
    broker.close();
    service.close();
  }

  private String path() {
    return "/gateway/shop/" + id;
  }

  /** Opens a response and reads what the stub sends before it blocks; in mode "late", nothing. */
  private InputStream openStream(String method, String stubMode, HttpClient.Version version)
      throws IOException, InterruptedException {
    InputStream events =
        HttpClient.newBuilder()
            .version(version)
            .build()
            .send(
                HttpRequest.newBuilder(app.server().uri(path()))
                    .method(method, HttpRequest.BodyPublishers.noBody())
                    .timeout(Duration.ofMinutes(1))
                    .header("Authorization", "Bearer " + API_KEY)
                    .header("Idempotency-Key", id)
                    .header("X-Do", stubMode + " " + id)
                    .build(),
                HttpResponse.BodyHandlers.ofInputStream())
            .body();
    assertThat(events.readNBytes(firstChunk(stubMode).length()))
        .asString(UTF_8)
        .isEqualTo(firstChunk(stubMode));
    return events;
  }

  private static String firstChunk(String stubMode) {
    return stubMode.equals("late") ? "" : FIRST_EVENT;
  }

  @ParameterizedTest
  @Timeout(90)
  @ValueSource(strings = {"events", "json", "sized", "late"})
  void aSlowResponseIsStreamedAndIsReplayableAsSoonAsItEnds(String stubMode) throws Exception {
    try (InputStream getBody = openStream("GET", stubMode, HttpClient.Version.HTTP_1_1);
        InputStream postBody = openStream("POST", stubMode, HttpClient.Version.HTTP_1_1)) {
      assertThat(api.post(path()).key(id).send().summary())
          .isEqualTo("409 idempotency-request-in-progress");
      service.release(id);
      assertThat(postBody).hasContent("data: 2\n\n");

      Answer retry = api.post(path()).key(id).send();

      assertThat(retry.isReplay()).isTrue();
      assertThat(retry.text()).isEqualTo(firstChunk(stubMode) + "data: 2\n\n");
      assertThat(getBody).hasContent("data: 2\n\n");
      assertThat(service.requests(id)).hasSize(2);
    }
  }

  @ParameterizedTest
  @Timeout(90)
  @ValueSource(strings = {"events", "sized"})
  void aStreamWhoseKeyWasTakenOverIsAborted(String stubMode) throws Exception {
    try (InputStream postBody = openStream("POST", stubMode, HttpClient.Version.HTTP_1_1)) {
      app.rows().run("UPDATE idempotency_record SET owner = 'other' WHERE idempotency_key = ?", id);
      service.release(id);

      assertThatThrownBy(postBody::readAllBytes).isInstanceOf(IOException.class);
    }
  }

  @ParameterizedTest
  @Timeout(90)
  @ValueSource(strings = {"broken-json", "broken-sized"})
  void aRequestWhoseResponseWasTruncatedNeverRunsAgain(String stubMode) throws Exception {
    try (InputStream postBody = openStream("POST", stubMode, HttpClient.Version.HTTP_1_1)) {
      service.release(id);

      assertThatThrownBy(postBody::readAllBytes).isInstanceOf(IOException.class);
      assertThat(api.post(path()).key(id).send().summary()).isEqualTo("502 service-answer-lost");
      assertThat(service.requests(id)).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10, 200_000})
  void aQuickResponseInChunksIsReplayedAtOnce(int bytes) {
    Answer first = api.post(path()).key(id).header("X-Do", "stream " + bytes).send();
    Answer retry = api.post(path()).key(id).send();

    assertThat(List.of(first, retry)).extracting(Answer::isReplay).containsExactly(false, true);
    assertThat(retry.body()).hasSize(bytes).isEqualTo(first.body());
    assertThat(retry.header("X-Booking")).isEqualTo(first.header("X-Booking"));
  }

  @ParameterizedTest
  @Timeout(90)
  @EnumSource(HttpClient.Version.class)
  void aBrokenStreamAbortsTheCallersConnection(HttpClient.Version version) throws Exception {
    try (InputStream events = openStream("GET", "broken-events", version)) {
      service.release(id);

      assertThatThrownBy(events::readAllBytes).isInstanceOf(IOException.class);
      await().until(() -> app.server().log().contains("broke off: "));
    }
  }

  @Test
  void streamsAreLimitedAndDoNotBlockOtherRequests() throws Exception {
    try (InputStream one = openStream("GET", "events", HttpClient.Version.HTTP_1_1);
        InputStream other = openStream("GET", "events", HttpClient.Version.HTTP_1_1)) {
      assertThat(api.get(path()).header("X-Do", "events " + id).send().summary())
          .isEqualTo("503 overloaded");
      assertThat(api.get(path()).header("X-Do", "json " + id).send().summary())
          .isEqualTo("503 overloaded");
      assertThat(api.get(path()).header("X-Do", "stream 10").send().body()).hasSize(10);
      assertThat(api.post(path(), "{}").header("X-Do", "stream 2000000").send().body())
          .hasSize(2_000_000);
      assertThat(app.acme().get(Api.ORDERS).send().status()).isEqualTo(200);

      try (InputStream postBody = openStream("POST", "json", HttpClient.Version.HTTP_1_1)) {
        service.release(id);
        assertThat(postBody).hasContent("data: 2\n\n");
      }
      assertThat(one).hasContent("data: 2\n\n");
      assertThat(other).hasContent("data: 2\n\n");
    }
  }

  @Test
  void anEventStreamIsReplayedInFullAfterTheCallerDisconnected() throws Exception {
    openStream("POST", "events", HttpClient.Version.HTTP_1_1).close();
    service.release(id);

    assertThat(api.post(path()).key(id).header("Prefer", "wait=30").send().text())
        .isEqualTo(FIRST_EVENT + "data: 2\n\n");
    assertThat(service.requests(id)).hasSize(1);
  }

  @Test
  void anEncodedSlashIsForwardedButAllowsNoPathTraversal() {
    assertThat(api.get(path() + "/2026%2F17").send().status()).isEqualTo(201);
    for (String traversal :
        List.of(
            "/..%2Fa",
            "/..%2F..%2F..%2Fapi/v1/admin/orders",
            "%2F%2E%2E%2F%2E%2E%2F%2E%2E%2FWEB-INF/web.xml")) {
      assertThat(app.as(Api.OPERATOR).get(path() + traversal).send().status())
          .as(traversal)
          .isIn(400, 404);
    }
    assertThat(service.requests(id))
        .extracting(BackendStub.Request::target)
        .containsExactly("/api/" + id + "/2026%2F17");
  }

  /** Runs last, because it stops the server. */
  @Test
  @Order(Integer.MAX_VALUE)
  void sigtermLetsARunningRequestFinish() {
    CompletableFuture<Answer> response =
        api.post(path(), "{}").key(id).header("X-Do", "wait " + id).sendAsync();
    await().until(() -> service.requests(id).size() == 1);

    CompletableFuture<Void> stopped = CompletableFuture.runAsync(app.server()::stop);
    await()
        .during(Duration.ofSeconds(8))
        .failFast(response::isDone)
        .until(() -> !response.isDone());
    assertThat(
            api.post("/gateway/shop/late", "{}")
                .sendAsync()
                .handle((late, failure) -> failure == null ? late.summary() : "no connection")
                .join())
        .doesNotContain("overloaded", "201");
    service.release(id);

    assertThat(response.join().status()).isEqualTo(201);
    stopped.join();
    assertThat(
            app.rows().run("SELECT status FROM idempotency_record WHERE idempotency_key = ?", id))
        .containsExactly("201");
  }
}
