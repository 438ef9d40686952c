package org.justonce.messaging;

import jakarta.jms.CompletionListener;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Topic;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Sends events on one connection, and waits for all confirmations together.
 *
 * <p>Source: Jakarta Messaging 3.1, "Asynchronous send". A server may forbid it.
 */
final class JmsWire implements EventWire {
  private final JMSContext jms;
  private final EventTopic topic;
  private Topic to;

  /**
   * Takes a connection.
   *
   * @param broker confirms an asynchronous send only when the broker has stored the message.
   *     Artemis without a confirmation window confirms at once, and would lose events
   */
  JmsWire(ConnectionFactory broker, EventTopic topic) {
    this.jms = broker.createContext();
    this.topic = topic;
  }

  @Override
  public List<WaitingEvent> send(List<WaitingEvent> events, long deadline)
      throws InterruptedException {
    if (to == null) {
      to = jms.createTopic(topic.name());
    }
    Queue<WaitingEvent> confirmed = new ConcurrentLinkedQueue<>();
    CountDownLatch open = new CountDownLatch(events.size());
    JMSProducer producer = jms.createProducer();
    for (WaitingEvent event : events) {
      if (System.nanoTime() - deadline >= 0) {
        break;
      }
      producer.setAsync(new Confirmation(() -> confirmed.add(event), open));
      producer.send(to, message(event));
    }
    open.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    return List.copyOf(confirmed);
  }

  private Message message(WaitingEvent event) {
    try {
      return topic.fill(jms.createTextMessage(), event);
    } catch (JMSException e) {
      throw BrokerSession.unchecked(e);
    }
  }

  @Override
  public void close() {
    jms.close();
  }

  private record Confirmation(Runnable onStored, CountDownLatch open)
      implements CompletionListener {
    @Override
    public void onCompletion(Message message) {
      onStored.run();
      open.countDown();
    }

    @Override
    public void onException(Message message, Exception reason) {
      open.countDown();
    }
  }
}
