package org.justonce.order.event;

import java.util.Objects;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.text.Sha256;

/**
 * Derives event ids from the facts that they report, so that a fact which is booked again after a
 * restore of the database has its old id. The rules must never change.
 *
 * <p>An id has the form of a UUID version 7: the first 12 digits of its order's id, a digit for the
 * type, and a hash. So the indexes of events grow where that of orders does, and an order's events
 * sort together.
 */
public final class EventIds {
  /** The length of a UUID's time prefix, including the dash before the version digit. */
  private static final int TIME_LENGTH = 14;

  private EventIds() {}

  /** The id of an event that occurs once per order: placed, paid, cancelled or expired. */
  public static String of(String orderId, String type) {
    return derive(orderId, type, "");
  }

  /**
   * The id of the event that a refund or dispute reached a state and amount. It uses the provider's
   * reference, which a resent webhook always has, or otherwise our refund id.
   *
   * @param earlierOccurrences how often the refund or dispute had this state and amount before
   */
  public static String of(
      String orderId, String type, PaymentReversalFact fact, int earlierOccurrences) {
    return derive(
        orderId,
        type,
        String.join(
            "\n",
            fact.payment().provider(),
            Objects.requireNonNullElse(fact.reference(), fact.refundId()),
            String.valueOf(fact.payment().amountMinor()),
            String.valueOf(earlierOccurrences)));
  }

  /** The id of an event that can recur for an order. The key tells its occurrences apart. */
  public static String derive(String orderId, String type, String occurrenceKey) {
    String hash = Sha256.hex(String.join("\n", orderId, type, occurrenceKey));
    return orderId.substring(0, TIME_LENGTH)
        + '7'
        + Character.forDigit(WebhookEventQueue.TYPES.indexOf(type), 16)
        + hash.substring(0, 2)
        + "-8"
        + hash.substring(2, 5)
        + '-'
        + hash.substring(5, 17);
  }
}
