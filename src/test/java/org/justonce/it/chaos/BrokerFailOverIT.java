package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.IncidentLog;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.ZooKeeper;

/** A short chaos test in which the primary of a replicated broker pair is frozen, then killed. */
@Isolated("It measures how soon the nodes resume.")
@Tag("proof")
@Tag("not-per-server")
class BrokerFailOverIT {

  private static final int CLIENTS = 2;
  private static final long SEED = Long.getLong("campaign.seed", System.nanoTime());
  private static final double MAX_RESUME_SECONDS = 30;

  @Test
  void paymentsAndEventsResumeSoonAfterEachTakeoverAndHappenOnce(TestBed bed) throws Exception {
    try (ZooKeeper zooKeeper = new ZooKeeper();
        BrokerPair pair = BrokerPair.replicated(zooKeeper)) {
      CampaignAudit audit =
          new CampaignRun(bed, "broker-fail-over", SEED, CLIENTS, false, Optional.empty())
              .onTwoServersWithPair(
                  pair,
                  (schedule, faults) -> {},
                  (schedule, faults) -> {
                    assertResumes("frozen", pair::freezePrimary, pair, schedule.probe());
                    pair.thawAndFailBack();
                    assertResumes("killed", pair::killPrimary, pair, schedule.probe());
                    pair.failBack();
                  });
      assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
    }
  }

  private static void assertResumes(
      String fault, Runnable takeOver, BrokerPair pair, CampaignProbe client) {
    List<Site> nodes = client.nodes();
    Rows database = nodes.get(0).rows();
    await("healthy nodes").until(() -> nodes.stream().allMatch(BrokerFailOverIT::isHealthy));
    long before = database.count("SELECT count(*) FROM inbox");
    await("more messages are processed")
        .until(() -> database.count("SELECT count(*) FROM inbox") > before + 5);
    IncidentLog log = new IncidentLog(nodes);
    long faultNanos = System.nanoTime();
    takeOver.run();
    long takeoverNanos = System.nanoTime();

    String order = client.placeOrder(0, CampaignProbe.newKey()).join();
    String message = client.payByJms(pair.backup.url(), Settlement.of(order));
    String inboxCountSql = "SELECT count(*) FROM inbox WHERE message_id = ?";
    String unsentCountSql = "SELECT count(*) FROM outbox WHERE stream = ? AND sent_at IS NULL";
    double paymentSeconds =
        secondsUntil(takeoverNanos, () -> database.count(inboxCountSql, message) == 1);
    double eventSeconds =
        secondsUntil(takeoverNanos, () -> database.count(unsentCountSql, order) == 0);
    double healthSeconds =
        secondsUntil(takeoverNanos, () -> nodes.stream().allMatch(BrokerFailOverIT::isHealthy));
    System.out.printf(
        "Primary broker %s: takeover after %.1f s; then a JMS payment after %.1f s, its events after %.1f s, healthy nodes after %.1f s%n",
        fault, (takeoverNanos - faultNanos) / 1e9, paymentSeconds, eventSeconds, healthSeconds);
    assertThat(paymentSeconds).as("JMS payment, primary " + fault).isLessThan(MAX_RESUME_SECONDS);
    assertThat(eventSeconds).as("events, primary " + fault).isLessThan(MAX_RESUME_SECONDS);
    log.assertShortOutageOf("The broker", fault);
    assertThat(nodes.get(0).server().console()).as("the client's own cause").contains("AMQ212037");
  }

  private static boolean isHealthy(Site node) {
    String health = node.server().readiness();
    return health.contains("\"degraded\":false") && !health.contains("consumers\":0");
  }

  private static double secondsUntil(long takeoverNanos, Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(500)).until(condition);
    return (System.nanoTime() - takeoverNanos) / 1e9;
  }
}
