package org.justonce.it.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.client.Outcome.Kind.DONE;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.client.JustonceClient;
import org.justonce.client.Outcome;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BackendStub;
import org.justonce.it.rig.IncidentLog;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.RedisProcess;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.StompProducer;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * A chaos test in which 32 clients book through two gateways that are killed in turn. The service
 * is the manual's Python example, which ignores idempotency keys.
 */
@Tag("proof")
@Tag("not-per-server")
@OwnServers
@Order(RunOrder.LONG_RUNNING)
class GatewayKillsIT {

  private static final int CLIENTS = 32;
  private static final int BOOKINGS_PER_PHASE = 200;
  private static final String API_KEY = "key-for-two-gateways";
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private final JustonceClient client =
      JustonceClient.builder().deadline(Duration.ofSeconds(3)).build();
  private final Map<String, Outcome> outcomes = new ConcurrentHashMap<>();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final Rivals threads = closeLater(new Rivals());
  private final BackendStub stub = closeLater(new BackendStub());
  private final URI bookingsUrl = URI.create("http://127.0.0.1:" + Ports.free() + "/");
  private final TestBed bed;
  private List<AppServer> gateways;

  GatewayKillsIT(TestBed bed) {
    this.bed = bed;
  }

  @BeforeEach
  void startTheService() throws IOException {
    Assumptions.assumeTrue(StompProducer.isPossible(), "no python3 here");
    Process python =
        new ProcessBuilder(
                "python3", "src/docs/examples/bookings.py", String.valueOf(bookingsUrl.getPort()))
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    resources.push(() -> ProcessEnd.kill(python));
  }

  @AfterEach
  void close() throws Exception {
    while (!resources.isEmpty()) {
      resources.pop().close();
    }
  }

  @Test
  void noGuestIsBookedTwiceWithTheDatabaseStore() {
    startGateways("kills_database", setup -> setup);
    killEachGatewayAndCheckBookings();
  }

  @Test
  void noGuestIsBookedTwiceWithTheRedisStore() {
    RedisProcess redis = closeLater(RedisProcess.start());
    Rows rows =
        startGateways(
            "kills_redis",
            setup ->
                setup
                    .with("justonce.gateway.store", "redis")
                    .with("justonce.gateway.redis.url", redis.url("redis")));
    killEachGatewayAndCheckBookings();
    assertThat(rows.count("SELECT COUNT(*) FROM idempotency_record")).isZero();

    Api api = new Api(gateways.get(0), API_KEY);
    CompletableFuture<Answer> blockedRequest = startBlockedRequest(api, "again", "outage");
    IncidentLog log = new IncidentLog(List.of(new Site(gateways.get(0), rows)));
    redis.kill();
    stub.release("outage");
    assertThat(blockedRequest.join().summary()).isEqualTo("503 answer-not-stored");
    assertThat(api.post("/gateway/again/refused", "").key("new").send().summary())
        .isEqualTo("503 idempotency-unavailable");
    redis.restart();
    assertThat(sendUntilFinal("again/outage", "outage", 0).replayed()).isTrue();
    assertThat(stub.requests("outage")).hasSize(1);
    assertThat(stub.requests("refused")).isEmpty();
    api.post("/gateway/again/after-outage", "").key("after").send();
    log.assertShortOutageOf("The gateway's store", "Redis killed");
  }

  private Rows startGateways(String name, UnaryOperator<ServerSetup> configureStore) {
    PostgresDatabase database = bed.postgres().create(name);
    String routes = "justonce.gateway.routes.";
    gateways =
        Stream.of("-a", "-b")
            .map(
                suffix ->
                    ServerSetup.postgres(name + suffix, TestArchive.product(), database)
                        .with(routes + "bookings.url", bookingsUrl.toString())
                        .with(routes + "once.url", stub.url("/api"))
                        .with(routes + "again.delivery", "at-least-once")
                        .with(routes + "again.url", stub.url("/api"))
                        .with("justonce.idempotency.lease", "PT5S"))
            .map(setup -> closeLater(bed.launch(configureStore.apply(setup))))
            .toList();
    gateways.forEach(AppServer::awaitReady);
    ApiKeys.add(database.rows(), API_KEY, "acme", "gateway");
    return database.rows();
  }

  private void killEachGatewayAndCheckBookings() {
    killUnderTraffic(1);
    gateways.get(1).restart();
    killUnderTraffic(0);
    // Put the surviving gateway first.
    gateways = List.of(gateways.get(1), gateways.get(0));

    Map<String, List<JsonObject>> bookingsByGuest = bookingsByGuest();
    assertThat(bookingsByGuest.values())
        .as("no guest is booked twice")
        .allMatch(bookings -> bookings.size() == 1);
    assertThat(outcomes.keySet()).containsAll(bookingsByGuest.keySet());
    outcomes.forEach(
        (guest, outcome) -> {
          if (outcome.kind() == DONE) {
            assertThat(bookingsByGuest.get(guest))
                .containsExactly(json(outcome.text()).asJsonObject());
          }
        });
    List<String> unconfirmedGuests =
        outcomes.keySet().stream().filter(guest -> outcomes.get(guest).kind() != DONE).toList();
    assertThat(unconfirmedGuests)
        .as("only requests in flight during a kill are unconfirmed")
        .hasSizeLessThanOrEqualTo(2 * CLIENTS);
    System.out.printf(
        "%d guests, %d booked, none twice; %d were told effect-unknown, of whom %d are booked%n",
        outcomes.size(),
        bookingsByGuest.size(),
        unconfirmedGuests.size(),
        unconfirmedGuests.stream().filter(bookingsByGuest::containsKey).count());
  }

