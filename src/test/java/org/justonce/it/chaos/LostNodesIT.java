package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Keys on two nodes, of which one is paused and killed: leased ones with short leases, and one of a
 * transaction. Their pools are smaller than the number of leased operations that a node runs at
 * once.
 */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
class LostNodesIT {

  private static final String PROVIDER = "test-pay";
  private static final String IN_PROGRESS = "409 idempotency-request-in-progress";
  private static final String REUSED = "409 idempotency-key-reused";
  private static final int CALLERS = 30;
  private static final int PERMITS = 16;

  /** A lease and what a busy machine adds to it; far below every other time limit of a key. */
  private static final Duration SOON = Duration.ofSeconds(40);

  /** Within it the key of a transaction is found held, however slow the machine is. */
  private static final Duration ABANDON = Duration.ofSeconds(15);

  private final TestBed bed;
  private final ProviderServer provider;
  private final Site a;
  private final Site b;
  private String id;
  private String order;

  LostNodesIT(TestBed bed) {
    this.bed = bed;
    this.provider = bed.provider();
    PostgresDatabase database = bed.postgres().create("leases");
    CompletableFuture<Site> second =
        CompletableFuture.supplyAsync(() -> node("leases-b", database));
    this.a = node("leases-a", database);
    this.b = second.join();
  }

  private Site node(String name, PostgresDatabase database) {
    ServerSetup setup =
        ServerSetup.postgres(name, bed.testArchive(), database)
            .withProviders(bed.providerUrl())
            .with("justonce.idempotency.lease", "PT5S")
            .with("justonce.db.abandon.timeout", ABANDON.toSeconds() + "s")
            .with("justonce.messages.sessions", "1")
            .with("justonce.db.pool.size", String.valueOf(PERMITS - 4));
    return new Site(bed.start(setup), database.rows());
  }

  @BeforeEach
  void newOrder() {
    id = UUID.randomUUID().toString();
    order = b.acme().newOrder();
  }

  @AfterEach
  void letANodeGoOn() {
    provider.release(order);
    a.server().resume();
    if (a.server().status("/health/live") != 200) {
      a.server().kill();
      a.server().restart();
    }
  }

  @AfterAll
  void end() {
    a.server().close();
    b.server().close();
  }

  private Call request(Site site) {
    return site.acme().requestPayment(order, PROVIDER).key(id);
  }

  private CompletableFuture<Answer> heldAtA() {
    provider.hold(order);
    CompletableFuture<Answer> held = request(a).sendAsync();
    await().until(() -> provider.heldRequestCount(order) == 1);
    return held;
  }

  private long records(String condition) {
    return a.rows()
        .count(
            "SELECT COUNT(*) FROM idempotency_record WHERE idempotency_key = ? AND " + condition,
            id);
  }

  private long requests(String orderId) {
    return a.rows().count("SELECT COUNT(*) FROM payment_request WHERE order_id = ?", orderId);
  }

  private static boolean isPending(Answer answer) {
    assertThat(answer.summary()).isIn("202", "201", IN_PROGRESS);
    return answer.status() == 409;
  }

  /** Retries until the key is taken over. */
  private static Answer takeOver(Call retry) {
    return await().atMost(SOON).until(retry::send, answer -> !isPending(answer));
  }

