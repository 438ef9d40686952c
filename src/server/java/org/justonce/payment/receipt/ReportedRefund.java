package org.justonce.payment.receipt;

import org.justonce.payment.reversal.RefundStatus;

/**
 * A refund as its provider has last reported it, whether or not this service requested it.
 *
 * @param refundRef the provider's id of the refund
 * @param refundId our id of the refund; null when the provider's report lacks it
 */
public record ReportedRefund(
    String refundRef, String refundId, long amountMinor, RefundStatus status) {}
