package org.justonce.speed;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Rows;
import org.justonce.it.rig.Site;

/**
 * Prints whether events keep up with orders under a load that lasts, from the first order of a
 * server that has just started, and up to a durable subscriber.
 */
@Tag("speed")
class BacklogSpeed {

  private static final Duration LINE = Duration.ofSeconds(10);
  private static final int LOOK_MILLIS = 250;

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void eventsWhileOrdersArePlacedWithoutAPause() throws Exception {
    try (Laboratory laboratory = new Laboratory()) {
      Site site = laboratory.start(laboratory.createDatabase("backlog"));
      System.out.printf(
          "%n== Orders with new keys without a pause, and their events: %d clients ==%n%s%n",
          settings.clients(), Laboratory.describe(site.rows()));
      try (Subscriber subscriber = new Subscriber(site)) {
        placeOrders(Shop.open(site), subscriber);
      }
    }
  }

  private void placeOrders(Shop shop, Subscriber subscriber) {
    Clients clients = new Clients(shop, settings.clients());
    Waiting whole = new Waiting(0, 0);
    for (Duration time = Duration.ZERO;
        time.compareTo(settings.lasting()) < 0;
        time = time.plus(LINE)) {
      Watch watch = new Watch(shop.rows());
      Slice slice = clients.send(Slice.Limit.of(LINE), Kind.FIRST);
      Waiting seen = watch.end();
      whole = whole.most(seen);
      System.out.printf(
          Locale.ROOT,
          "from %d s: %.0f orders a second, p99 %.0f ms; %s; the subscriber is %,d behind%n",
          time.toSeconds(),
          slice.throughput(),
          slice.percentileMs(0.99),
          seen,
          clients.orders() - subscriber.events());
    }
    System.out.printf("in all: %s%n", whole);
    shop.require(clients.orders(), clients.keys());
    shop.awaitEvents();
    subscriber.require(clients.orders());
    System.out.printf(Locale.ROOT, "%,d events arrived, each once%n", subscriber.events());
  }

  /**
   * What was seen of unsent events.
   *
   * @param events at most
   * @param oldestMs the greatest age
   */
  private record Waiting(long events, long oldestMs) {

    Waiting most(Waiting other) {
      return new Waiting(Math.max(events, other.events), Math.max(oldestMs, other.oldestMs));
    }

    @Override
    public String toString() {
      return "at most %,d events waited, for at most %,d ms".formatted(events, oldestMs);
    }
  }

  /** Looks at the outbox again and again, until its end. */
  private static final class Watch {

    private final CountDownLatch ended = new CountDownLatch(1);
    private final CompletableFuture<Waiting> most;

    Watch(Rows rows) {
      most = CompletableFuture.supplyAsync(() -> look(rows));
    }

    private Waiting look(Rows rows) {
      Waiting seen = new Waiting(0, 0);
      try {
        while (!ended.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
          seen =
              seen.most(
                  new Waiting(
                      rows.count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL"),
                      rows.count(
                          """
                          SELECT COALESCE(CEIL(
                            1000 * EXTRACT(EPOCH FROM clock_timestamp() - MIN(created_at))), 0)
                          FROM outbox WHERE sent_at IS NULL""")));
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return seen;
    }

    Waiting end() {
      ended.countDown();
      return most.join();
    }
  }
}
