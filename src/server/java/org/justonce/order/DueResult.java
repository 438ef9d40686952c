package org.justonce.order;

import java.time.Instant;
import org.justonce.business.Refusal;

/** The result of checking whether an order can be paid, and how much is due. */
public sealed interface DueResult {

  /**
   * The order is waiting for its payment.
   *
   * @param amountMinor the amount due, in minor units of the currency, at least 1
   * @param currency an ISO 4217 code
   * @param reference the shop's own number of the order; null for none
   * @param expiresAt when the order expires if it is not paid
   * @param manualCapture whether the payment is only authorized, and the shop captures it later
   */
  record Due(
      long amountMinor, String currency, String reference, Instant expiresAt, boolean manualCapture)
      implements DueResult {}

  /** The order is no longer payable, or does not exist. */
  record Refused(Refusal refusal) implements DueResult {}
}
