package org.justonce.messaging;

import java.util.Optional;

/**
 * Waits until Artemis has written to disk all messages that it accepted for a topic.
 *
 * @deprecated a {@link TransactedSender} needs no barrier
 */
@Deprecated
public final class WriteBarrier {
  private final TransactedSender sender;
  private final String topic;

  private WriteBarrier(TransactedSender sender, String topic) {
    this.sender = sender;
    this.topic = topic;
  }

  /**
   * Creates a barrier on the factory with this JNDI name, which must allow local transactions.
   *
   * @throws IllegalStateException when the server has no such factory
   */
  public static WriteBarrier on(String factory, EventTopic topic) {
    return new WriteBarrier(
        TransactedSender.on(Optional.of(factory), topic.duplicateIdProperty()), topic.name());
  }

  /**
   * Blocks until the broker has written the messages. Transaction: none may be active.
   *
   * @throws jakarta.jms.JMSRuntimeException when the broker has not written within the factory's
   *     timeout
   */
  public void await() {
    // Wait twice, because a paged message reaches the journal only after its page is written.
    sender.probe(topic, true);
    sender.probe(topic, true);
  }
}
