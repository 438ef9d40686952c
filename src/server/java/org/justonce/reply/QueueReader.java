package org.justonce.reply;

import jakarta.jms.Message;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.IdempotentReceiver;

/** Handles the messages of one queue, whether a listener or a polling consumer receives them. */
public interface QueueReader {
  /** Returns the queue whose messages this reader handles. */
  ConsumedQueue queue();

  /**
   * Processes a message, as {@link IdempotentReceiver} does. The message may be acknowledged on
   * return, and must be redelivered after an exception. Transaction: none may be active.
   */
  void take(Message message);
}
