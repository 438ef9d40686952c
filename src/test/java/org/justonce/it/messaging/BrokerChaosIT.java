package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.StalledBroker;
import org.justonce.it.rig.TestBed;

/**
 * A chaos test in which two nodes process payments while their primary broker is killed repeatedly.
 * The nodes must recover without a restart.
 */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class BrokerChaosIT {
  private static final int KILLS = Integer.getInteger("pair.kills", 20);

  private final List<String> orders = new CopyOnWriteArrayList<>();
  private final Map<String, List<String>> events = new HashMap<>();
  private BrokerPair pair;
  private Site app;

  @Test
  void everyPaymentTakesEffectOnceAndEveryEventArrivesInOrder(TestBed bed) throws IOException {
    PostgresDatabase database = bed.postgres().create("pair_chaos");
    try (BrokerPair brokers = new BrokerPair(UnaryOperator.identity())) {
      pair = brokers;
      EventSubscription subscription = EventSubscription.open(pair.url(), "shop");
      ServerSetup setup =
          pair.applyTo(ServerSetup.postgres("pair-1", bed.testArchive(), database))
              .with("justonce.outbox.claim", "PT2S");
      try (AppServer first = bed.start(setup);
          AppServer second =
              bed.start(
                  setup.named("pair-2").with("justonce.http.port", String.valueOf(Ports.free())))) {
        app = new Site(first, database.rows());
        for (int round = 0; round < KILLS; round++) {
          runRound(round, new Site(second, database.rows()));
        }
        awaitOrdersPaidAndEventsSent();
        for (AppServer node : List.of(first, second)) {
          await("both nodes consume")
              .until(
                  node::readiness,
                  health ->
                      health.contains("\"degraded\":false") && !health.contains("consumers\":0"));
        }
        events.putAll(subscription.takeByOrder());
        assertThat(new BrokerConsole(pair.url()).messages(PaymentQueue.DEAD)).isZero();
      }
    }

    assertThat(database.rows().run("SELECT order_id FROM payment"))
        .containsExactlyInAnyOrderElementsOf(orders);
    assertThat(orders)
        .hasSizeGreaterThan(KILLS)
        .allSatisfy(
            order ->
                assertThat(events.get(order).stream().distinct())
                    .containsExactly("1 order.placed", "2 order.paid"));
    System.out.printf(
        "%d kills, %d payments, %d events arrived again%n",
        KILLS, orders.size(), events.values().stream().mapToInt(all -> all.size() - 2).sum());
  }

  private void runRound(int round, Site second) throws IOException {
    AtomicBoolean stopTraffic = new AtomicBoolean();
    long before = paidOrderCount();
    CompletableFuture<Void> traffic =
        CompletableFuture.runAsync(
            () -> {
              while (!stopTraffic.get()) {
                pay(IntStream.range(0, 5).mapToObj(i -> app.acme().newOrder()).toList());
              }
            });
    try {
      await("payments through the primary").until(() -> paidOrderCount() > before + 5);
      if (round % 2 == 0) {
        pair.killPrimary();
      } else {
        killPrimaryDuringStalledSend(second);
      }
    } finally {
      stopTraffic.set(true);
    }
    traffic.join();
    awaitOrdersPaidAndEventsSent();
    pair.failBack();
    if (round % 4 == 2) {
      BrokerConsole console = new BrokerConsole(pair.url());
      await("a consumer is connected").until(() -> !console.consumers().isEmpty());
      console.delete(PaymentQueue.RESULTS);
      console.create(PaymentQueue.RESULTS);
    }
  }

  /**
   * Freezes the second node while it sends an outbox event, until its two-second lease on the event
   * has expired, and then kills the primary. The node resumes against the backup.
   */
  private void killPrimaryDuringStalledSend(Site second) throws IOException {
    String order;
    try (StalledBroker stalled = new StalledBroker(pair.primary)) {
      order = second.acme().newOrder();
      stalled.awaitSends(1);
      second.server().pause();
      await("the event stays unsent")
          .during(Duration.ofSeconds(3))
          .until(() -> unsentEventCount() > 0);
      pair.killPrimary();
    } finally {
      second.server().resume();
    }
    pay(List.of(order));
  }

  /** Sends a payment message for each order, retrying until the broker confirms them. */
  private void pay(List<String> orderIds) {
    orders.addAll(orderIds);
    Map<String, String> messages =
        orderIds.stream()
            .collect(Collectors.toMap(order -> order, order -> Settlement.of(order).asEvent()));
    await("a broker accepts the payment messages")
        .dontCatchUncaughtExceptions()
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              try (PaymentQueue queue = PaymentQueue.at(pair.url())) {
                messages.forEach(queue::send);
              }
            });
  }

  private void awaitOrdersPaidAndEventsSent() {
    await("all orders are paid").until(this::paidOrderCount, paid -> paid == orders.size());
    await("all events are sent").until(this::unsentEventCount, unsent -> unsent == 0);
  }

  private long paidOrderCount() {
    return app.rows().count("SELECT COUNT(*) FROM customer_order WHERE status = 'PAID'");
  }

  private long unsentEventCount() {
    return app.rows().count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL");
  }
}
