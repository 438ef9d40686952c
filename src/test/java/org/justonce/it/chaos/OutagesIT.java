package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.BrokerWatch;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.CallerCrowd;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.IncidentLog;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.StalledBroker;
import org.justonce.it.rig.TcpProxy;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Two servers share a PostgreSQL and a stand-alone broker, and any of the four may go away in the
 * middle. Little traffic in the normal build; {@code ./mvnw verify -Plong -Dtag=messages} takes
 * more. The name of a run is the seed of its moments.
 *
 * <p>Every message must take effect once, none may be given up, and every event must arrive, with
 * first deliveries in order. {@code messages.torn} messages are consumed while the broker and the
 * database are killed. {@code messages.waiting} messages wait while the database is down for {@code
 * messages.outage-seconds}. {@code messages.orders} orders are placed and paid while servers are
 * paused and killed. {@code messages.seeds} repeats the phases with faults at other moments.
 */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
@Tag("not-per-server")
@Tag("messages")
class OutagesIT {

  private static final int TORN = Integer.getInteger("messages.torn", 400);
  private static final int WAITING = Integer.getInteger("messages.waiting", 100);
  private static final Duration OUTAGE =
      Duration.ofSeconds(Integer.getInteger("messages.outage-seconds", 5));
  private static final int ORDERS = Integer.getInteger("messages.orders", 240);
  private static final int SEEDS = Integer.getInteger("messages.seeds", 1);

  private static final Duration PATIENCE = Duration.ofSeconds(120 + TORN / 10);
  private static final Duration POLL = Duration.ofMillis(2);
  private static final List<String> EVENTS = List.of("1 order.placed", "2 order.paid");
  private static final byte[] IN_EACH_EVENT = "\"sequence\"".getBytes(StandardCharsets.UTF_16LE);
  private static final String DUPLICATE = "Duplicate message detected";

  private final TestBed bed;
  private final PostgresProcess postgres;
  private final BrokerProcess broker;
  private final TcpProxy wayToBroker;
  private final Rows rows;
  private final Site first;
  private final Site second;

  OutagesIT(TestBed bed) {
    this.bed = bed;
    this.postgres = bed.keep(PostgresProcess.start(bed.postgres(), "outages", Optional.empty()));
    this.broker = bed.keep(BrokerProcess.start());
    this.wayToBroker = bed.keep(TcpProxy.to(broker.port()));
    PostgresDatabase database = postgres.createDatabase("outages");
    this.rows = database.rows();
    CompletableFuture<Site> other =
        CompletableFuture.supplyAsync(() -> site("outages-2", database));
    this.first = site("outages-1", database);
    this.second = other.join();
  }

  private Site site(String name, PostgresDatabase database) {
    ServerSetup setup =
        ServerSetup.postgres(name, bed.testArchive(), database)
            .withBroker("remote")
            .without("justonce.broker.acceptor")
            .with("justonce.broker.port", String.valueOf(wayToBroker.port()));
    return new Site(bed.start(setup), database.rows());
  }

  @AfterAll
  void end() {
    first.server().close();
    second.server().close();
    wayToBroker.close();
    broker.close();
    postgres.close();
  }

  static LongStream seeds() {
    return Stream.generate(System::nanoTime).limit(SEEDS).mapToLong(Long::longValue);
  }

  /** Orders that wait for money, as rows: sooner there than placed. */
  private List<Settlement> unpaid(int number) {
    return rows
        .run(
            """
            INSERT INTO customer_order (id, tenant, status, currency, total_minor, last_sequence,
              version, created_at, expires_at)
            SELECT gen_random_uuid()::varchar, 'acme', 'INVENTORY_RESERVED', 'EUR', 100, 0,
              0, now(), now() + interval '1 day' FROM generate_series(1, %d) RETURNING id"""
                .formatted(number))
        .stream()
        .map(Settlement::of)
        .toList();
  }

  private static List<InsistentSender.Letter> letters(Collection<Settlement> settlements) {
    return settlements.stream()
        .map(money -> new InsistentSender.Letter(money.providerRef(), money.asEvent()))
        .toList();
  }

  private static List<String> ids(Collection<Settlement> settlements) {
    return settlements.stream().map(Settlement::orderId).toList();
  }

  private long paid(Collection<String> orders) {
    return count("payment", "order_id", orders);
  }

  private long count(String table, String column, Collection<String> values) {
    return rows.count(
        "SELECT count(DISTINCT %2$s) FROM %1$s WHERE %2$s = ANY (string_to_array(?, ','))"
            .formatted(table, column),
        String.join(",", values));
  }

