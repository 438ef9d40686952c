package org.justonce.order.value;

import java.time.Duration;
import java.time.Instant;

/** Why the expiry of an order waits for a payment provider's response. */
public enum ProviderWait {
  /** The customer has a payment page, and may have paid there. */
  PAGE,
  /** The customer has paid by a method that takes days, such as a bank debit. */
  PROCESSING;

  /** How long a provider that does not respond delays the expiry. */
  private static final Duration GRACE = Duration.ofMinutes(15);

  /**
   * When the order expires even without a response. The grace period starts when the order is found
   * overdue, so that our own downtime does not use it up.
   *
   * @param latest the end of the order's longest reservation
   */
  public Instant end(Instant now, Instant latest) {
    Instant grace = now.plus(GRACE);
    return this == PROCESSING && latest.isAfter(grace) ? latest : grace;
  }
}
