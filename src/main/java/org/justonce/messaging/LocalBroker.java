package org.justonce.messaging;

import java.util.Optional;

/**
 * The broker behind {@code jms/justonce}, where that may run in this JVM.
 *
 * @deprecated events reach every broker by a {@link TransactedSender}
 */
@Deprecated
public interface LocalBroker {

  /**
   * The way to a topic that needs no connection, and lasts as long as the application; empty when
   * the broker runs elsewhere.
   */
  Optional<EventWire> wireTo(EventTopic topic);
}
