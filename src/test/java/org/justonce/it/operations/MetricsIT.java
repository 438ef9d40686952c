package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.rig.Metrics.outcome;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.FailFastFixture;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Which layer has stopped what, to be read from one place. */
@Tag("proof")
class MetricsIT {

  private final String id = UUID.randomUUID().toString();
  private final TestBed bed;
  private final Site site;

  MetricsIT(TestBed bed) {
    this.bed = bed;
    this.site = bed.secondNode();
  }

  @Test
  void everyOutcomeOfEachLayerIsThereFromTheStart() {
    Metrics metrics = Metrics.of(bed.onDerby());
    for (String api :
        List.of(
            "first",
            "replayed",
            "unkeyed",
            "not_stored",
            "in_progress",
            "reused",
            "expired",
            "unavailable",
            "outcome_unknown",
            "busy",
            "overloaded",
            "rate_limited")) {
      assertThat(metrics.value(outcome("api", api))).isNotNegative();
    }
    for (String domain : List.of("applied", "already_paid", "conflict", "unapplied")) {
      assertThat(metrics.value(outcome("domain", domain))).isNotNegative();
    }
    for (String message : List.of("processed", "duplicate", "failed", "id_reused")) {
      assertThat(metrics.value(outcome("message", message))).isNotNegative();
    }
  }

  @Test
  void theApiLayerCountsWhatItMakesOfCalls() {
    Metrics before = Metrics.of(site);
    order().key(id).send();
    order().key(id).send();
    order().key(id).send();
    site.acme().order(TestArchive.sku(0), 2).key(id).send();
    order().send();
    site.acme().order("no-such-sku", 1).key(id + "-refused").send();
    assertThat(Metrics.of(site).outcomesSince(before))
        .isEqualTo(
            Map.of(
                outcome("api", "first"), 2,
                outcome("api", "replayed"), 2,
                outcome("api", "reused"), 1,
                outcome("api", "unkeyed"), 1));
  }

  private Call order() {
    return site.acme().order(TestArchive.sku(0), 1);
  }

  @Test
  void theDomainCountsPaymentFactsAndTheMessageLayerDeliveries() {
    Settlement first = Settlement.of(site.acme().newOrder());
    Settlement other = first.withReference(id + "-other");
    Metrics before = Metrics.of(site);
    site.acme().pay(first).send();
    site.acme().pay(first).send();
    site.acme().pay(other).send();
    site.webhooks().deliver(id, first.withReference(id + "-late").asCallback()).send();
    site.webhooks().deliver(id, first.withReference(id + "-late").asCallback()).send();
    site.webhooks().deliver(id, first.asCallback()).send();
    site.webhooks().deliver(id + "-2", first.asCallback()).send();
    assertThat(Metrics.of(site).outcomesSince(before))
        .isEqualTo(
            Map.of(
                outcome("api", "unkeyed"), 3,
                outcome("domain", "applied"), 1,
                outcome("domain", "already_paid"), 2,
                outcome("domain", "conflict"), 1,
                outcome("domain", "unapplied"), 1,
                outcome("message", "processed"), 2,
                outcome("message", "duplicate"), 1,
                outcome("message", "id_reused"), 1));
  }

  @Test
  void theQueueCountsWhatItTakesAndWhatFails() {
    Settlement settled = Settlement.of(site.acme().newOrder());
    Metrics before = Metrics.of(site);
    try (PaymentQueue queue = site.queue()) {
      queue.send(id, settled.asEvent());
      await().until(() -> site.rows().payments(settled.orderId()) == 1);
      queue.send(id, settled.asEvent());
      queue.send(id + "-broken", "no JSON");
      await().until(() -> !deadOfThis(queue).isEmpty());
      Map<String, Integer> grown =
          Map.of(
              outcome("domain", "applied"), 1,
              outcome("message", "processed"), 1,
              outcome("message", "duplicate"), 1,
              outcome("message", "failed"), ServerSetup.FEW_ATTEMPTS);
      await()
          .untilAsserted(() -> assertThat(Metrics.of(site).outcomesSince(before)).isEqualTo(grown));
      await().until(() -> Metrics.of(site).value("justonce_message_failures") >= 1);
      await().until(() -> Metrics.of(site).value("justonce_dead_letters") >= 1);
    }
  }

  private List<String> deadOfThis(PaymentQueue queue) {
    return queue.deadMessages().stream().filter(dead -> dead.startsWith(id)).toList();
  }

  @Test
  void whatRunsNowIsShownAsItIs() {
    await().until(() -> Metrics.of(site).value("justonce_keys_running") == 0.0);
    try (Gate gate = bed.gate()) {
      CompletableFuture<Answer> held =
          order().key(id).pausing("after-effect", gate.file()).sendAsync();
      await().until(() -> site.inside("after-effect", id) == 1);
      Metrics running = Metrics.of(site);
      assertThat(running.value("justonce_keys_running")).isOne();
      assertThat(running.value("justonce_oldest_running_key_seconds")).isPositive();
      gate.open();
      held.join();
    }
    await().until(() -> Metrics.of(site).value("justonce_oldest_running_key_seconds") == 0.0);
    Metrics afterwards = Metrics.of(site);
    for (String cause : List.of("manual", "store-failures", "unreadable")) {
      assertThat(afterwards.value("justonce_fail_fast_closed{cause=" + cause + "}")).isZero();
    }
    await().until(() -> Metrics.of(site).value("justonce_outbox_waiting") == 0.0);
    await().until(() -> Metrics.of(site).value("justonce_outbox_oldest_waiting_seconds") == 0.0);
  }

