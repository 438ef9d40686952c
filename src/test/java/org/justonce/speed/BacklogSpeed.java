package org.justonce.speed;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Site;

/**
 * Benchmarks whether outbox events keep up with orders under sustained load. Each order has a new
 * idempotency key ({@link Kind#FIRST}). The benchmark measures from a cold start, and follows the
 * events to a durable subscriber.
 */
@Tag("speed")
class BacklogSpeed {

  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
  private static final int POLL_INTERVAL_MS = 250;

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void measuresTheEventBacklogUnderSustainedLoad() throws Exception {
    try (Laboratory testbed = new Laboratory()) {
      Site system = testbed.start(testbed.createDatabase("backlog"));
      System.out.printf(
          "%n== Orders with new keys without a pause, and their events: %d clients ==%n%s%n",
          settings.clients(), Laboratory.describe(system.rows()));
      try (Subscriber subscriber = new Subscriber(system)) {
        placeOrders(Shop.open(system), subscriber);
      }
    }
  }

  private void placeOrders(Shop shop, Subscriber subscriber) {
    Clients clients = new Clients(shop, settings.clients());
    Duration loadDuration = settings.lasting();
    Backlog overallPeak = new Backlog(0, 0);
    for (Duration elapsed = Duration.ZERO;
        elapsed.compareTo(loadDuration) < 0;
        elapsed = elapsed.plus(REPORT_INTERVAL)) {
      BacklogMonitor monitor = new BacklogMonitor(shop.rows());
      Slice measurement = clients.send(Slice.Limit.of(REPORT_INTERVAL), Kind.FIRST);
      Backlog peak = monitor.stop();
      overallPeak = overallPeak.max(peak);
      System.out.printf(
          Locale.ROOT,
          "from %d s: %.0f orders a second, p99 %.0f ms; %s; the subscriber is %,d behind%n",
          elapsed.toSeconds(),
          measurement.throughput(),
          measurement.percentileMs(0.99),
          peak,
          clients.orders() - subscriber.eventCount());
    }
    System.out.printf("in all: %s%n", overallPeak);
    // Checks the numbers of stored orders and idempotency records.
    shop.require(clients.orders(), clients.keys());
    shop.awaitEvents();
    subscriber.verifyEventCount(clients.orders());
    System.out.printf(Locale.ROOT, "%,d events arrived, each once%n", subscriber.eventCount());
  }

  /** The peak backlog of the outbox: the most unsent events, and the greatest age of one. */
  private record Backlog(long events, long oldestMs) {

    Backlog max(Backlog other) {
      return new Backlog(Math.max(events, other.events), Math.max(oldestMs, other.oldestMs));
    }

    @Override
    public String toString() {
      return "at most %,d events waited, for at most %,d ms".formatted(events, oldestMs);
    }
  }

  /** Polls the outbox in the background, and keeps the peak backlog. */
  private static final class BacklogMonitor {

    private final CountDownLatch stopSignal = new CountDownLatch(1);
    private final CompletableFuture<Backlog> result;

    BacklogMonitor(Rows database) {
      result = CompletableFuture.supplyAsync(() -> poll(database));
    }

    private Backlog poll(Rows database) {
      Backlog peak = new Backlog(0, 0);
      try {
        while (!stopSignal.await(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
          peak =
              peak.max(
                  new Backlog(
                      database.count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL"),
                      database.count(
                          """
                          SELECT COALESCE(CEIL(
                            1000 * EXTRACT(EPOCH FROM clock_timestamp() - MIN(created_at))), 0)
                          FROM outbox WHERE sent_at IS NULL""")));
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return peak;
    }

    Backlog stop() {
      stopSignal.countDown();
      return result.join();
    }
  }
}
