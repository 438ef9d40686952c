package org.justonce.messaging;

import java.time.Instant;

/**
 * A message that has failed and not taken effect since, as an operator sees it.
 *
 * @param consumer the name that the listener has passed to {@link IdempotentReceiver#receive}
 * @param messageId its id; {@code no-id-…} or {@code unusable-id-…} if it has no usable one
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

  /** The cursor for the next page, if this message is the last of its page. */
  public MessageCursor cursor() {
    return new MessageCursor(failedAt, consumer, messageId, bodyHash);
  }
}