  @Test
  void whatNoRelayHasSentYetIsShownWithItsAge() {
    site.rows()
        .run(
            """
            INSERT INTO outbox (id, stream, sequence, type, payload, created_at, claimed_by,
              claimed_until)
            VALUES (?, ?, 1, 'test', '{}', now() - interval '1 hour', 'a relay that stands still',
              now() + interval '1 hour')""",
            id,
            id);
    try {
      await().until(() -> Metrics.of(site).value("justonce_outbox_oldest_waiting_seconds") >= 3600);
      await().until(() -> Metrics.of(site).value("justonce_outbox_waiting") >= 1);
    } finally {
      site.rows().run("DELETE FROM outbox WHERE id = ?", id);
    }
  }

  @Test
  void howLongCallsOfOperationsTakeIsShownByOperationStatusAndReplay() {
    Metrics before = Metrics.of(site);
    order().key(id).send();
    order().key(id).send();
    order().key(id).send();
    site.acme().order("no-such-sku", 1).send();
    site.acme().get(Api.ORDERS).send();
    Metrics after = Metrics.of(site);
    assertThat(after.countsSince(before, "justonce_operation_seconds_count"))
        .isEqualTo(
            Map.of(
                times("count", "", "false", "2xx"),
                1,
                times("count", "", "true", "2xx"),
                2,
                times("count", "", "false", "4xx"),
                1));
    assertThat(after.value(times("sum", "", "false", "2xx"))).isPositive();
    assertThat(
            after
                .countsSince(before, "justonce_operation_seconds_bucket")
                .get(times("bucket", "le=+Inf,", "true", "2xx")))
        .isEqualTo(2);
  }

  private static String times(String what, String le, String replay, String status) {
    return "justonce_operation_seconds_%s{%soperation=OrderResource.place,replay=%s,status=%s}"
        .formatted(what, le, replay, status);
  }

  @Test
  void whatPurgesDeleteIsShown() {
    String order = site.acme().newOrder();
    site.acme().pay(Settlement.of(order).withAmount(1)).send();
    String runs = "justonce_purge_seconds_count{table=order_history}";
    String rows = "justonce_purged_rows_total{table=order_history}";
    List<Site> nodes = List.of(site, bed.onPostgres());
    await().until(() -> nodes.stream().allMatch(node -> Metrics.of(node).value(runs) >= 1));
    double before = sum(nodes, rows);
    site.rows()
        .run(
            """
            UPDATE order_history SET occurred_at = occurred_at - interval '90 days 1 hour'
            WHERE order_id = ?""",
            order);
    await().until(() -> sum(nodes, rows) > before);
  }

  private static double sum(List<Site> nodes, String figure) {
    return nodes.stream().mapToDouble(node -> Metrics.of(node).value(figure)).sum();
  }

  @Test
  void howLargeTablesAreIsShownAsTheDatabaseBelievesIt() {
    order().key(id).send();
    site.rows().run("ANALYZE idempotency_record");
    long believed =
        site.rows()
            .count("SELECT reltuples::bigint FROM pg_class WHERE relname = 'idempotency_record'");
    assertThat(believed).isPositive();
    await()
        .until(
            () ->
                Metrics.of(site).value("justonce_table_rows{table=idempotency_record}")
                    >= believed);
  }

  @Test
  @OnLibertyOnly("Derby")
  void derbyDoesNotKnowHowLargeTablesAre() {
    assertThat(Metrics.of(bed.onDerby()).value("justonce_table_rows{table=inbox}")).isNaN();
  }

  @Test
  void whatDashboardAndAlertsAskForIsShown() {
    order().key(id).send();
    order().key(id).send();
    FailFastFixture.whileClosed(
        bed, () -> assertThat(order().key(id + "-closed").send().status()).isEqualTo(503));
    Metrics shown = Metrics.of(site);
    Stream.of(Monitoring.dashboard(), Monitoring.rules())
        .flatMap(List::stream)
        .filter(expression -> !expression.startsWith("up{"))
        .filter(
            expression ->
                ServerKind.ofThisRun() == ServerKind.LIBERTY
                    || !expression.contains("connectionpool_"))
        .forEach(
            expression ->
                assertThat(Monitoring.series(expression))
                    .as(expression)
                    .isNotEmpty()
                    .allMatch(series -> series.isAmong(shown)));
  }

  @Test
  void whyProtectedOperationsAreClosedIsShown() {
    FailFastFixture.whileClosed(
        bed,
        () -> {
          assertThat(closedBy("manual")).isOne();
          assertThat(closedBy("store-failures")).isZero();
          assertThat(closedBy("unreadable")).isZero();
        });
    assertThat(closedBy("manual")).isZero();
  }

  private double closedBy(String cause) {
    return Metrics.of(site).value("justonce_fail_fast_closed{cause=" + cause + "}");
  }
}
