package org.justonce.messaging;

import java.util.Optional;

/**
 * The broker behind {@code jms/justonce}, which may run in this JVM.
 *
 * @deprecated events reach every broker by a {@link TransactedSender}
 */
@Deprecated
public interface LocalBroker {

  /** Returns a permanent in-process channel to the topic; empty if the broker runs elsewhere. */
  Optional<EventWire> wireTo(EventTopic topic);
}
