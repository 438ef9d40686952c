package org.justonce.messaging.outbox;

import org.justonce.container.NodeSingleton;
import org.justonce.messaging.jms.ConnectionFactoryLookup;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.jms.TransactedSender;

/** Knows whether this application can send at all. It never connects to the broker. */
@NodeSingleton
public class OutboxBroker {

  private volatile Boolean isConfigured;
  private volatile TransactedSender sender;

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
   * @throws IllegalStateException if the application has no connection factory for it
   */
  public void requireRouteFor(OutgoingMessage message) {
    if (!isConfigured()) {
      throw ConnectionFactoryLookup.missing();
    }
    if (sender == null) {
      sender = TransactedSender.configured();
    }
    sender.requireSupported(message.destination());
    if (message.headers().replyTo() != null) {
      sender.requireSupported(message.headers().replyTo());
    }
  }
}
