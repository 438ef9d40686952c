package org.justonce.messaging.jms;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import org.justonce.log.TraceContext;

/**
 * One connection to the broker with its session, for one thread. It stands in for {@code
 * JMSContext}, which the resource adapter of ActiveMQ Classic lacks.
 *
 * <p>Transaction: the session joins the opening thread's transaction, if there is one.
 */
public final class BrokerSession implements AutoCloseable {
  private final Connection connection;
  private final Session session;

  private BrokerSession(Connection connection, Session session) {
    this.connection = connection;
    this.session = session;
  }

  /** Takes a pooled connection. Success does not prove that the broker is reachable. */
  public static BrokerSession open(ConnectionFactory broker) throws JMSException {
    return open(broker, Session.AUTO_ACKNOWLEDGE);
  }

  /**
   * Opens a session whose received messages stay at the broker until the thread's transaction
   * commits. If the factory joins no transactions, they stay until they are acknowledged.
   */
  public static BrokerSession openKeepingMessages(ConnectionFactory broker) throws JMSException {
    return open(broker, Session.CLIENT_ACKNOWLEDGE);
  }

  private static BrokerSession open(ConnectionFactory broker, int acknowledgeMode)
      throws JMSException {
    Connection connection = broker.createConnection();
    try {
      return new BrokerSession(connection, connection.createSession(false, acknowledgeMode));
    } catch (JMSException | RuntimeException e) {
      try (connection) {
        throw e;
      }
    }
  }

  /** Returns the JMS session, which {@link #close} closes. */
  public Session session() {
    return session;
  }

  public QueueBrowser browse(String queue, String selector) throws JMSException {
    connection.start();
    return session.createBrowser(session.createQueue(queue), selector);
  }

  /** Asks twice, because Artemis' browser may report the end too early after a large message. */
  public static boolean hasMore(Enumeration<?> browsed) {
    if (browsed.hasMoreElements()) {
      return true;
    }
    return browsed.hasMoreElements();
  }

  public MessageConsumer consume(String queue, String selector) throws JMSException {
    connection.start();
    return session.createConsumer(session.createQueue(queue), selector);
  }

  /** Does nothing in a transaction, where Artemis' resource adapter would throw. */
  public void acknowledge(Message message) throws JMSException {
    if (!session.getTransacted()) {
      message.acknowledge();
    }
  }

  /** Writes the trace context into the message's properties. */
  public static void trace(Message message, TraceContext trace) throws JMSException {
    Map<String, String> properties = new HashMap<>();
    trace.passTo(properties::put);
    for (Map.Entry<String, String> property : properties.entrySet()) {
      message.setStringProperty(property.getKey(), property.getValue());
    }
  }

  /** Whether the failure says that there is no such destination. Artemis has no type for that. */
  public static boolean isMissing(String destination, Exception failure) {
    String text = String.valueOf(failure.getMessage());
    return text.contains(destination)
        && (failure instanceof InvalidDestinationException || text.startsWith("There is no "));
  }

  /** Wraps a checked exception, and returns an unchecked one unchanged. */
  public static RuntimeException unchecked(Exception failure) {
    return failure instanceof RuntimeException unchecked
        ? unchecked
        : new JMSRuntimeException(failure.getMessage(), null, failure);
  }

  @Override
  public void close() throws JMSException {
    connection.close();
  }
}
