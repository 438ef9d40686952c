package org.justonce.messaging;

import java.time.Instant;
import java.util.Optional;
import org.justonce.messaging.incoming.MessageIdentity;

/**
 * A message in the dead letter queue, as an operator sees it.
 *
 * @param message what the broker has
 * @param failure why it failed last; empty when no failure was noted, for example because it has
 *     expired
 */
public record DeadLetter(DeadMessage message, Optional<Failure> failure) {

  /**
   * What the broker has.
   *
   * @param queue where it died
   * @param brokersId its {@code JMSMessageID}; null when its producer gave none
   * @param type its {@code JMSType}; null for none
   * @param correlationId null for none
   * @param sentAt when it was sent to the queue where it died
   * @param expiredAt when its time was over; null when it died otherwise
   * @param text its beginning; null when it is no text
   * @param length how many characters the whole text has; 0 without a text
   * @param bodyHash SHA-256 of the whole text, 64 hexadecimal digits; empty without a text
   */
  public record DeadMessage(
      DeadLetterId id,
      String queue,
      String brokersId,
      String type,
      String correlationId,
      int priority,
      boolean persistent,
      Instant sentAt,
      Instant expiredAt,
      String text,
      int length,
      String bodyHash) {

    /** Whether its producer gave it no id at all. */
    boolean isNameless() {
      return brokersId == null && id.name().startsWith(MessageIdentity.NAMELESS);
    }

    /** What the reason of its failure belongs to. */
    MessageIdentity identity() {
      return new MessageIdentity(id.name(), bodyHash);
    }
  }

  /**
   * The last failure of a message.
   *
   * @param deliveryCount how often the broker had delivered it, as far as the broker knew
   */
  public record Failure(String reason, int deliveryCount, Instant failedAt) {}
}
