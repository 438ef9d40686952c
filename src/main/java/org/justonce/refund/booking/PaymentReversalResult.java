package org.justonce.refund.booking;

/** The result of applying a provider's report of a refund or dispute. */
public enum PaymentReversalResult {
  /** The report was recorded, now or earlier. */
  RECORDED,
  /**
   * The order or payment is unknown, or the currency differs. If the payment arrives later, the
   * reversal counts from then on.
   */
  UNMATCHED,
  /**
   * Either the amount differs from that of the known refund, and the report was not booked; or it
   * was booked, and more has now been reversed than was paid.
   */
  AMOUNT_MISMATCH,

  /** The report was recorded, but is the provider's second refund for one refund request. */
  DUPLICATE_REFUND
}
