package org.justonce.speed;

import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;

/** When events reach a subscriber. */
final class EventArrivals implements AutoCloseable {

  private static final int IDLE_SECONDS = 20;

  /** A session of PostgreSQL may keep what it has counted for 10 s before others see it. */
  private static final Duration UNTIL_ALL_IS_COUNTED = Duration.ofSeconds(15);

  private final Map<String, Long> arrivals = new ConcurrentHashMap<>();
  private final ActiveMQConnectionFactory broker;
  private final JMSContext subscription;

  private EventArrivals(Site site) {
    broker = new ActiveMQConnectionFactory(site.server().setup().brokerUrl());
    subscription = broker.createContext(ServerSetup.BROKER_USER, ServerSetup.BROKER_PASSWORD);
    subscription
        .createConsumer(subscription.createTopic("justonce.order-events"))
        .setMessageListener(event -> arrivals.putIfAbsent(orderOf(event), System.nanoTime()));
  }

  private static String orderOf(Message event) {
    try {
      return event.getBody(String.class).replaceAll("(?s).*\"orderId\":\"([^\"]+)\".*", "$1");
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  static EventArrivals subscribe(Site site) {
    return new EventArrivals(site);
  }

  /**
   * Places orders one after the other. The answer leaves after the commit; an event that is there
   * before its answer counts as 0.
   */
  String measure(Shop shop, int orders) {
    long[] latencies = new long[orders];
    for (int i = 0; i < orders; i++) {
      HttpAnswer answer = shop.send(i % Shop.PRODUCTS, UUID.randomUUID().toString());
      long answered = System.nanoTime();
      String orderId = answer.text().replaceAll("(?s).*?\"id\":\"([^\"]+)\".*", "$1");
      await().pollInterval(Duration.ofMillis(1)).until(() -> arrivals.containsKey(orderId));
      latencies[i] = Math.max(arrivals.get(orderId) - answered, 0);
    }
    Slice slice = Slice.of(Duration.ofSeconds(1), List.of(latencies));
    return "%d orders: p50 %.1f ms, p99 %.1f ms%n"
        .formatted(orders, slice.percentileMs(0.50), slice.percentileMs(0.99));
  }

  /** Transactions a second while nothing is asked of the server. */
  double idle(Rows rows) throws InterruptedException {
    Thread.sleep(UNTIL_ALL_IS_COUNTED.toMillis());
    long before = transactions(rows);
    Thread.sleep(Duration.ofSeconds(IDLE_SECONDS).toMillis());
    return (transactions(rows) - before) / (double) IDLE_SECONDS;
  }

  private static long transactions(Rows rows) {
    return rows.count(
        "SELECT xact_commit + xact_rollback FROM pg_stat_database WHERE datname = current_database()");
  }

  @Override
  public void close() {
    subscription.close();
    broker.close();
  }
}
