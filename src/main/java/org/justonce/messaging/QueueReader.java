package org.justonce.messaging;

import jakarta.jms.Message;

/** Handles the messages of one queue, whether a listener or a polling consumer receives them. */
public interface QueueReader {
  /** Returns the queue whose messages this reader handles. */
  ConsumedQueue queue();

  /**
   * Processes a message, as {@link IdempotentReceiver} does. The broker may forget it when this
   * returns, and must deliver it again when this throws.
   *
   * <p>Transaction: none may be active.
   */
  void take(Message message);
}
