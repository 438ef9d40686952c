package org.justonce.order.receipt;

import java.time.Instant;

/**
 * A refund that a shop or an operator has requested from one part of a receipt.
 *
 * @param refundRef the provider's id of the refund; null until it is known
 * @param requestedBy the operator; null for a shop
 */
public record RequestedRefund(
    String id,
    String partId,
    long amountMinor,
    Instant requestedAt,
    boolean isPending,
    boolean wasSent,
    String refundRef,
    String requestedBy) {

  boolean isReportedAs(Reversal reversal) {
    return reversal.isRefund()
        && (id.equals(reversal.refundId()) || reversal.reference().equals(refundRef));
  }

  /** Whether only the provider's outstanding response can tell if the report is of this refund. */
  boolean mayBeReportedAs(Reversal reversal) {
    return isPending
        && wasSent
        && refundRef == null
        && reversal.isRefund()
        && reversal.refundId() == null
        && reversal.amountMinor() == amountMinor;
  }
}
