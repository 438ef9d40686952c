package org.justonce.provider.checkout;

import org.justonce.order.value.DueResult;
import org.justonce.order.value.Refusal;
import org.justonce.provider.ProviderPayment;

/** How far a payment of one order at one provider is. */
public sealed interface PaymentRequestState {

  /** It is open. */
  record Opened(ProviderPayment payment) implements PaymentRequestState {}

  /**
   * It is to be opened.
   *
   * @param attempt that does it
   * @param due how the order waits for it
   */
  record ToOpen(PaymentAttempt attempt, DueResult.Due due) implements PaymentRequestState {}

  /** The order waits for no payment, or there is no such order. */
  record Refused(Refusal refusal) implements PaymentRequestState {}
}
