package org.justonce.messaging;

import jakarta.jms.CompletionListener;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.justonce.platform.Log;

/**
 * Sends the next event of many streams on one connection, and waits for all confirmations together.
 * The broker then writes them to its disk together.
 *
 * <p>It does not find out why an event was not confirmed: {@link EventSender} sends that one again
 * by itself, under the same duplicate id.
 *
 * <p>Source: Jakarta Messaging 3.1, "Asynchronous send". A server may forbid it.
 */
final class EventBurst {

  private static final Log LOG = Log.of(EventBurst.class);

  private final ConnectionFactory broker;
  private final EventTopic topic;
  private boolean isFailing;

  /**
   * @param broker confirms an asynchronous send only when the broker has stored the message.
   *     Artemis without a confirmation window confirms at once, and would lose events
   */
  EventBurst(ConnectionFactory broker, EventTopic topic) {
    this.broker = broker;
    this.topic = topic;
  }

  /**
   * Sends the streams until the deadline, each event after the one before it was confirmed.
   *
   * <p>Transaction: none may be active.
   *
   * @param streams the events of each in their order; none is empty
   * @param deadline by {@link System#nanoTime()}
   * @return the events that the broker has confirmed; others may have arrived too
   */
  List<WaitingEvent> send(List<List<WaitingEvent>> streams, long deadline)
      throws InterruptedException {
    List<WaitingEvent> sent = new ArrayList<>();
    try (JMSContext jms = broker.createContext()) {
      Topic to = jms.createTopic(topic.name());
      List<List<WaitingEvent>> waiting = streams;
      while (!waiting.isEmpty()) {
        List<List<WaitingEvent>> confirmed = sendHeads(jms, to, waiting, deadline);
        confirmed.forEach(stream -> sent.add(stream.get(0)));
        waiting =
            confirmed.stream()
                .filter(stream -> stream.size() > 1)
                .map(stream -> stream.subList(1, stream.size()))
                .toList();
      }
      isFailing = false;
    } catch (JMSException | RuntimeException e) {
      if (!isFailing) {
        LOG.info("Cannot send events together; sending them one by one: " + e.getMessage());
      }
      isFailing = true;
    }
    return sent;
  }

  /** The streams whose first event was confirmed in time. */
  private List<List<WaitingEvent>> sendHeads(
      JMSContext jms, Topic to, List<List<WaitingEvent>> streams, long deadline)
      throws InterruptedException, JMSException {
    Queue<List<WaitingEvent>> confirmed = new ConcurrentLinkedQueue<>();
    CountDownLatch open = new CountDownLatch(streams.size());
    JMSProducer producer = jms.createProducer();
    for (List<WaitingEvent> stream : streams) {
      if (System.nanoTime() - deadline >= 0) {
        break;
      }
      producer.setAsync(new Confirmation(() -> confirmed.add(stream), open));
      producer.send(to, topic.fill(jms.createTextMessage(), stream.get(0)));
    }
    open.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    return List.copyOf(confirmed);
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
