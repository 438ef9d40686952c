package org.justonce.messaging;

import java.time.Instant;

/**
 * A message that has taken effect, as an operator sees it.
 *
 * @param consumer which of the application's doors has taken it
 * @param bodyHash SHA-256 of its text, 64 hexadecimal digits
 * @param receivedAt when it took effect
 */
public record TakenMessage(String consumer, String messageId, String bodyHash, Instant receivedAt) {

  /** Where the page behind this message begins. */
  public MessageCursor cursor() {
    return new MessageCursor(receivedAt, consumer, messageId, bodyHash);
  }
}
