package org.justonce.messaging.outbox;

import jakarta.inject.Inject;
import org.justonce.container.NodeSingleton;
import org.justonce.messaging.jms.ConnectionFactoryLookup;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.jms.TransactedSender;
import org.justonce.messaging.maintenance.MessageEntities;

/** Knows whether this application can send at all. It never connects to the broker. */
@NodeSingleton
public class OutboxBroker {

  @Inject private MessageEntities entities;

  private volatile Boolean isConfigured;
  private volatile TransactedSender sender;

  /** For the container. */
  public OutboxBroker() {}

  OutboxBroker(boolean isConfigured, MessageEntities entities) {
    this.isConfigured = isConfigured;
    this.entities = entities;
  }

  /**
   * Whether the application names a connection factory. The first answer stays, because the relay
   * has started or not by it, although another module of an EAR may see other JNDI names.
   */
  boolean isConfigured() {
    if (isConfigured == null) {
      isConfigured = ConnectionFactoryLookup.isConfigured();
    }
    return isConfigured;
  }

  /**
   * Rejects a message that the relay could never send.
   *
   * @throws IllegalStateException if the application has no connection factory for it, or lacks the
   *     mapping file
   */
  public void requireRouteFor(OutgoingMessage message) {
    if (!isConfigured()) {
      throw ConnectionFactoryLookup.missing();
    }
    if (sender == null) {
      if (!entities.areInUse()) {
        throw new IllegalStateException(
            "The outbox needs <mapping-file>META-INF/justonce/messages.xml</mapping-file> in the persistence unit.");
      }
      sender = TransactedSender.configured();
    }
    sender.requireRoute(message);
  }
}
