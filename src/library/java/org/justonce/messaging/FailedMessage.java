package org.justonce.messaging;

import java.time.Instant;

/**
 * A message that has failed and not taken effect since, as an operator sees it.
 *
 * @param consumer which of the application's doors has refused it
 * @param messageId or, for an id that cannot be used or none, a name made from the message
 * @param bodyHash SHA-256 of its text, 64 hexadecimal digits; empty for what is no text
 * @param deliveryCount how often the broker had delivered it, as far as the broker knew
 * @param reason of the last failure
 */
public record FailedMessage(
    String consumer,
    String messageId,
    String bodyHash,
    int deliveryCount,
    String reason,
    Instant failedAt) {

  /** Where the page behind this message begins. */
  public MessageCursor cursor() {
    return new MessageCursor(failedAt, consumer, messageId, bodyHash);
  }
}
