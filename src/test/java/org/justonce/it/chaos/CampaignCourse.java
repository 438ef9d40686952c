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
import org.justonce.it.rig.Rows;
import org.justonce.it.rig.Site;

/** One campaign on its grounds: clients and blows, then rest, then the audit. */
final class CampaignCourse {

  private static final long FEW = 200;
  private static final Duration CALM = Duration.ofMinutes(5);

  /** A campaign goes on until so many have taken effect, or it would notice nothing by chance. */
  private static final int FEWEST_DELIVERIES = 40;

  private final CampaignGrounds grounds;
  private final long seed;
  private final int clients;
  private final Optional<Protection> without;
  private final CampaignBooks books;

  /** Not with the last release, which has no endpoints, nor where a protection is missing. */
  private final Optional<CampaignReceiver> receiver;

  CampaignCourse(
      CampaignGrounds grounds,
      long seed,
      int clients,
      Optional<Protection> without,
      boolean givesMoneyBack) {
    this.grounds = grounds;
    this.seed = seed;
    this.clients = clients;
    this.without = without;
    this.books = new CampaignBooks(givesMoneyBack);
    this.receiver =
        givesMoneyBack && without.isEmpty()
            ? Optional.of(
                new CampaignReceiver(
                    new Site(grounds.nodes().get(0).server(), grounds.rows()), seed))
            : Optional.empty();
  }

  CampaignAudit run(CampaignRun.Blows serverBlows, CampaignRun.Blows partBlows) {
    try {
      return runToTheEnd(serverBlows, partBlows);
    } catch (RuntimeException e) {
      throw new IllegalStateException("a campaign without an audit, seed " + seed, e);
    } finally {
      grounds.nodes().forEach(CampaignNode::close);
      grounds.provider().close();
      receiver.ifPresent(CampaignReceiver::close);
    }
  }

  private CampaignAudit runToTheEnd(CampaignRun.Blows serverBlows, CampaignRun.Blows partBlows) {
    Rows rows = grounds.rows();
    without.map(Protection::sql).filter(sql -> !sql.isEmpty()).ifPresent(rows::run);
    for (String sku : CampaignClients.SCARCE) {
      rows.run("UPDATE product SET available = %d WHERE sku = '%s'".formatted(FEW, sku));
    }
    Map<String, Long> pieces = new TreeMap<>();
    Stream.concat(CampaignClients.SKUS.stream(), CampaignClients.SCARCE.stream())
        .forEach(sku -> pieces.put(sku, rows.pieces(sku)));
    CampaignSchedule schedule =
        new CampaignSchedule(
            seed, grounds.nodes(), grounds.ways(), new CampaignProbe(grounds, books));
    long begin = System.nanoTime();
    try (CampaignClients crowd =
        new CampaignClients("c" + seed, seed, clients, grounds.nodes(), grounds.letters(), books)) {
      strike(
          crowd,
          () -> serverBlows.strike(schedule, grounds.parts()),
          () -> partBlows.strike(schedule, grounds.parts()));
      receiver.ifPresent(shop -> books.attempt("the receiver", shop::calmDown));
      awaitExpiry();
      awaitCalm();
      books.lookForRecords(rows);
      books.attempt("a forger", crowd::forge);
      books.attempt("a second question", crowd::askAgain);
    }
    CampaignAudit audit = audit(pieces);
    System.out.printf(
        "%n== Campaign: seed %d, %d servers, %d clients, %d s%s ==%n%s%n%,d calls, %,d of them repeated, %,d replays, %,d unknown for a while, %,d errors of the provider%n%n%s%n",
        seed,
        grounds.nodes().size(),
        clients,
        Duration.ofNanos(System.nanoTime() - begin).toSeconds(),
        without.map(protection -> ", without " + protection).orElse(""),
        schedule.table(),
        books.calls.get(),
        books.repeats.get(),
        books.replays.get(),
        books.unknowns.get(),
        grounds.provider().failures(),
        audit.table());
    return audit;
  }

  /** Lets clients work until all blows have fallen, and until they have ended what they began. */
  private void strike(CampaignClients crowd, Runnable serverBlows, Runnable partBlows) {
    AtomicBoolean goOn = new AtomicBoolean(true);
    List<Future<Void>> running = crowd.begin(goOn::get);
    try (var demons = new Demons()) {
      books.attempt(
          "a blow",
          () -> CompletableFuture.allOf(demons.begin(serverBlows), demons.begin(partBlows)).join());
      awaitOrGoOn(() -> books.deliveries.size() >= FEWEST_DELIVERIES);
    } finally {
      goOn.set(false);
    }
    for (CampaignNode node : grounds.nodes()) {
      books.attempt(node.name(), node.server()::awaitReady);
    }
    for (Future<Void> client : running) {
      books.attempt("a client", client::get);
    }
  }

