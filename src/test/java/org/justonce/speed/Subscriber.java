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
 * Counts order events through a durable subscription, without which the broker would not write them
 * to disk. The subscription is never removed, so the benchmark must have its own broker.
 */
final class Subscriber implements AutoCloseable {

  private static final String TOPIC = "justonce.order-events";

  /** The id of the marker message that is sent after all events. */
  private static final String END_MARKER = "end";

  private final Set<String> ids = ConcurrentHashMap.newKeySet();
  private final AtomicLong duplicates = new AtomicLong();
  private final ActiveMQConnectionFactory broker;
  private final JMSContext jms;
  private final JMSConsumer consumer;

  /** Acknowledges in batches, because each acknowledgement waits for the broker's disk. */
  Subscriber(Site system) {
    broker = new ActiveMQConnectionFactory(system.server().setup().brokerUrl());
    jms =
        broker.createContext(
            ServerSetup.BROKER_USER, ServerSetup.BROKER_PASSWORD, JMSContext.DUPS_OK_ACKNOWLEDGE);
    consumer = jms.createSharedDurableConsumer(jms.createTopic(TOPIC), "speed");
    consumer.setMessageListener(this::count);
  }

  private void count(Message event) {
    try {
      if (!ids.add(event.getStringProperty("id"))) {
        duplicates.incrementAndGet();
      }
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the number of distinct events received. */
  long eventCount() {
    return ids.size();
  }

  /** Waits for all events in the broker, and checks their count and that none came twice. */
  void verifyEventCount(long expected) {
    try (JMSContext sender = jms.createContext(JMSContext.AUTO_ACKNOWLEDGE)) {
      sender.createProducer().setProperty("id", END_MARKER).send(sender.createTopic(TOPIC), "");
    }
    await("the subscriber to receive the end marker")
        .atMost(Duration.ofMinutes(1))
        .until(() -> ids.remove(END_MARKER));
    if (eventCount() != expected || duplicates.get() != 0) {
      throw new WrongAnswerException(
          "%d events of %d orders, and %d repeated"
              .formatted(eventCount(), expected, duplicates.get()));
    }
  }

  @Override
  public void close() {
    consumer.close();
    jms.close();
    broker.close();
  }
}
