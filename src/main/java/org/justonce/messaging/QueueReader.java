package org.justonce.messaging;

import jakarta.jms.Message;

/** What the application does with the messages of one queue, whoever hands them over. */
public interface QueueReader {
  /** Where its messages come from. */
  ConsumedQueue queue();

  /**
   * Takes a message, as {@link IdempotentReceiver} does. The broker may forget it when this
   * returns, and must deliver it again when this throws.
   *
   * <p>Transaction: none may be active.
   */
  void take(Message message);
}
