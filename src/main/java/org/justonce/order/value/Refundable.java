package org.justonce.order.value;

/**
 * A payment of which something can be given back.
 *
 * @param paymentId ours
 * @param provider its name
 * @param providerRef what the provider calls the payment
 * @param leftMinor how much is neither given back, nor held by a dispute, nor to be given back
 *     soon; in minor units
 */
public record Refundable(String paymentId, String provider, String providerRef, long leftMinor) {

  /** For a return without money. */
  public static final Refundable NOTHING = new Refundable("", "none", "none", 0);

  public Refundable limitedTo(long minor) {
    return new Refundable(paymentId, provider, providerRef, Math.min(minor, leftMinor));
  }
}
