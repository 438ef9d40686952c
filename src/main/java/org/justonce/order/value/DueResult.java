package org.justonce.order.value;

import java.time.Instant;

/** Whether an order waits for its payment. */
public sealed interface DueResult {

  /**
   * It does.
   *
   * @param amountMinor what is to be paid, in minor units of the currency, at least 1
   * @param currency an ISO 4217 code
   * @param reference the shop's own number of the order; null for none
   * @param expiresAt until when the order waits
   * @param manualCapture whether the money is only to be held
   */
  record Due(
      long amountMinor, String currency, String reference, Instant expiresAt, boolean manualCapture)
      implements DueResult {}

  /** It does not, or there is no such order. */
  record Refused(Refusal refusal) implements DueResult {}
}
