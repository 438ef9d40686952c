package org.justonce.messaging;

import jakarta.ejb.ApplicationException;
import org.justonce.platform.Log;

/**
 * A message has not taken effect; the broker delivers it again. Why is noted and logged before it
 * is thrown, so containers need not tell it again: it is expected of a listener, and has no stack.
 * It rolls back a listener's transaction, whose commit would acknowledge the message.
 */
@ApplicationException(rollback = true)
public class DeliveryFailedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient Exception failure;

  /**
   * For the library and for test doubles.
   *
   * @param delivery as far as the broker knows, from 1
   * @param reason the kind of the failure, no text of a sender
   */
  public DeliveryFailedException(
      String consumer, String messageId, int delivery, String reason, Exception failure) {
    super(
        Log.line(
            "Delivery %d of message %s to %s failed: %s"
                .formatted(delivery, messageId, consumer, reason)),
        null,
        false,
        false);
    this.failure = failure;
  }

  /**
   * What made the delivery fail. It is not the cause, since it may quote the sender and causes are
   * logged. An {@link Error} is the cause of the returned exception.
   */
  public Exception failure() {
    return failure;
  }
}
