package org.justonce.broker;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeliveryFailedException;
import org.justonce.messaging.jms.BrokerSession;
import org.justonce.node.Configured;
import org.justonce.node.job.JobSchedule;
import org.justonce.reply.QueueReader;
import org.justonce.setting.Setting;

/**
 * Fetches messages in place of the message-driven beans, if {@code justonce.messages.pull-factory}
 * is set. This is for a provider whose adapter acknowledges a message although its listener has
 * thrown, as ActiveMQ Classic's does outside of XA.
 *
 * <p>Transaction: a local JMS transaction for each message, committed after the database's. A crash
 * between the two commits causes a redelivery, which is detected as a duplicate.
 */
@ApplicationScoped
public class QueuePoller {
  private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);
  private static final long RECEIVE_TIMEOUT_MS = 1_000;

  @Inject @Any private Instance<QueueReader> readers;

  @Inject
  @ConfigProperty(name = "justonce.messages.pull-factory")
  private Optional<String> factoryName;

  @Inject
  @Configured(Setting.MESSAGES_SESSIONS)
  private int sessionsPerQueue;

  private final Map<ConsumedQueue, Integer> openConsumers = new ConcurrentHashMap<>();
  private volatile boolean isStopping;

  void schedule(@Observes JobSchedule jobs) {
    if (factoryName.isEmpty()) {
      return;
    }
    jobs.onStop(() -> isStopping = true);
    for (QueueReader reader : readers) {
      for (int i = 0; i < sessionsPerQueue; i++) {
        AtomicBoolean hasFailed = new AtomicBoolean();
        jobs.every(
            RECONNECT_DELAY, "Reading " + reader.queue().queue(), () -> pull(reader, hasFailed));
      }
    }
  }

  /** The number of consumers that pull from the queue; empty if message-driven beans consume it. */
  public OptionalInt consumerCount(ConsumedQueue queue) {
    return factoryName.isEmpty()
        ? OptionalInt.empty()
        : OptionalInt.of(openConsumers.getOrDefault(queue, 0));
  }

  /**
   * Consumes until the connection breaks or the application stops. The first run that connects
   * after a failure returns at once, so that the scheduler logs the recovery and the next failure.
   */
  private void pull(QueueReader reader, AtomicBoolean hasFailed) {
    try (Connection connection =
        InitialContext.<ConnectionFactory>doLookup(factoryName.orElseThrow()).createConnection()) {
      Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
      if (!session.getTransacted()) {
        throw new IllegalStateException(
            "justonce.messages.pull-factory must name a factory with transacted sessions");
      }
      MessageConsumer consumer =
          session.createConsumer(session.createQueue(reader.queue().queue()));
      if (hasFailed.getAndSet(false)) {
        return;
      }
      connection.start();
      openConsumers.merge(reader.queue(), 1, Integer::sum);
      try {
        while (!isStopping && !Thread.currentThread().isInterrupted()) {
          Message message = consumer.receive(RECEIVE_TIMEOUT_MS);
          if (message != null) {
            deliver(message, reader, session);
          }
        }
      } finally {
        openConsumers.merge(reader.queue(), -1, Integer::sum);
      }
    } catch (JMSException | NamingException | RuntimeException e) {
      hasFailed.set(true);
      throw BrokerSession.unchecked(e);
    }
  }

  static void deliver(Message message, QueueReader reader, Session session) throws JMSException {
    try {
      reader.take(message);
      session.commit();
    } catch (DeliveryFailedException alreadyLogged) {
      session.rollback();
    }
  }
}
