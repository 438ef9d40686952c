package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.chaos.CampaignProbe.newKey;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.IncidentLog;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Signal;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** A short chaos test in which Patroni replaces the primary database three times, unattended. */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@Tag("proof")
@Tag("not-per-server")
class FailOverIT {

  private static final int CLIENTS = 2;
  private static final long SEED = Long.getLong("campaign.seed", System.nanoTime());
  private static final Duration MAX_RESUME_TIME = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(500);

  /** Counts the transactions that have written and are now idle, as a paused request's is. */
  private static final String IDLE_WRITERS_SQL =
      """
      SELECT count(*) FROM pg_stat_activity WHERE state = 'idle in transaction'
        AND backend_xid IS NOT NULL AND state_change < now() - interval '3 seconds'""";

  /** Enough messages to reach the consumers of both nodes. */
  private static final int MESSAGES = 12;

  private final TestBed bed;
  private PatroniCluster cluster;
  private CampaignProbe probe;

  FailOverIT(TestBed bed) {
    this.bed = bed;
  }

  @Test
  void ordersAndPaymentsResumeSoonAfterEachTakeoverAndHappenOnce() throws Exception {
    try (PatroniCluster started = PatroniCluster.start(bed, "fail-over")) {
      cluster = started;
      CampaignAudit audit =
          new CampaignRun(bed, "fail-over", SEED, CLIENTS, false, Optional.empty())
              .onTwoServersWithStandby(
                  cluster,
                  (schedule, faults) -> {},
                  (schedule, faults) -> failOver(schedule.probe()));
      assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
    }
  }

  /** The freeze comes first, while the primary is the host that the nodes try first. */
  private void failOver(CampaignProbe client) {
    probe = client;
    freeze(cluster.awaitHealthy());
    killDuringConcurrentRequests(cluster.awaitHealthy());
    switchOver(cluster.awaitHealthy());
    cluster.awaitHealthy();
    probe.nodes().forEach(FailOverIT::assertNeedsNoOperator);
  }

  private static void assertNeedsNoOperator(Site node) {
    await("a healthy node")
        .until(() -> node.server().readiness().contains("\"replication\":\"synchronous\""));
    assertThat(node.server().console()).doesNotContain("standbys are asynchronous");
    assertThat(node.rows().run("SELECT cause FROM recovery"))
        .as("failovers that may have lost commits")
        .isEmpty();
    assertThat(node.rows().count("SELECT timeline FROM heartbeat")).isGreaterThan(1);
  }

  private void freeze(PatroniMember primary) {
    List<Settlement> payments = paymentsForNewOrders();
    IncidentLog log = new IncidentLog(probe.nodes());
    primary.freeze();
    PatroniMember newPrimary;
    try {
      newPrimary = awaitResumption("frozen", primary, payments);
      log.assertShortOutageOf("The database", "frozen");
      String order = probe.placeOrder(0, newKey()).join();
      primary.resumeOnlyPostgres();
      assertThat(primary.isPrimary()).as("two primaries").isTrue();
      for (Site node : probe.nodes()) {
        assertNoStaleRead(node, order, newPrimary);
      }
    } finally {
      primary.thaw();
    }
    assertThat(cluster.awaitHealthy().name())
        .as("the primary after the thaw")
        .isEqualTo(newPrimary.name());
  }

  /**
   * Makes the node reconnect until it reaches the former primary, which lacks the order. A write
   * that the former primary confirmed meanwhile would show up in the audit as lost.
   */
  private static void assertNoStaleRead(Site node, String order, PatroniMember newPrimary) {
    Call read = node.acme().get(Api.ORDERS + "/" + order);
    await("the node connects to the former primary")
        .pollInterval(Duration.ofSeconds(10))
        .atMost(PatroniCluster.CLUSTER_TIMEOUT)
        .until(
            () -> {
              assertThat(read.send().summary()).isIn("200", "503 store-unavailable");
              newPrimary
                  .rows()
                  .run(
                      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = ?",
                      PostgresDatabase.USER);
              return node.as(null).get("/health/ready").send().text().contains("waiting-for");
            });
  }

