package org.justonce.messaging;

import java.util.Optional;

/**
 * Waits until Artemis has on its disk what it has taken for a topic.
 *
 * @deprecated a {@link TransactedSender} needs none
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
   * On the factory with this JNDI name, which must give local transactions.
   *
   * @throws IllegalStateException when the server has no such factory
   */
  public static WriteBarrier on(String factory, EventTopic topic) {
    return new WriteBarrier(
        TransactedSender.on(Optional.of(factory), topic.duplicateIdProperty()), topic.name());
  }

  /**
   * Transaction: none may be active.
   *
   * @throws jakarta.jms.JMSRuntimeException when the broker has not written within the factory's
   *     timeout
   */
  public void await() {
    // twice: a paged message gets into the journal only after its page is written
    sender.ask(topic, true);
    sender.ask(topic, true);
  }
}