  private static void awaitSoon(String what, BooleanSupplier condition) {
    await(what).atMost(PATIENCE).pollInterval(POLL).until(condition::getAsBoolean);
  }

  /** Everything has been taken once, and nothing was given up. */
  private void assertAllTookEffectOnce(List<Settlement> settlements) {
    List<String> orders = ids(settlements);
    awaitSoon("all take effect", () -> paid(orders) == orders.size());
    try (BrokerWatch watch = BrokerWatch.at(broker.url())) {
      awaitSoon("the queue is empty", () -> watch.messages("justonce.payment-results") == 0);
    }
    try (PaymentQueue queue = PaymentQueue.at(broker.url())) {
      assertThat(queue.deadMessages()).as("dead letters").isEmpty();
    }
    List<String> ids = settlements.stream().map(Settlement::providerRef).toList();
    assertThat(count("inbox", "message_id", ids)).isEqualTo(ids.size());
    assertThat(rows.count("SELECT count(*) FROM payment WHERE provider_ref LIKE 'ref-%'"))
        .isEqualTo(rows.count("SELECT count(DISTINCT order_id) FROM payment"));
  }

  private void awaitAllEventsSent() {
    awaitSoon("the outbox is told", () -> unsent() == 0);
    assertThat(rows.count("SELECT count(*) FROM outbox WHERE claimed_by IS NOT NULL")).isZero();
  }

