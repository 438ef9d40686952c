package org.justonce.broker;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.Optional;
import org.justonce.platform.Log;

/** Checks over a long-lived connection whether one broker of a pair is active. Not thread-safe. */
final class BrokerProbe implements AutoCloseable {

  private static final Log LOG = Log.of(BrokerProbe.class);

  private final String address;
  private final Connector connector;
  private volatile Connection connection;
  private volatile boolean isClosed;
  private Session session;

  /** Connects to this broker and to no other. */
  interface Connector {
    Connection connect() throws JMSException;
  }

  BrokerProbe(String address, Connector connector) {
    this.address = address;
    this.connector = connector;
  }

  /** Host and port, as configured. */
  String address() {
    return address;
  }

  /** Opens a separate connection to this broker, which the caller must close. */
  Connection connect() throws JMSException {
    return connector.connect();
  }

  /**
   * Pings the broker and returns the connection; empty if the broker is passive, down or hung. Two
   * successes in a row prove that it was active in between, since the connection has lasted.
   */
  Optional<Connection> ping() {
    try {
      if (isClosed) {
        return Optional.empty();
      }
      if (connection == null) {
        connection = connector.connect();
        session = connection.createSession(true, Session.SESSION_TRANSACTED);
      }
      session.rollback();
      return Optional.ofNullable(connection);
    } catch (JMSException | RuntimeException e) {
      LOG.trace("The broker " + address + " does not respond", e);
      disconnect();
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    isClosed = true;
    disconnect();
  }

  /** Closes the connection. The next ping reconnects. */
  void disconnect() {
    Connection open = connection;
    connection = null;
    try {
      if (open != null) {
        open.close();
      }
    } catch (JMSException | RuntimeException e) {
      LOG.trace("The connection to " + address + " was broken already", e);
    }
  }
}
