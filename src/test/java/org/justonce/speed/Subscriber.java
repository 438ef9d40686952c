package org.justonce.speed;

import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;

/**
 * Counts the events of a durable subscription. Only for such a one does the broker write events to
 * its disk. The subscription outlives this, so the broker must be the measurement's own.
 */
final class Subscriber implements AutoCloseable {

  private static final String TOPIC = "justonce.order-events";

  /** The id of a message that is sent behind all events. */
  private static final String END = "end";

  private final Set<String> ids = ConcurrentHashMap.newKeySet();
  private final AtomicLong repeated = new AtomicLong();
  private final ActiveMQConnectionFactory broker;
  private final JMSContext jms;
  private final JMSConsumer consumer;

  /** Acknowledges many events at once: one by one, each would wait for the broker's disk. */
  Subscriber(Site site) {
    broker = new ActiveMQConnectionFactory(site.server().setup().brokerUrl());
    jms =
        broker.createContext(
            ServerSetup.BROKER_USER, ServerSetup.BROKER_PASSWORD, JMSContext.DUPS_OK_ACKNOWLEDGE);
    consumer = jms.createSharedDurableConsumer(jms.createTopic(TOPIC), "speed");
    consumer.setMessageListener(this::count);
  }

  private void count(Message event) {
    try {
      if (!ids.add(event.getStringProperty("id"))) {
        repeated.incrementAndGet();
      }
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  /** How many different events have arrived. */
  long events() {
    return ids.size();
  }

  /** Waits for all that the broker has taken, and sees that it is so many events, none twice. */
  void require(long expected) {
    try (JMSContext sender = jms.createContext(JMSContext.AUTO_ACKNOWLEDGE)) {
      sender.createProducer().setProperty("id", END).send(sender.createTopic(TOPIC), "");
    }
    await("the events at the subscriber")
        .atMost(Duration.ofMinutes(1))
        .until(() -> ids.remove(END));
    if (events() != expected || repeated.get() != 0) {
      throw new WrongAnswerException(
          "%d events of %d orders, and %d repeated".formatted(events(), expected, repeated.get()));
    }
  }

  @Override
  public void close() {
    consumer.close();
    jms.close();
    broker.close();
  }
}
