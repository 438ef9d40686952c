package org.justonce.admin.approval;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import org.justonce.node.json.RequestDocument;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.ReportedRefund;
import org.justonce.payment.receipt.RequestedRefund;

/**
 * What a payment holds, in minor units. A refund counts from its request on, so its success changes
 * nothing here.
 *
 * @param reversedMinor what is refunded or disputed of this payment
 * @param unassignedMinor the refunds and disputes of its receipt that may be of this payment
 */
public record PaymentBalance(
    String paymentId, long amountMinor, long reversedMinor, long unassignedMinor) {

  /** The balance without the pending refund that has this id, if there is one. */
  static PaymentBalance of(Receipt receipt, ReceiptPart part, String ignoredRefundId) {
    long requestedMinor =
        receipt.withoutRequest(ignoredRefundId).requests().stream()
            .filter(request -> request.isPending() && part.id().equals(request.partId()))
            .mapToLong(RequestedRefund::amountMinor)
            .sum();
    long begunAtProviderMinor =
        receipt.pendingAtProvider().stream()
            .map(Receipt.PendingRefund::report)
            .distinct()
            .filter(refund -> !receipt.isRequested(refund.refundRef()))
            .mapToLong(ReportedRefund::amountMinor)
            .sum();
    return new PaymentBalance(
        part.id(),
        part.amountMinor(),
        receipt.reversedMinor(part) + requestedMinor,
        receipt.unassignedMinor() + begunAtProviderMinor);
  }

  static PaymentBalance read(JsonObject json) {
    RequestDocument fields = new RequestDocument(json);
    return new PaymentBalance(
        fields.text("paymentId"),
        fields.int64("amountMinor"),
        fields.int64("reversedMinor"),
        fields.int64("unassignedMinor"));
  }

  JsonObject json() {
    return JSON.createObjectBuilder()
        .add("paymentId", paymentId)
        .add("amountMinor", amountMinor)
        .add("reversedMinor", reversedMinor)
        .add("unassignedMinor", unassignedMinor)
        .build();
  }
}
