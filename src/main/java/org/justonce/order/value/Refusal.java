package org.justonce.order.value;

import org.justonce.platform.ProblemType;

/**
 * A refusal, which leaves all as it was.
 *
 * @param problem the reason
 * @param detail a sentence for the caller
 */
public record Refusal(ProblemType problem, String detail) {

  public static Refusal orderNotFound(String orderId) {
    return new Refusal(OrderProblem.ORDER_NOT_FOUND, "No order has the id '" + orderId + "'.");
  }

  /**
   * An order is not settled by money that the customer has again, or may get.
   *
   * @param missingMinor how much of it is gone
   */
  public static Refusal moneyIsGone(long amountMinor, String currency, long missingMinor) {
    return new Refusal(
        OrderProblem.PAYMENT_STATE_CONFLICT,
        "Of the payment's %d %s, %d %s were refunded or are disputed, in minor units. Accept the difference to apply it anyway."
            .formatted(amountMinor, currency, missingMinor, currency));
  }

  public static Refusal paymentNotFound(String paymentId) {
    return new Refusal(
        OrderProblem.PAYMENT_NOT_FOUND, "No payment has the id '" + paymentId + "'.");
  }
}
