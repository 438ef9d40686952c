package org.justonce.order.id;

import java.util.Objects;
import org.justonce.order.value.EventAudience;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.platform.Sha256;

/**
 * The ids of events follow from what they report, so that a fact which is booked again after a
 * restore of the database has its old id. The rules must never change.
 *
 * <p>An id has the form of a UUID version 7: the time of its order's id, a digit for the type, and
 * a hash. So the indexes of events grow at their end, and an order's events sort together.
 */
public final class EventIds {
  /** Of a UUID, up to the dash before its version. */
  private static final int TIME_LENGTH = 14;

  private EventIds() {}

  /** Of what happens to an order once: it is placed, paid, cancelled or expired. */
  public static String of(String orderId, String type) {
    return derived(orderId, type, "");
  }

  /**
   * Of a refund or dispute that has come to a state and an amount. It goes by the provider's
   * reference, which a resent webhook always has, and else by our id.
   *
   * @param round how often it was in this state with this amount before
   */
  public static String of(String orderId, String type, PaymentReversalFact fact, int round) {
    return derived(
        orderId,
        type,
        String.join(
            "\n",
            fact.payment().provider(),
            Objects.requireNonNullElse(fact.reference(), fact.refundId()),
            String.valueOf(fact.payment().amountMinor()),
            String.valueOf(round)));
  }

  /** Of what can happen to an order several times, which the subject tells apart. */
  public static String derived(String orderId, String type, String subject) {
    String hash = Sha256.hex(String.join("\n", orderId, type, subject));
    return orderId.substring(0, TIME_LENGTH)
        + '7'
        + Character.forDigit(EventAudience.TYPES.indexOf(type), 16)
        + hash.substring(0, 2)
        + "-8"
        + hash.substring(2, 5)
        + '-'
        + hash.substring(5, 17);
  }
}
