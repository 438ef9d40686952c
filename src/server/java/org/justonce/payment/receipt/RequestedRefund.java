package org.justonce.payment.receipt;

import java.time.Instant;

/**
 * A refund that a shop or an operator has requested from one part of a receipt.
 *
 * @param refundRef the provider's id of the refund; null until it is known
 * @param requestedBy the operator; null for a shop
 * @param sentBy the provider that has sent the money, if an operator has named it; otherwise null
 * @param reversalId the reversal as which an operator has recorded it; null for none
 */
public record RequestedRefund(
    String id,
    String partId,
    String provider,
    long amountMinor,
    Instant requestedAt,
    boolean isPending,
    boolean wasSent,
    String refundRef,
    String requestedBy,
    String sentBy,
    String reversalId) {

  /** Whether a report with these ids, ours and the provider's, is of this refund. */
  public boolean isReportedAs(String refundId, String reference) {
    return id.equals(refundId) || reference.equals(refundRef);
  }

  /** Whether the reported refund may be this one, which only the provider's response can tell. */
  boolean mayBeReportedAs(Reversal reversal) {
    return isPending
        && wasSent
        && refundRef == null
        && reversal.isRefund()
        && reversal.refundId() == null
        && reversal.amountMinor() == amountMinor;
  }
}