  private long unsent() {
    return rows.count("SELECT count(*) FROM outbox WHERE sent_at IS NULL");
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyMessageTakesEffectOnceAlthoughBrokerAndDatabaseAreKilled(long seed) {
    Random random = new Random(seed);
    List<Settlement> settlements = unpaid(TORN);
    List<String> orders = ids(settlements);
    awaitAllEventsSent();
    EventSubscription subscription = EventSubscription.open(broker.url(), "torn-" + seed);
    CompletableFuture<Void> sent = new InsistentSender(broker.url()).send(letters(settlements));
    List<Runnable> blows = List.of(this::killBroker, this::killDatabase, this::killBoth);
    int share = TORN / (blows.size() + 1);
    for (int i = 0; i < blows.size(); i++) {
      int moment = i * share + random.nextInt(share);
      awaitSoon("the blow", () -> paid(orders) >= moment);
      blows.get(i).run();
    }
    sent.join();

    assertAllTookEffectOnce(settlements);
    awaitAllEventsSent();
    Map<String, List<String>> told = subscription.takeByOrder();
    assertThat(told.keySet()).containsExactlyInAnyOrderElementsOf(orders);
    assertThat(told.values()).allMatch(List.of("1 order.paid")::equals);
  }

  @Test
  void anEventAndItsResendOutlastABrokerThatEndsWhileItsDiskStalls() throws IOException {
    awaitAllEventsSent();
    final EventSubscription subscription = EventSubscription.open(broker.url(), "stalled");
    String order = whileTheDiskStallsToTheEnd(first.acme()::newOrder);
    awaitAllEventsSent();
    assertThat(subscription.takeByOrder()).isEqualTo(Map.of(order, List.of("1 order.placed")));

    String event = rows.run("SELECT id FROM outbox WHERE stream = ?", order).get(0);
    String resend = "{\"topic\":true,\"reason\":\"lost\",\"eventId\":\"%s\"}".formatted(event);
    whileTheDiskStallsToTheEnd(() -> resendUntilItsSecondTry(resend));
    awaitSoon("the resend", () -> openResends().isEmpty());
    assertThat(subscription.takeByOrder()).isEqualTo(Map.of(order, List.of("1 order.placed")));
  }

  /** That comes only after its claim, and a relay may have asked the broker long before. */
  private Answer resendUntilItsSecondTry(String resend) {
    final Answer asked = first.as(Api.OPERATOR).post(Api.ADMIN + "/event-resends", resend).send();
    await("the first claim")
        .until(
            () ->
                rows.count(
                        "SELECT count(*) FROM event_resend WHERE due_at > now() + interval '5 s'")
                    == 1);
    List<String> claimed = openResends();
    await("the second claim").atMost(PATIENCE).until(() -> !openResends().equals(claimed));
    await("it does not end while the disk stalls")
        .failFast(() -> openResends().isEmpty())
        .during(OUTAGE)
        .atMost(PATIENCE.plus(OUTAGE))
        .until(() -> !openResends().isEmpty());
    return asked;
  }

  /** When each is due. */
  private List<String> openResends() {
    return rows.run("SELECT due_at FROM event_resend WHERE ended_at IS NULL");
  }

  private <T> T whileTheDiskStallsToTheEnd(Supplier<T> causeOfAnEvent) throws IOException {
    // the question of a relay that recovers would look like a second try
    for (Site site : List.of(first, second)) {
      await("the relay is at rest")
          .during(Duration.ofSeconds(2))
          .until(() -> site.server().readiness().contains("\"degraded\":false"));
    }
    try (StalledBroker stalled = new StalledBroker(broker)) {
      T result = causeOfAnEvent.get();
      stalled.awaitSends(2);
      broker.kill();
      return result;
    } finally {
      broker.restartIfStopped();
    }
  }

  @Test
  void anOutageUnderTrafficIsShortInTheLogWhichOutlastsRestarts() throws IOException {
    assertShortInTheLog("The database", postgres::kill, postgres::restart);
    assertShortInTheLog("The broker", broker::kill, broker::restart);

    String end =
        second
            .server()
            .log()
            .lines()
            .filter(line -> line.contains("The broker is available again"))
            .reduce((earlier, later) -> later)
            .orElseThrow();
    for (int i = 0; i < 3; i++) {
      second.server().kill();
      second.server().restart();
    }
    assertThat(second.server().log()).doesNotContain(end);
    try (Stream<Path> files = Files.list(second.server().logFile().getParent())) {
      assertThat(files.filter(Files::isRegularFile))
          .anySatisfy(file -> assertThat(file).content().contains(end));
    }
  }

  private void assertShortInTheLog(String system, Runnable kill, Runnable restart) {
    for (Site site : List.of(first, second)) {
      await("no earlier outage lasts")
          .during(Duration.ofSeconds(6))
          .until(() -> site.server().readiness().contains("\"degraded\":false"));
    }
    IncidentLog log = new IncidentLog(List.of(first, second));
    long before = rows.count("SELECT count(*) FROM payment");
    try (CallerCrowd callers = new CallerCrowd("log-" + System.nanoTime(), first, second)) {
      CompletableFuture<List<String>> traffic = callers.placeAndPay(ORDERS / 2);
      awaitSoon("traffic", () -> rows.count("SELECT count(*) FROM payment") > before + 10);
      kill.run();
      try {
        log.awaitOutageOf(system);
      } finally {
        restart.run();
      }
      traffic.join();
    }
    log.assertShortOutageOf(system, "killed and restarted");
  }

  private void killBroker() {
    broker.kill();
    broker.restart();
  }

  private void killDatabase() {
    postgres.kill();
    postgres.restart();
  }

  private void killBoth() {
    postgres.kill();
    broker.kill();
    postgres.restart();
    broker.restart();
  }

  @Test
  void noMessageIsGivenUpWhileTheDatabaseIsDownAndAServerStopsMeanwhile() {
    List<Settlement> settlements = unpaid(WAITING);
    postgres.kill();
    try {
      new InsistentSender(broker.url()).send(letters(settlements)).join();
      for (Site site : List.of(first, second)) {
        await("consumers wait").until(() -> waitingConsumers(site) > 0);
      }
      try (BrokerWatch watch = BrokerWatch.at(broker.url())) {
        await("no dead letters")
            .during(OUTAGE)
            .atMost(OUTAGE.multipliedBy(2).plusSeconds(30))
            .until(() -> watch.messages("DLQ") == 0);
      }
      second.server().stop();
      assertThat(endedByItself(second)).isTrue();
    } finally {
      postgres.restart();
    }
    second.server().launch();
    second.server().awaitReady();
    assertAllTookEffectOnce(settlements);
  }

  /** As after a fail-over to a standby: connections are given, and nothing can be written. */
  @Test
  void noMessageIsGivenUpWhileTheDatabaseIsReadOnly() {
    List<Settlement> settlements = unpaid(10);
    setReadOnly("on");
    try {
      new InsistentSender(broker.url()).send(letters(settlements)).join();
      await("consumers wait").until(() -> waitingConsumers(first) + waitingConsumers(second) > 0);
      try (BrokerWatch watch = BrokerWatch.at(broker.url())) {
        await("no dead letters")
            .during(OUTAGE)
            .atMost(OUTAGE.multipliedBy(2).plusSeconds(30))
            .until(() -> watch.messages("DLQ") == 0);
      }
    } finally {
      setReadOnly("off");
    }
    assertAllTookEffectOnce(settlements);
  }

  /** As an old primary after a fail-over. A session that began meanwhile stays read-only. */
  @Test
  void ordersAreUnavailableWhileTheDatabaseIsReadOnlyAndGoOnWithoutARestart() {
    Call order = first.acme().order(TestArchive.sku(0), 1).key("while-read-only");
    setReadOnly("on");
    try {
      Answer refused = order.send();
      assertThat(refused.summary()).isIn("503 idempotency-unavailable", "503 store-unavailable");
      assertThat(refused.json().getBoolean("retryable")).isTrue();
      assertThat(first.acme().get(Api.ORDERS).send().summary()).isEqualTo("503 store-unavailable");
      String now = rows.run("SELECT clock_timestamp()").get(0);
      await("sessions that refuse to write are closed").until(() -> sessionsBefore(now) == 0);
    } finally {
      makeNewSessions("off");
    }
    Answer placed = await().until(order::send, answer -> answer.status() != 503);
    assertThat(placed.status()).as(placed.text()).isEqualTo(201);
    assertThat(order.send().body()).isEqualTo(placed.body());
  }

  private long sessionsBefore(String time) {
    return rows.count(
        "SELECT count(*) FROM pg_stat_activity WHERE usename = ? AND backend_start < ?::timestamptz",
        PostgresDatabase.USER,
        time);
  }

  private void makeNewSessions(String readOnly) {
    rows.run(
        "ALTER ROLE %s SET default_transaction_read_only = %s"
            .formatted(PostgresDatabase.USER, readOnly));
  }

  private void setReadOnly(String value) {
    makeNewSessions(value);
    rows.run(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = ?",
        PostgresDatabase.USER);
  }

  /** Before the server lost its patience with consumers that do not end. */
  private static boolean endedByItself(Site site) {
    return !site.server().log().contains("CWWKE1102W");
  }

  private static long waitingConsumers(Site site) {
    return site.server().threadsIn("org.justonce.messaging.retry.StoreOutage");
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void eventsFirstArriveInOrderAlthoughRelaysArePausedAndKilled(long seed) {
    Random random = new Random(seed);
    awaitAllEventsSent();
    EventSubscription subscription = EventSubscription.open(broker.url(), "events-" + seed);
    List<Blow> blows =
        List.of(
            new Blow(() -> {}, () -> {}),
            new Blow(
                second.server()::pause,
                () -> {
                  awaitAllEventsSent();
                  second.server().resume();
                }),
            new Blow(
                second.server()::kill,
                () -> {
                  endClaims();
                  awaitAllEventsSent();
                  second.server().restart();
                }),
            new Blow(
                () -> {
                  first.server().kill();
                  second.server().kill();
                },
                () -> {
                  first.server().launch();
                  second.server().restart();
                  first.server().awaitReady();
                }));
    final long silencedBefore = silenced();
    List<String> orders = new ArrayList<>();
    try (BrokerWatch watch = BrokerWatch.at(broker.url())) {
      int share = ORDERS / blows.size();
      for (int i = 0; i < blows.size(); i++) {
        wayToBroker.cut();
        orders.addAll(placedAndPaid(seed + "-" + i, share));
        int some = 1 + random.nextInt(share / 2);
        // the way is held in the middle of a transaction
        wayToBroker.holdAfter(IN_EACH_EVENT, some + 2);
        wayToBroker.mend();
        awaitSoon("some are sent", wayToBroker::isHeld);
        blows.get(i).strike.run();
        wayToBroker.release();
        blows.get(i).recovery.run();
        awaitAllEventsSent();
        if (i == 0) {
          assertThat(silenced()).as("relays that nobody disturbs").isEqualTo(silencedBefore);
          assertThat(subscription.waiting(watch)).isEqualTo(2L * share);
        }
      }
    }
    Map<String, List<String>> told = subscription.takeByOrder();
    assertThat(told.keySet()).containsExactlyInAnyOrderElementsOf(orders);
    assertThat(told.values())
        .allMatch(events -> events.stream().distinct().toList().equals(EVENTS));
  }

  /** As their time does. */
  private void endClaims() {
    rows.run("UPDATE outbox SET claimed_until = created_at WHERE claimed_until IS NOT NULL");
  }

  /** What happens to relays that have sent a part of what they have claimed, and then. */
  private record Blow(Runnable strike, Runnable recovery) {}

  /** How many events the broker has taken before and not taken again, since its last start. */
  private long silenced() {
    return broker.log().lines().filter(line -> line.contains(DUPLICATE)).count();
  }

  private List<String> placedAndPaid(String keys, int number) {
    try (CallerCrowd callers = new CallerCrowd(keys, first, second)) {
      return callers.placeAndPay(number).join();
    }
  }
}
