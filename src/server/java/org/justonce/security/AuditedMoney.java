package org.justonce.security;

/**
 * The order, amount and outcome of an operator's decision, such as a refund, in the audit log.
 *
 * @param orderId null if the decision concerns no order
 * @param amountMinor in minor units; null, like the currency, if the amount is unreadable
 */
public record AuditedMoney(String orderId, Long amountMinor, String currency, Outcome outcome) {

  public enum Outcome {
    DONE,
    /** A refund was requested; the payment provider reports the result later. */
    REQUESTED,
    /** The decision awaits the approval of a second person. */
    WAITING,
    REJECTED,
    /** The decision was approved, but could not be carried out. */
    FAILED,
    /** A refund was marked as done. */
    REFUND_MADE,
    /** A refund was marked as failed. */
    REFUND_NOT_MADE
  }
}
