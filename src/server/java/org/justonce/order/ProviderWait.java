package org.justonce.order;

import java.time.Duration;
import java.time.Instant;

/** Why the expiry of an order waits for a payment provider's response. */
public enum ProviderWait {
  /** The customer was sent to the provider's checkout page, and may have paid there. */
  PAGE,
  /** The customer has paid by a method that takes days, such as a bank debit. */
  PROCESSING;

  /** How long a provider that does not respond delays the expiry. */
  private static final Duration GRACE_PERIOD = Duration.ofMinutes(15);

  /**
   * When the order expires even without a response. The grace period starts when the order is found
   * overdue, so that our own downtime does not use it up.
   *
   * @param latestExpiry the latest time until which the order may reserve stock
   */
  public Instant postponedExpiry(Instant now, Instant latestExpiry) {
    Instant graceEnd = now.plus(GRACE_PERIOD);
    return this == PROCESSING && latestExpiry.isAfter(graceEnd) ? latestExpiry : graceEnd;
  }
}
