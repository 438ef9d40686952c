package org.justonce.payment.reversal;

/** The status of a refund. */
public enum RefundStatus {
  /** The refund was requested, and the provider has not reported its result yet. */
  PENDING,
  /** The customer has the money back, or will get it without further action. */
  DONE,
  /** The refund was not made, and the merchant still has the money. */
  FAILED
}