  /** Kills a gateway while the service holds one at-most-once and one at-least-once request. */
  private void killUnderTraffic(int gatewayIndex) {
    AtomicBoolean stop = new AtomicBoolean();
    List<Future<Integer>> clients =
        IntStream.range(0, CLIENTS).mapToObj(i -> threads.start(() -> bookUntil(stop, i))).toList();
    awaitMoreGuests();
    String atMostOnceId = "once-" + gatewayIndex;
    String atLeastOnceId = "again-" + gatewayIndex;
    Api api = new Api(gateways.get(gatewayIndex), API_KEY);
    List<CompletableFuture<Answer>> interrupted =
        List.of(
            startBlockedRequest(api, "once", atMostOnceId),
            startBlockedRequest(api, "again", atLeastOnceId));

    gateways.get(gatewayIndex).kill();

    awaitMoreGuests();
    stop.set(true);
    clients.forEach(Rivals::result);
    await().until(() -> interrupted.stream().allMatch(CompletableFuture::isCompletedExceptionally));
    assertThat(sendUntilFinal("once/" + atMostOnceId, atMostOnceId, 0).kind())
        .isEqualTo(Outcome.Kind.UNKNOWN);
    assertThat(stub.requests(atMostOnceId)).hasSize(1);
    assertThat(sendUntilFinal("again/" + atLeastOnceId, atLeastOnceId, 0).kind()).isEqualTo(DONE);
    assertThat(stub.requests(atLeastOnceId))
        .extracting(request -> request.header("Idempotency-Key"))
        .hasSize(2)
        .satisfies(keys -> assertThat(keys.get(1)).isEqualTo(keys.get(0)));
  }

  private CompletableFuture<Answer> startBlockedRequest(Api api, String route, String id) {
    CompletableFuture<Answer> response =
        api.post("/gateway/" + route + "/" + id, id)
            .key(id)
            .header("X-Do", "wait " + id)
            .sendAsync();
    await().until(() -> stub.requests(id).size() == 1);
    return response;
  }

  private void awaitMoreGuests() {
    int before = outcomes.size();
    await().atMost(TIMEOUT).until(() -> outcomes.size() >= before + BOOKINGS_PER_PHASE);
  }

  /** Sends each booking twice, like a client that has lost the first response. */
  private int bookUntil(AtomicBoolean stop, int gateway) {
    int guests = 0;
    for (; !stop.get(); guests++) {
      String guest = UUID.randomUUID().toString();
      Outcome first = sendUntilFinal("bookings/", guest, gateway);
      Outcome second = sendUntilFinal("bookings/", guest, gateway + 1);
      if (first.kind() == DONE) {
        assertThat(second.text()).isEqualTo(first.text());
      }
      outcomes.put(guest, second);
    }
    return guests;
  }

  /** Alternates between the gateways, like a load balancer. The key also serves as the body. */
  private Outcome sendUntilFinal(String path, String key, int firstGateway) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    for (int gateway = firstGateway; ; gateway++) {
      AppServer server = gateways.get(gateway % 2);
      if (server.hasEnded()) {
        server = gateways.get((gateway + 1) % 2);
      }
      Outcome outcome =
          client.send(
              HttpRequest.newBuilder(server.uri("/gateway/" + path))
                  .header("Authorization", "Bearer " + API_KEY)
                  .POST(HttpRequest.BodyPublishers.ofString(key))
                  .build(),
              key);
      if (outcome.kind() == DONE
          || outcome.problem().filter(it -> it.code().equals("effect-unknown")).isPresent()) {
        return outcome;
      }
      assertThat(outcome.kind()).as(outcome.toString()).isNotEqualTo(Outcome.Kind.REFUSED);
      assertThat(System.nanoTime() - deadline).as("gave up: " + outcome).isNegative();
    }
  }

  private Map<String, List<JsonObject>> bookingsByGuest() {
    Outcome all = JustonceClient.create().send(HttpRequest.newBuilder(bookingsUrl).build());
    return json(all.text()).asJsonArray().getValuesAs(JsonObject.class).stream()
        .collect(Collectors.groupingBy(booking -> booking.getString("guest")));
  }

  private static JsonValue json(String text) {
    try (JsonReader reader = Json.createReader(new StringReader(text))) {
      return reader.readValue();
    }
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    resources.push(resource);
    return resource;
  }
}
