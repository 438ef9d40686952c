package org.justonce.payment.receipt;

/**
 * A payment, and the amount of it that can still be refunded.
 *
 * @param paymentId our id of the payment
 * @param providerRef the provider's reference of the payment
 * @param refundableMinor the amount not refunded, being refunded or disputed, in minor units
 */
public record Refundable(
    String paymentId, String provider, String providerRef, long refundableMinor) {

  /** The placeholder for a return of goods without a refund of money. */
  public static final Refundable NOTHING = new Refundable("", "none", "none", 0);

  public Refundable limitedTo(long maxMinor) {
    return new Refundable(paymentId, provider, providerRef, Math.min(maxMinor, refundableMinor));
  }
}
