package org.justonce.order.value;

import org.justonce.platform.ProblemType;

/** The rejection of a command, which changed nothing. The detail is a sentence for the caller. */
public record Refusal(ProblemType problem, String detail) {

  /** The result of any command that was rejected. */
  public interface Result {
    Refusal refusal();
  }

  public static Refusal orderNotFound(String orderId) {
    return new Refusal(OrderProblem.ORDER_NOT_FOUND, "No order has the id '" + orderId + "'.");
  }

  /** Rejects applying a payment of which {@code reversedMinor} is refunded or disputed. */
  public static Refusal paymentReversed(long amountMinor, String currency, long reversedMinor) {
    return new Refusal(
        OrderProblem.PAYMENT_STATE_CONFLICT,
        "Of the payment's %d %s, %d %s were refunded or are disputed, in minor units. Accept the difference to apply it anyway."
            .formatted(amountMinor, currency, reversedMinor, currency));
  }

  public static Refusal paymentNotFound(String paymentId) {
    return new Refusal(
        OrderProblem.PAYMENT_NOT_FOUND, "No payment has the id '" + paymentId + "'.");
  }

  public static Refusal paymentConflict(String detail) {
    return new Refusal(OrderProblem.PAYMENT_STATE_CONFLICT, detail);
  }

  public static Refusal reversalNotFound(String id) {
    return new Refusal(
        OrderProblem.REVERSAL_NOT_FOUND,
        "No refund or dispute of a known payment has the id '" + id + "'.");
  }
}