  /** Then those that have time left keep it, so that the audit looks at what stands still. */
  private void awaitExpiry() {
    Rows rows = grounds.rows();
    String overdue = "status = 'INVENTORY_RESERVED' AND expires_at < CURRENT_TIMESTAMP";
    if (!awaitOrGoOn(
        () -> rows.count("SELECT COUNT(*) FROM customer_order WHERE " + overdue) == 0)) {
      books.breaches.add("reservations do not end");
    }
    rows.run(
        """
        UPDATE customer_order SET expires_at = {ts '2999-12-31 00:00:00'}
        WHERE status = 'INVENTORY_RESERVED'""");
  }

  /** No letter has died yet: one that is forged later would hide it. */
  private void awaitCalm() {
    Rows rows = grounds.rows();
    if (!awaitOrGoOn(
        () ->
            Set.copyOf(rows.run("SELECT message_id FROM inbox")).containsAll(books.deliveries)
                && (books.refunds.isEmpty()
                    || rows.count("SELECT COUNT(*) FROM refund WHERE status = 'PENDING'") == 0)
                && (receiver.isEmpty()
                    || rows.count("SELECT COUNT(*) FROM webhook_delivery WHERE ended_at IS NULL")
                        == 0)
                && rows.count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL") == 0)) {
      books.breaches.add("deliveries or events do not come to rest");
    }
    grounds.deadLetters().forEach(id -> books.breaches.add("letter " + id + " has died"));
  }

  private CampaignAudit audit(Map<String, Long> pieces) {
    Set<String> forged = books.forgedAfter.keySet();
    awaitOrGoOn(() -> grounds.deadLetters().containsAll(forged));
    awaitOrGoOn(() -> grounds.waitingLetters() == 0);
    awaitOrGoOn(() -> grounds.inDoubt().isEmpty());
    List<String> dead = grounds.deadLetters();
    Map<String, List<String>> events = grounds.subscription().takeByOrder();
    CampaignAudit audit = new CampaignAudit(books, grounds.rows(), events);
    audit.run(pieces);
    if (without.equals(Optional.of(Protection.OUTBOX_DUPLICATE_ID))) {
      audit.eventsArriveOnce();
    }
    receiver.ifPresent(shop -> shop.audit(audit, events));
    audit.also("nothing is in doubt", grounds.nodes().size(), grounds.inDoubt());
    long waiting = grounds.waitingLetters();
    audit.also(
        "no letter is left",
        books.deliveries.size(),
        waiting == 0 ? List.of() : List.of(waiting + " wait"));
    audit.also(
        "only forged letters are dead",
        dead.size(),
        dead.stream().filter(id -> !forged.contains(id)).toList());
    audit.also(
        "all forged letters are dead",
        forged.size(),
        forged.stream().filter(id -> !dead.contains(id)).toList());
    audit.also(
        "each order was opened at the provider once",
        books.requestedPayments.size(),
        books.requestedPayments.stream()
            .filter(order -> grounds.provider().keys(order) > 1)
            .toList());
    audit.also("each refund is made once", books.refunds.size(), wrongRefunds());
    return audit;
  }

  /** Here and at the provider alike. */
  private List<String> wrongRefunds() {
    List<String> wrong = new ArrayList<>();
    books.refunds.forEach(
        (order, amount) -> {
          long made = grounds.provider().refundedMinor(order);
          long counted =
              grounds.rows().count("SELECT refunded_minor FROM customer_order WHERE id = ?", order);
          if (made != amount || counted != amount) {
            wrong.add(
                "of order %s %d were to go back, %d went, and %d are counted"
                    .formatted(order, amount, made, counted));
          }
        });
    return wrong;
  }

  /**
   * What does not come about in time is for the audit to tell.
   *
   * @return whether it has
   */
  private static boolean awaitOrGoOn(BooleanSupplier condition) {
    try {
      await().atMost(CALM).pollInterval(Duration.ofSeconds(1)).until(condition::getAsBoolean);
      return true;
    } catch (ConditionTimeoutException e) {
      System.out.println("campaign: some things did not come to rest in time");
      return false;
    }
  }

  /** Threads that strike. */
  private static final class Demons implements AutoCloseable {

    private final ExecutorService threads = Executors.newCachedThreadPool();

    CompletableFuture<Void> begin(Runnable work) {
      return CompletableFuture.runAsync(work, threads);
    }

    @Override
    public void close() {
      threads.shutdownNow();
    }
  }
}
