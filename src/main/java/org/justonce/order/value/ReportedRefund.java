package org.justonce.order.value;

/**
 * A refund as its provider has last reported it, whoever has asked for it.
 *
 * @param refundRef the provider's id
 * @param refundId ours; null when the provider names none
 */
public record ReportedRefund(
    String refundRef, String refundId, long amountMinor, RefundStatus status) {}
