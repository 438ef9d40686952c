package org.justonce.order.value;

import java.time.Duration;
import java.time.Instant;

/** Why an overdue order does not expire before a payment provider is heard. */
public enum ProviderWait {
  /** Its customer has a payment page, and may have paid there. */
  PAGE,
  /** Its customer has paid by a method that takes days, such as a bank debit. */
  PROCESSING;

  /** How long a provider that does not respond delays the expiry. */
  private static final Duration GRACE = Duration.ofMinutes(15);

  /**
   * When the order expires all the same. The grace runs from the moment it is found overdue, so
   * that our own downtime does not use it up.
   *
   * @param latest the end of the order's longest reservation
   */
  public Instant end(Instant now, Instant latest) {
    Instant grace = now.plus(GRACE);
    return this == PROCESSING && latest.isAfter(grace) ? latest : grace;
  }
}
