package org.justonce.order.value;

/**
 * What an operator's decision is about. Amounts are in minor units.
 *
 * @param orderId null for none, or for several
 * @param amountMinor the money that it moves
 * @param minor what of it rests on the operator's word alone
 * @param earlierMinor what operators have decided in the same direction for this order, or for this
 *     payment if it names none
 * @param currency {@link #UNKNOWN} when nobody can read how much it is
 */
public record Stake(
    String orderId,
    String tenant,
    long amountMinor,
    long minor,
    long earlierMinor,
    String currency) {

  /** The code of ISO 4217 for no currency. */
  public static final String UNKNOWN = "XXX";

  public boolean isKnown() {
    return !currency.equals(UNKNOWN);
  }
}
