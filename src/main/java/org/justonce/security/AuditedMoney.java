package org.justonce.security;

/**
 * The money of an entry in the audit log.
 *
 * @param orderId null for none
 * @param amountMinor null when nobody can read it, as the currency
 */
public record AuditedMoney(String orderId, Long amountMinor, String currency, Outcome outcome) {

  /** What came of the decision. */
  public enum Outcome {
    DONE,
    /** A refund was recorded; its provider says later how it ends. */
    REQUESTED,
    /** It waits for a second person. */
    WAITING,
    REJECTED,
    /** It was approved, and could not be carried out. */
    FAILED,
    /** A refund was marked as done. */
    REFUND_MADE,
    /** A refund was marked as failed. */
    REFUND_NOT_MADE
  }
}
