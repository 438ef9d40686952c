package org.justonce.provider.checkout;

import org.justonce.business.Refusal;
import org.justonce.order.DueResult;
import org.justonce.provider.ProviderPayment;

/** The state of an order's payment request at one provider. */
public sealed interface PaymentRequestState {

  /** A state in which a request ends. */
  sealed interface Result extends PaymentRequestState {}

  /** The provider has created a checkout session, in which the customer can pay. */
  record Opened(ProviderPayment payment) implements Result {}

  /** The attempt must still be sent to the provider, to open a payment for the amount due. */
  record NotYetOpened(PaymentAttempt attempt, DueResult.Due due) implements PaymentRequestState {}

  /** The request is rejected, for example because the order is unknown or no longer payable. */
  record Refused(Refusal refusal) implements Result {}
}
