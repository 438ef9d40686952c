package org.justonce.messaging.incoming;

import jakarta.enterprise.context.Dependent;
import org.justonce.messaging.UnusableMessageException;

/** Tells a listener's developer how to receive a message that has no usable id or no text. */
@Dependent
public class UnreadableMessageHint {

  /** Returns the exception with which the delivery fails. */
  public UnusableMessageException addTo(UnusableMessageException unreadable) {
    return new UnusableMessageException(
        unreadable.getMessage()
            + " For such messages, call receive(consumer, message, id, fingerprint, effect).");
  }
}
