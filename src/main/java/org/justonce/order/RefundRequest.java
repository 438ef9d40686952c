package org.justonce.order;

import java.time.Instant;

/**
 * What a payment provider is asked: to give money of one payment back.
 *
 * @param id ours, the same however often it is asked for
 * @param orderId null for an unapplied payment
 * @param provider its name
 * @param providerRef the provider's reference of the payment
 * @param amountMinor in minor units of the currency
 * @param reason for people; null for none
 * @param keyNumber above 0 when an earlier release has sent it under several keys
 * @param firstTriedAt when the provider was asked first
 * @param refundRef the provider's id of it; null until that is known
 */
public record RefundRequest(
    String id,
    String orderId,
    String provider,
    String providerRef,
    long amountMinor,
    String currency,
    String reason,
    int keyNumber,
    Instant firstTriedAt,
    String refundRef) {

  /** Whether the provider means this refund. */
  public boolean isReportedBy(MoneyBackFact fact) {
    return id.equals(fact.refundId()) || fact.reference().equals(refundRef);
  }
}