  /**
   * Kills the primary when it has committed an order and a payment that no standby has confirmed,
   * while the other node gets the same key and another payment for the same order.
   */
  private void killDuringConcurrentRequests(PatroniMember primary) {
    List<Settlement> payments = paymentsForNewOrders();
    Settlement first = Settlement.of(probe.placeOrder(0, newKey()).join());
    Site node = probe.nodes().get(0);
    node.rows()
        .run(
            "UPDATE customer_order SET expires_at = now() + interval '1 hour' WHERE id = ?",
            first.orderId());
    String orderKey = newKey();
    String paymentKey = newKey();
    List<ProcessHandle> walReceivers =
        cluster.allBut(primary).stream().map(PatroniMember::walReceiver).toList();
    try (Gate gate = bed.gate()) {
      IncidentLog log = new IncidentLog(probe.nodes());
      List<CompletableFuture<Answer>> pausedRequests =
          Stream.of(
                  node.acme().order(CampaignProbe.SKU, 1).key(orderKey),
                  node.acme().pay(first).key(paymentKey))
              .map(call -> call.pausing("after-effect", gate.file()).sendWhileBusyAsync())
              .toList();
      await("both requests are paused before their commit")
          .pollInterval(POLL)
          .until(() -> primary.rows().count(IDLE_WRITERS_SQL) >= 2);
      List<CompletableFuture<String>> orders =
          List.of(probe.placeOrder(0, orderKey), probe.placeOrder(1, orderKey));
      List<CompletableFuture<Integer>> statuses =
          List.of(
              probe.pay(0, paymentKey, first),
              probe.pay(1, newKey(), Settlement.of(first.orderId())));
      await("concurrent requests wait")
          .until(() -> sessionsWaitingFor(primary, "transactionid") >= 2);
      walReceivers.forEach(Signal.STOP::send);
      try {
        gate.open();
        await("both commits wait for a standby")
            .until(() -> sessionsWaitingFor(primary, "SyncRep") >= 2);
        primary.kill();
      } finally {
        walReceivers.forEach(Signal.CONT::send);
      }
      awaitResumption("killed", primary, payments);
      primary.start();
      pausedRequests.forEach(response -> assertThat(response.join().status()).isEqualTo(503));
      assertThat(orders.get(0).join()).isEqualTo(orders.get(1).join());
      assertThat(statuses.stream().map(CompletableFuture::join))
          .containsExactlyInAnyOrder(201, 409);
      log.assertShortOutageOf("The database", "killed");
    }
  }

  private static long sessionsWaitingFor(PatroniMember member, String event) {
    return member.rows().count("SELECT count(*) FROM pg_stat_activity WHERE wait_event = ?", event);
  }

  private void switchOver(PatroniMember primary) {
    List<Settlement> payments = paymentsForNewOrders();
    IncidentLog log = new IncidentLog(probe.nodes());
    CompletableFuture<Void> command = CompletableFuture.runAsync(cluster::switchOver);
    await("the primary steps down").pollInterval(POLL).until(() -> !primary.isPrimary());
    awaitResumption("switched over", primary, payments);
    command.join();
    log.assertShortOutageOf("The database", "switched over");
  }

  private List<Settlement> paymentsForNewOrders() {
    return IntStream.range(0, MESSAGES)
        .mapToObj(i -> Settlement.of(probe.placeOrder(i % 2, newKey()).join()))
        .toList();
  }

  /**
   * Places orders on both nodes and pays by JMS while there is no primary, and checks how soon
   * after the takeover all of these requests complete.
   *
   * @return the new primary
   */
  private PatroniMember awaitResumption(
      String fault, PatroniMember oldPrimary, List<Settlement> payments) {
    long faultNanos = System.nanoTime();
    List<CompletableFuture<Long>> orders =
        Stream.of(0, 1)
            .map(node -> probe.placeOrder(node, newKey()).thenApply(id -> System.nanoTime()))
            .toList();
    String messageIds = String.join(",", payments.stream().map(probe::payByJms).toList());
    PatroniMember newPrimary = cluster.awaitTakeover(oldPrimary);
    long takeoverNanos = System.nanoTime();
    Rows rows =
        new JdbcRows(PatroniCluster.superuser(List.of(newPrimary.port()), "campaign", "any"));
    String inboxCountSql =
        "SELECT count(*) FROM inbox WHERE message_id = ANY (string_to_array(?, ','))";
    await("all payment messages are processed")
        .atMost(PatroniCluster.CLUSTER_TIMEOUT)
        .pollInterval(POLL)
        .until(() -> rows.count(inboxCountSql, messageIds) == MESSAGES);
    Duration paymentDelay = Duration.ofNanos(System.nanoTime() - takeoverNanos);
    Duration orderDelay =
        Duration.ofNanos(Math.max(orders.get(0).join(), orders.get(1).join()) - takeoverNanos);
    System.out.printf(
        "Primary %s: takeover after %.1f s; then orders after %.1f s, JMS payments after %.1f s%n",
        fault,
        (takeoverNanos - faultNanos) / 1e9,
        orderDelay.toMillis() / 1e3,
        paymentDelay.toMillis() / 1e3);
    assertThat(orderDelay).as("orders, primary " + fault).isLessThan(MAX_RESUME_TIME);
    assertThat(paymentDelay).as("JMS payments, primary " + fault).isLessThan(MAX_RESUME_TIME);
    return newPrimary;
  }
}
