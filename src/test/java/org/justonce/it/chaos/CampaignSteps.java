package org.justonce.it.chaos;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Site;

/**
 * The steps of one chaos test: run clients while faults are injected, wait until the system is
 * idle, and audit the result. A forged message reuses a message id with another body.
 */
final class CampaignSteps {

  private static final long SCARCE_STOCK = 200;
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(5);

  /** The clients send at least this many payment messages; fewer would rarely reveal a bug. */
  private static final int MIN_DELIVERIES = 40;

  private final CampaignEnvironment environment;
  private final long seed;
  private final int clientCount;
  private final Optional<Protection> disabledProtection;
  private final CampaignBooks records;

  /** Empty when testing the last release, or a build with a duplicate protection removed. */
  private final Optional<CampaignReceiver> receiver;

  CampaignSteps(
      CampaignEnvironment environment,
      long seed,
      int clientCount,
      Optional<Protection> disabledProtection,
      boolean supportsRefunds) {
    this.environment = environment;
    this.seed = seed;
    this.clientCount = clientCount;
    this.disabledProtection = disabledProtection;
    this.records = new CampaignBooks(supportsRefunds);
    this.receiver =
        supportsRefunds && disabledProtection.isEmpty()
            ? Optional.of(
                new CampaignReceiver(
                    new Site(environment.nodes().get(0).server(), environment.rows()), seed))
            : Optional.empty();
  }

  CampaignAudit run(CampaignRun.FaultPlan serverFaults, CampaignRun.FaultPlan backendFaults) {
    try {
      return runAndAudit(serverFaults, backendFaults);
    } catch (RuntimeException e) {
      throw new IllegalStateException("a campaign without an audit, seed " + seed, e);
    } finally {
      environment.nodes().forEach(CampaignNode::close);
      environment.provider().close();
      receiver.ifPresent(CampaignReceiver::close);
    }
  }

  private CampaignAudit runAndAudit(
      CampaignRun.FaultPlan serverFaults, CampaignRun.FaultPlan backendFaults) {
    Rows rows = environment.rows();
    disabledProtection.map(Protection::sql).filter(sql -> !sql.isEmpty()).ifPresent(rows::run);
    for (String sku : CampaignClients.SCARCE) {
      rows.run("UPDATE product SET available = %d WHERE sku = '%s'".formatted(SCARCE_STOCK, sku));
    }
    Map<String, Long> initialUnits = new TreeMap<>();
    Stream.concat(CampaignClients.SKUS.stream(), CampaignClients.SCARCE.stream())
        .forEach(sku -> initialUnits.put(sku, rows.pieces(sku)));
    CampaignSchedule schedule =
        new CampaignSchedule(
            seed,
            environment.nodes(),
            environment.proxies(),
            new CampaignProbe(environment, records));
    long startNanos = System.nanoTime();
    try (CampaignClients clients =
        new CampaignClients(
            "c" + seed,
            seed,
            clientCount,
            environment.nodes(),
            environment.senderBrokerUrl(),
            records)) {
      runClientsDuringFaults(
          clients,
          () -> serverFaults.inject(schedule, environment.backendFaults()),
          () -> backendFaults.inject(schedule, environment.backendFaults()));
      receiver.ifPresent(webhooks -> records.attempt("the receiver", webhooks::stopFaults));
      awaitExpiry();
      awaitIdle();
      // Check that each response is stored, send the forged messages, and repeat all requests.
      records.lookForRecords(rows);
      records.attempt("a forger", clients::forge);
      records.attempt("a second question", clients::askAgain);
    }
    CampaignAudit audit = audit(initialUnits);
    System.out.printf(
        "%n== Campaign: seed %d, %d servers, %d clients, %d s%s ==%n%s%n%,d calls, %,d of them repeated, %,d replays, %,d unknown for a while, %,d errors of the provider%n%n%s%n",
        seed,
        environment.nodes().size(),
        clientCount,
        Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(),
        disabledProtection.map(protection -> ", without " + protection).orElse(""),
        schedule.table(),
        records.calls.get(),
        records.repeats.get(),
        records.replays.get(),
        records.unknowns.get(),
        environment.provider().failures(),
        audit.table());
    return audit;
  }

