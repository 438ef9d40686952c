package org.justonce.order.value;

/**
 * The amounts, in minor units, that determine whether an operator's decision needs approval.
 *
 * @param orderId null when the decision concerns no order, or several
 * @param amountMinor the amount that the decision moves
 * @param atRiskMinor the amount that only the operator asserts, and no provider has confirmed
 * @param earlierMinor the sum of operators' earlier decisions in the same direction (in or out) for
 *     this order, or for this payment if it names no order
 * @param currency {@link #UNKNOWN_CURRENCY} when the payment's amount is unreadable
 */
public record MoneyAtRisk(
    String orderId,
    String tenant,
    long amountMinor,
    long atRiskMinor,
    long earlierMinor,
    String currency) {

  /** The code of ISO 4217 for no currency. */
  public static final String UNKNOWN_CURRENCY = "XXX";

  public boolean isAmountKnown() {
    return !currency.equals(UNKNOWN_CURRENCY);
  }
}
