package org.justonce.refund;

import java.time.Instant;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.sql.StoredInstant;

/**
 * A request to a provider to refund part or all of one payment.
 *
 * @param id our id of the refund, the same in every attempt
 * @param orderId null for a payment that belongs to no order
 * @param providerRef the provider's reference of the payment
 * @param amountMinor in minor units of the currency
 * @param reason free text; null for none
 * @param keyNumber above 0 when an older Justonce version changed the refund's idempotency key
 * @param firstSentAt when the refund was first sent; null until then
 * @param isToBeSent false once the provider has the refund, or an operator must decide
 * @param refundRef the provider's id of the refund; null until it is known
 */
public record RefundRequest(
    String id,
    String orderId,
    String provider,
    String providerRef,
    Instant paymentRecordedAt,
    long amountMinor,
    String currency,
    String reason,
    int keyNumber,
    Instant requestedAt,
    Instant firstSentAt,
    boolean isToBeSent,
    String refundRef) {

  /**
   * The earliest time at which the provider may have seen the idempotency key. A database restore
   * may have lost an attempt, so this is the request time unless a lookup has shown that the
   * provider does not have the refund.
   */
  public Instant keyUsedSince(boolean isAbsentAtProvider) {
    Instant first = firstSentAt == null ? StoredInstant.now() : firstSentAt;
    return isAbsentAtProvider || first.isBefore(requestedAt) ? first : requestedAt;
  }

  /** Whether the provider's report is about this refund. */
  public boolean isReportedBy(PaymentReversalFact fact) {
    return id.equals(fact.refundId()) || fact.reference().equals(refundRef);
  }
}