  /** Runs the clients until all faults have been injected, and lets them finish their requests. */
  private void runClientsDuringFaults(
      CampaignClients clients, Runnable serverFaults, Runnable backendFaults) {
    AtomicBoolean keepRunning = new AtomicBoolean(true);
    List<Future<Void>> running = clients.begin(keepRunning::get);
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      records.attempt(
          "a blow",
          () ->
              CompletableFuture.allOf(
                      CompletableFuture.runAsync(serverFaults, threads),
                      CompletableFuture.runAsync(backendFaults, threads))
                  .join());
      tryAwait(() -> records.deliveries.size() >= MIN_DELIVERIES);
    } finally {
      threads.shutdownNow();
      keepRunning.set(false);
    }
    for (CampaignNode node : environment.nodes()) {
      records.attempt(node.name(), node.server()::awaitReady);
    }
    for (Future<Void> client : running) {
      records.attempt("a client", client::get);
    }
  }

  /** Waits for overdue orders to expire, and extends the others so none expires in the audit. */
  private void awaitExpiry() {
    Rows rows = environment.rows();
    String overdue = "status = 'INVENTORY_RESERVED' AND expires_at < CURRENT_TIMESTAMP";
    if (!tryAwait(() -> rows.count("SELECT COUNT(*) FROM customer_order WHERE " + overdue) == 0)) {
      records.breaches.add("reservations do not end");
    }
    rows.run(
        """
        UPDATE customer_order SET expires_at = {ts '2999-12-31 00:00:00'}
        WHERE status = 'INVENTORY_RESERVED'""");
  }

  /** Also checks for dead letters now, before the forged messages add expected ones. */
  private void awaitIdle() {
    Rows rows = environment.rows();
    if (!tryAwait(
        () ->
            Set.copyOf(rows.run("SELECT message_id FROM inbox")).containsAll(records.deliveries)
                && (records.refunds.isEmpty()
                    || rows.count("SELECT COUNT(*) FROM refund WHERE status = 'PENDING'") == 0)
                && (receiver.isEmpty()
                    || rows.count("SELECT COUNT(*) FROM webhook_delivery WHERE ended_at IS NULL")
                        == 0)
                && rows.count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL") == 0)) {
      records.breaches.add("deliveries or events do not come to rest");
    }
    environment.deadLetters().forEach(id -> records.breaches.add("letter " + id + " has died"));
  }

  private CampaignAudit audit(Map<String, Long> initialUnits) {
    Set<String> forgedIds = records.forgedAfter.keySet();
    tryAwait(() -> environment.deadLetters().containsAll(forgedIds));
    tryAwait(() -> environment.queuedMessages() == 0);
    tryAwait(() -> environment.unfinishedWork().isEmpty());
    List<String> deadIds = environment.deadLetters();
    Map<String, List<String>> events = environment.subscription().takeByOrder();
    CampaignAudit audit = new CampaignAudit(records, environment.rows(), events);
    audit.run(initialUnits);
    if (disabledProtection.equals(Optional.of(Protection.OUTBOX_DUPLICATE_ID))) {
      audit.eventsArriveOnce();
    }
    receiver.ifPresent(webhooks -> webhooks.audit(audit, events));
    audit.also("nothing is in doubt", environment.nodes().size(), environment.unfinishedWork());
    long queuedCount = environment.queuedMessages();
    audit.also(
        "no letter is left",
        records.deliveries.size(),
        queuedCount == 0 ? List.of() : List.of(queuedCount + " wait"));
    audit.also(
        "only forged letters are dead",
        deadIds.size(),
        deadIds.stream().filter(id -> !forgedIds.contains(id)).toList());
    audit.also(
        "all forged letters are dead",
        forgedIds.size(),
        forgedIds.stream().filter(id -> !deadIds.contains(id)).toList());
    audit.also(
        "each order was opened at the provider once",
        records.requestedPayments.size(),
        records.requestedPayments.stream()
            .filter(order -> environment.provider().distinctKeyCount(order) > 1)
            .toList());
    audit.also("each refund is made once", records.refunds.size(), wrongRefunds());
    return audit;
  }

  /** Describes each order whose refunded sum is wrong in the database or at the provider. */
  private List<String> wrongRefunds() {
    List<String> mismatches = new ArrayList<>();
    records.refunds.forEach(
        (order, amount) -> {
          long atProvider = environment.provider().refundedMinor(order);
          long inDatabase =
              environment
                  .rows()
                  .count("SELECT refunded_minor FROM customer_order WHERE id = ?", order);
          if (atProvider != amount || inDatabase != amount) {
            mismatches.add(
                "of order %s %d were to go back, %d went, and %d are counted"
                    .formatted(order, amount, atProvider, inDatabase));
          }
        });
    return mismatches;
  }

  /** Returns false on a timeout instead of throwing, so that the audit can report the cause. */
  private static boolean tryAwait(BooleanSupplier condition) {
    try {
      await()
          .atMost(IDLE_TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .until(condition::getAsBoolean);
      return true;
    } catch (ConditionTimeoutException e) {
      System.out.println("campaign: some things did not come to rest in time");
      return false;
    }
  }
}
