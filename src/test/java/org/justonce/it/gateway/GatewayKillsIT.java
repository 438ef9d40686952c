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
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.client.JustonceClient;
import org.justonce.client.Outcome;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BackService;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.Ports;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ProcessEnd;
import org.justonce.it.rig.RedisProcess;
import org.justonce.it.rig.Rows;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.StompProducer;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;
import org.justonce.platform.Rivals;

/**
 * 32 clients book through two gateways that are killed in turn, at the service in Python of the
 * documents, which knows nothing of keys.
 */
@Tag("proof")
@Tag("not-per-server")
@OwnServers
@Order(RunOrder.LONG)
@ExtendWith(TestBedExtension.class)
class GatewayKillsIT {

  private static final int CLIENTS = 32;
  private static final int BETWEEN_BLOWS = 200;
  private static final String API_KEY = "key-for-two-gateways";
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  private final JustonceClient client =
      JustonceClient.builder().deadline(Duration.ofSeconds(3)).build();
  private final Map<String, Outcome> told = new ConcurrentHashMap<>();
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final Rivals rivals = keep(new Rivals());
  private final BackService watched = keep(new BackService());
  private final URI bookings = URI.create("http://127.0.0.1:" + Ports.free() + "/");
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
                "python3", "src/docs/examples/bookings.py", String.valueOf(bookings.getPort()))
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    opened.push(() -> ProcessEnd.kill(python));
  }

  @AfterEach
  void close() throws Exception {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }

  @Test
  void withTheDatabase() {
    start("kills_database", setup -> setup);
    killInTurn();
  }

  @Test
  void withRedis() {
    RedisProcess redis = keep(RedisProcess.start());
    Rows rows =
        start(
            "kills_redis",
            setup ->
                setup
                    .with("justonce.gateway.store", "redis")
                    .with("justonce.gateway.redis.url", redis.url("redis")));
    killInTurn();
    assertThat(rows.count("SELECT COUNT(*) FROM idempotency_record")).isZero();

    Api api = new Api(gateways.get(0), API_KEY);
    CompletableFuture<Answer> running = hold(api, "again", "outage");
    redis.kill();
    watched.release("outage");
    assertThat(running.join().summary()).isEqualTo("503 answer-not-stored");
    assertThat(api.post("/gateway/again/refused", "").key("new").send().summary())
        .isEqualTo("503 idempotency-unavailable");
    redis.restart();
    assertThat(untilSettled("again/outage", "outage", 0).replayed()).isTrue();
    assertThat(watched.seen("outage")).hasSize(1);
    assertThat(watched.seen("refused")).isEmpty();
  }

  private Rows start(String name, UnaryOperator<ServerSetup> store) {
    PostgresDatabase database = bed.postgres().create(name);
    String routes = "justonce.gateway.routes.";
    gateways =
        Stream.of("-a", "-b")
            .map(
                end ->
                    ServerSetup.postgres(name + end, TestArchive.product(), database)
                        .with(routes + "bookings.url", bookings.toString())
                        .with(routes + "bookings.delivery", "at-most-once")
                        .with(routes + "once.url", watched.url("/api"))
                        .with(routes + "once.delivery", "at-most-once")
                        .with(routes + "again.url", watched.url("/api"))
                        .with("justonce.idempotency.lease", "PT5S"))
            .map(setup -> keep(bed.launch(store.apply(setup))))
            .toList();
    gateways.forEach(AppServer::awaitReady);
    ApiKeys.add(database.rows(), API_KEY, "acme", "gateway");
    return database.rows();
  }

  private void killInTurn() {
    killUnderTraffic(1);
    gateways.get(1).restart();
    killUnderTraffic(0);
    // the last one that lives comes first
    gateways = List.of(gateways.get(1), gateways.get(0));

    Map<String, List<JsonObject>> booked = booked();
    assertThat(booked.values()).as("no guest is booked twice").allMatch(his -> his.size() == 1);
    assertThat(told.keySet()).containsAll(booked.keySet());
    told.forEach(
        (guest, outcome) -> {
          if (outcome.kind() == DONE) {
            assertThat(booked.get(guest)).containsExactly(json(outcome.text()).asJsonObject());
          }
        });
    List<String> unknown =
        told.keySet().stream().filter(guest -> told.get(guest).kind() != DONE).toList();
    assertThat(unknown).as("only what ran at a kill").hasSizeLessThanOrEqualTo(2 * CLIENTS);
    System.out.printf(
        "%d guests, %d booked, none twice; %d were told effect-unknown, of whom %d are booked%n",
        told.size(),
        booked.size(),
        unknown.size(),
        unknown.stream().filter(booked::containsKey).count());
  }

  /** Two requests are surely with their service at the kill, one on each kind of route. */
  private void killUnderTraffic(int victim) {
    AtomicBoolean enough = new AtomicBoolean();
    List<Future<Integer>> clients =
        IntStream.range(0, CLIENTS)
            .mapToObj(i -> rivals.start(() -> bookUntil(enough, i)))
            .toList();
    awaitMoreGuests();
    String once = "once-" + victim;
    String again = "again-" + victim;
    Api api = new Api(gateways.get(victim), API_KEY);
    List<CompletableFuture<Answer>> cutOff =
        List.of(hold(api, "once", once), hold(api, "again", again));

    gateways.get(victim).kill();

    awaitMoreGuests();
    enough.set(true);
    clients.forEach(Rivals::result);
    await().until(() -> cutOff.stream().allMatch(CompletableFuture::isCompletedExceptionally));
    assertThat(untilSettled("once/" + once, once, 0).kind()).isEqualTo(Outcome.Kind.UNKNOWN);
    assertThat(watched.seen(once)).hasSize(1);
    assertThat(untilSettled("again/" + again, again, 0).kind()).isEqualTo(DONE);
    assertThat(watched.seen(again).stream().map(seen -> seen.header("Idempotency-Key")).toList())
        .hasSize(2)
        .satisfies(keys -> assertThat(keys.get(1)).isEqualTo(keys.get(0)));
  }

  private CompletableFuture<Answer> hold(Api api, String route, String id) {
    CompletableFuture<Answer> answer =
        api.post("/gateway/" + route + "/" + id, id)
            .key(id)
            .header("X-Do", "wait " + id)
            .sendAsync();
    await().until(() -> watched.seen(id).size() == 1);
    return answer;
  }

  private void awaitMoreGuests() {
    int before = told.size();
    await().atMost(PATIENCE).until(() -> told.size() >= before + BETWEEN_BLOWS);
  }

  /** Each guest is sent twice, as by a client that has lost the first answer. */
  private int bookUntil(AtomicBoolean enough, int gateway) {
    int guests = 0;
    for (; !enough.get(); guests++) {
      String guest = UUID.randomUUID().toString();
      Outcome first = untilSettled("bookings/", guest, gateway);
      Outcome second = untilSettled("bookings/", guest, gateway + 1);
      if (first.kind() == DONE) {
        assertThat(second.text()).isEqualTo(first.text());
      }
      told.put(guest, second);
    }
    return guests;
  }

  /** Goes from one gateway to the other, as behind a load balancer. The key is the body too. */
  private Outcome untilSettled(String path, String key, int firstGateway) {
    long end = System.nanoTime() + PATIENCE.toNanos();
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
      assertThat(System.nanoTime() - end).as("gave up: " + outcome).isNegative();
    }
  }

  private Map<String, List<JsonObject>> booked() {
    Outcome all = JustonceClient.create().send(HttpRequest.newBuilder(bookings).build());
    return json(all.text()).asJsonArray().getValuesAs(JsonObject.class).stream()
        .collect(Collectors.groupingBy(booking -> booking.getString("guest")));
  }

  private static JsonValue json(String text) {
    try (JsonReader reader = Json.createReader(new StringReader(text))) {
      return reader.readValue();
    }
  }

  private <T extends AutoCloseable> T keep(T resource) {
    opened.push(resource);
    return resource;
  }
}
