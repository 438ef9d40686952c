package org.justonce.order.value;

/** What became of a fact about money that was given back or is disputed. */
public enum PaymentReversalResult {
  /** It counts, or did before. */
  TAKEN,
  /**
   * There is no such order or payment, or the currency is another one. Money whose payment comes
   * later counts from then on.
   */
  UNKNOWN_SUBJECT,
  /**
   * It names another amount than the refund that it tells of, and does not count; or it counts, and
   * more is gone than was paid.
   */
  OTHER_AMOUNT,

  /** It counts, and is the provider's second refund for one of ours. */
  DOUBLED
}
