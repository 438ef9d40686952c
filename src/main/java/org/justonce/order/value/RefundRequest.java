package org.justonce.order.value;

import java.time.Instant;
import org.justonce.platform.StoredInstant;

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
 * @param askedAt when it was requested here
 * @param firstTriedAt when it was first sent; null until then
 * @param isToBeSent false when the provider has it, or an operator must look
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
    Instant askedAt,
    Instant firstTriedAt,
    boolean isToBeSent,
    String refundRef) {

  /**
   * Since when the provider may know its key. A restore may have lost that it was sent, so only the
   * provider's list of refunds shows that it was not.
   */
  public Instant keyUsedSince(boolean isKnownToBeUnlisted) {
    Instant first = firstTriedAt == null ? StoredInstant.now() : firstTriedAt;
    return isKnownToBeUnlisted || first.isBefore(askedAt) ? first : askedAt;
  }

  /** Whether the provider means this refund. */
  public boolean isReportedBy(PaymentReversalFact fact) {
    return id.equals(fact.refundId()) || fact.reference().equals(refundRef);
  }
}
