package org.justonce.messaging;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.UUID;

/**
 * Waits until Artemis has on its disk what it has taken for a topic. Only then is it safe to repeat
 * an event: Artemis confirms a duplicate at once, even if a crash can still lose the original.
 *
 * <p>It sends a message in a transaction and rolls that back. No subscriber gets it. Artemis
 * answers when the rollback is in its journal, which it writes in order.
 *
 * <p>Source: Artemis, {@code PostOfficeImpl.checkDuplicateID}, {@code TransactionImpl.doRollback}
 * and {@code PageTimedWriter.processMessages}.
 */
public final class WriteBarrier {

  /** A paged event gets into the journal only when its page is written, which the first awaits. */
  private static final int ROLLBACKS = 2;

  private static final String SETTING = "justonce.outbox.transacted-factory";
  private static final String NO_TRANSACTIONS =
      SETTING + " must name a factory that allows local transactions";

  /** How Artemis' resource adapter refuses them; it sets no error code. */
  private static final String REFUSED_BY_ADAPTER = "AMQ159007";

  private final ConnectionFactory broker;
  private final EventTopic topic;

  /**
   * On a factory that gives transacted sessions outside the server's transactions. Its user must be
   * allowed to send to the topic: a refused message is not written, and nobody is told.
   */
  WriteBarrier(ConnectionFactory broker, EventTopic topic) {
    this.broker = broker;
    this.topic = topic;
  }

  /**
   * On the factory with this JNDI name, which {@code justonce.outbox.transacted-factory} gives.
   *
   * @throws IllegalStateException when the server has no such factory
   */
  public static WriteBarrier on(String factory, EventTopic topic) {
    return new WriteBarrier(NamedFactory.of(SETTING, factory), topic);
  }

  /**
   * Returns when the broker has stored what it had taken before this call, from any sender. Like a
   * send, it waits without end while the broker has no room.
   *
   * <p>Transaction: none may be active.
   *
   * @throws jakarta.jms.JMSRuntimeException when the broker cannot be reached, cannot write, or has
   *     not written within the factory's timeout
   * @throws IllegalStateException when the factory gives no transacted session; nothing is sent
   */
  public void await() {
    try (Connection connection = broker.createConnection()) {
      Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
      if (!session.getTransacted()) {
        throw new IllegalStateException(NO_TRANSACTIONS);
      }
      MessageProducer producer = session.createProducer(null);
      for (int i = 0; i < ROLLBACKS; i++) {
        Message message = session.createTextMessage("");
        // the id is written even if no subscription would take the message
        message.setStringProperty(topic.duplicateIdProperty(), UUID.randomUUID().toString());
        producer.send(session.createTopic(topic.name()), message);
        session.rollback();
      }
    } catch (JMSException e) {
      if (String.valueOf(e.getMessage()).contains(REFUSED_BY_ADAPTER)) {
        throw new IllegalStateException(NO_TRANSACTIONS, e);
      }
      throw BrokerSession.unchecked(e);
    }
  }
}