  @Test
  void anOwnerThatRunsLongerThanItsLeaseIsNeverRobbed() {
    CompletableFuture<Answer> slow = heldAtA();
    await("the lease was renewed beyond its first end")
        .until(
            () ->
                records(
                        "created_at < clock_timestamp() - interval '6 seconds'"
                            + " AND lease_until > clock_timestamp()")
                    == 1);
    for (Site site : List.of(a, b)) {
      Answer twin = request(site).send();
      assertThat(twin.summary()).isEqualTo(IN_PROGRESS);
      assertThat(twin.header("Retry-After")).isPresent();
      assertThat(twin.json().getString("keyAction")).isEqualTo("reuse");
    }
    provider.release(order);

    assertThat(slow.join().status()).isEqualTo(202);
    assertThat(slow.join().isReplay()).isFalse();
    Answer replay = request(b).send();
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.body()).isEqualTo(slow.join().body());
    assertThat(provider.requestCount(order)).isEqualTo(1);
  }

  @Test
  void anotherBodyUnderARunningKeyIsReusedOnEveryNode() {
    CompletableFuture<Answer> held = heldAtA();
    for (Site site : List.of(a, b)) {
      Answer other = site.acme().requestPayment(order, "secret-pay").key(id).send();
      assertThat(other.summary()).isEqualTo(REUSED);
      assertThat(other.json().getString("keyAction")).isEqualTo("rotate");
    }
    provider.release(order);
    assertThat(held.join().status()).isEqualTo(202);
    assertThat(provider.requestCount(order)).isEqualTo(1);
  }

  @Test
  void aPausedOwnerChangesNothingOfWhatItsSuccessorHasAnswered() {
    CompletableFuture<Answer> stale = heldAtA();
    a.server().pause();
    Answer taken = takeOver(request(b));
    assertThat(taken.status()).isEqualTo(202);
    provider.release(order);
    a.server().resume();

    assertThat(stale.join().summary()).isIn(IN_PROGRESS, "504 provider-timeout");
    assertThat(stale.join().json().getString("keyAction")).isEqualTo("reuse");
    for (Site site : List.of(a, b)) {
      Answer replay = request(site).send();
      assertThat(replay.isReplay()).isTrue();
      assertThat(replay.body()).isEqualTo(taken.body());
    }
    assertThat(records("state = 'COMPLETED' AND owner IS NULL AND status = 202")).isEqualTo(1);
    assertThat(requests(order)).isEqualTo(1);
    assertThat(provider.requestCount(order)).isEqualTo(2);
    assertThat(provider.distinctKeyCount(order)).isEqualTo(1);
  }

  @Test
  void theEffectOfAPausedOwnerIsRolledBackWhenItsKeyWasTakenOver() {
    String sku = TestArchive.sku(1);
    String path = "/api/v1/test/sales/leased?sku=" + sku;
    long before = stock(sku);
    try (Gate gate = bed.gate()) {
      CompletableFuture<Answer> stale =
          a.acme().post(path).key(id).pausing("after-claim", gate.file()).sendAsync();
      await().until(() -> a.inside("after-claim", id) == 1);
      a.server().pause();
      Answer sold = takeOver(b.acme().post(path).key(id));
      assertThat(sold.status()).isEqualTo(201);
      gate.open();
      a.server().resume();

      assertThat(stale.join().summary()).isEqualTo(IN_PROGRESS);
      assertThat(stock(sku)).isEqualTo(before - 1);
      Answer replay = a.acme().post(path).key(id).send();
      assertThat(replay.isReplay()).isTrue();
      assertThat(replay.body()).isEqualTo(sold.body());
    }
    assertThat(records("state = 'COMPLETED'")).isEqualTo(1);
  }

  private long stock(String sku) {
    return a.rows().stock(sku);
  }

  @Test
  void theKeysOfAKilledOwnerAreTakenOverOnceTheirLeaseIsOverAndEachRunsOnce() {
    heldAtA();
    final String first = order;
    final Call retryOfFirst = request(b);
    newOrder();
    heldAtA();
    a.server().kill();
    assertThat(records("state = 'PROCESSING' AND lease_until > created_at")).isEqualTo(1);

    Answer taken = takeOver(retryOfFirst);
    assertThat(taken.status()).isEqualTo(202);
    assertThat(taken.isReplay()).isFalse();
    assertThat(provider.requestCount(first)).isEqualTo(2);
    assertThat(provider.distinctKeyCount(first)).isEqualTo(1);
    assertThat(requests(first)).isEqualTo(1);
    provider.release(first);

    a.server().restart();
    ofRetriesAtOnceAfterAnExpiredLeaseExactlyOneRuns();
  }

  private void ofRetriesAtOnceAfterAnExpiredLeaseExactlyOneRuns() {
    await("the lease is over").until(() -> records("lease_until < clock_timestamp()") == 1);
    provider.delay(order, 1);
    List<CompletableFuture<Answer>> retries =
        Stream.of(a, b, a, b).map(site -> request(site).sendAsync()).toList();

    List<Answer> answers = retries.stream().map(CompletableFuture::join).toList();
    assertThat(answers).extracting(Answer::summary).isSubsetOf(Set.of("202", IN_PROGRESS));
    assertThat(answers.stream().filter(answer -> answer.status() == 202 && !answer.isReplay()))
        .hasSize(1);
    assertThat(provider.requestCount(order)).as("before the kill and after it").isEqualTo(2);
    assertThat(requests(order)).isEqualTo(1);
    assertThat(request(a).send().isReplay()).isTrue();
  }

  /** It answers nothing, and its connections stay. */
  @Test
  void ofAHostThatDisappearsInsideATransactionKeyAndStockAreFreeWithinTheAbandonTimeout() {
    String sku = TestArchive.sku(7);
    final long before = stock(sku);
    try (Gate gate = bed.gate()) {
      CompletableFuture<Answer> lost =
          a.acme().order(sku, 1).key(id).pausing("after-effect", gate.file()).sendAsync();
      await().until(() -> a.inside("after-effect", id) == 1);
      a.server().pause();

      assertThat(b.acme().order(sku, 1).key(id).send().summary())
          .as("the row of the key is held by a connection that nobody uses")
          .isEqualTo(IN_PROGRESS);
      Answer first =
          await("the key of the vanished host")
              .until(() -> b.acme().order(sku, 1).key(id).send(), answer -> answer.status() != 409);
      assertThat(first.status()).isEqualTo(201);
      assertThat(first.isReplay()).isFalse();
      assertThat(b.acme().order(sku, 1).send().status()).as("its stock").isEqualTo(201);

      gate.open();
      a.server().resume();
      assertThat(lost.join().status()).isEqualTo(503);
      assertThat(lost.join().json().getString("keyAction")).isEqualTo("reuse");
      assertThat(stock(sku)).isEqualTo(before - 2);
      Answer again = await().until(() -> a.acme().order(sku, 1).key(id).send(), Answer::isReplay);
      assertThat(again.body()).isEqualTo(first.body());
    }
  }

  @Test
  void callersOfASlowProviderHoldNoConnectionAndKeepNobodyElseWaiting() {
    List<String> orders = IntStream.range(0, CALLERS).mapToObj(i -> b.acme().newOrder()).toList();
    orders.forEach(provider::hold);
    List<CompletableFuture<Answer>> answers =
        orders.stream()
            .map(each -> a.acme().requestPayment(each, PROVIDER).key(id + each).sendAsync())
            .toList();
    await("as many as are admitted are at the provider, the others are refused")
        .until(
            () ->
                orders.stream().mapToInt(provider::heldRequestCount).sum() == PERMITS
                    && answers.stream().filter(CompletableFuture::isDone).count()
                        == CALLERS - PERMITS);

    assertThat(a.server().status("/health/ready")).isEqualTo(200);
    assertThat(a.acme().get(Api.ORDERS).send().status()).isEqualTo(200);
    assertThat(a.acme().order(TestArchive.sku(2), 1).key(id).send().status()).isEqualTo(201);
    await("no connection is held")
        .until(
            () ->
                a.rows()
                        .count(
                            "SELECT COUNT(*) FROM pg_stat_activity"
                                + " WHERE datname = current_database()"
                                + " AND state LIKE 'idle in transaction%'")
                    == 0);
    assertThat(orders.stream().mapToInt(provider::heldRequestCount).sum()).isEqualTo(PERMITS);
    orders.forEach(provider::release);

    assertThat(answers.stream().map(CompletableFuture::join).map(Answer::summary))
        .containsOnly("202", "503 overloaded")
        .filteredOn("202"::equals)
        .hasSize(PERMITS);
  }
}
