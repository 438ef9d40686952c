package org.justonce.messaging;

import java.util.Optional;

/**
 * The broker behind {@code jms/justonce}, which may run in this JVM.
 *
 * @deprecated events reach every broker by a {@link TransactedSender}
 */
@Deprecated
public interface LocalBroker {

  /**
   * Returns a channel to the topic that needs no connection, and lasts as long as the application;
   * empty when the broker runs elsewhere.
   */
  Optional<EventWire> wireTo(EventTopic topic);
}
