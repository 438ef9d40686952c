package org.justonce.refund.booking;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.RequestedRefund;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.reversal.PaymentReversal;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.Refund;

/**
 * A provider's report of a refund or dispute, with what is stored about the same one.
 *
 * @param booked the refund or dispute as earlier reports have left it
 * @param request our request for this refund
 */
record MatchedReport(
    PaymentReversalFact fact, Optional<PaymentReversal> booked, Optional<Refund> request) {

  /**
   * A merge can give a receipt two providers, such as a card gateway and a bank, and both may
   * report its refunds and disputes. If the other provider has reported one with the same id, this
   * returns the report under that provider's name, so that it counts once.
   */
  static PaymentReversalFact attributeToKnownProvider(PaymentReversalFact fact, Receipt receipt) {
    Stream<String> ofReversals =
        reversalsOfSameKind(fact, receipt)
            .filter(reversal -> reversal.reference().equals(fact.reference()))
            .map(Reversal::provider);
    Stream<String> ofRequests =
        receipt.requests().stream()
            .filter(request -> request.isReportedAs(fact.refundId(), fact.reference()))
            .map(RequestedRefund::provider);
    Stream<String> ofPending =
        receipt.pendingAtProvider().stream()
            .filter(pending -> pending.report().refundRef().equals(fact.reference()))
            .map(Receipt.PendingRefund::provider);
    List<String> providers =
        (fact.change().isDispute()
                ? ofReversals
                : Stream.concat(ofReversals, Stream.concat(ofRequests, ofPending)))
            .toList();
    return providers.isEmpty() || providers.contains(fact.payment().provider())
        ? fact
        : fact.withPayment(providers.get(0), receipt.providerRef());
  }

  private static Stream<Reversal> reversalsOfSameKind(PaymentReversalFact fact, Receipt receipt) {
    return receipt.reversals().stream()
        .filter(reversal -> reversal.isRefund() != fact.change().isDispute());
  }

  /**
   * Whether this report, whose id is new, may repeat a refund or dispute of the same amount that
   * the other provider of a merged payment has reported or is about to make.
   */
  boolean mayDuplicateOtherProvidersReversal(Receipt receipt) {
    long amountMinor = fact.payment().amountMinor();
    Stream<String> ofReversals =
        reversalsOfSameKind(fact, receipt)
            .filter(reversal -> reversal.takesMoney() && reversal.amountMinor() == amountMinor)
            // A refund that was sent another way, such as by bank, is different money.
            .filter(reversal -> receipt.senderOf(reversal).equals(receipt.provider()))
            .map(Reversal::provider);
    Stream<String> ofRequests =
        receipt.requests().stream()
            .filter(other -> other.isPending() && other.amountMinor() == amountMinor)
            .map(RequestedRefund::provider);
    return request.isEmpty()
        && (fact.change().isDispute() ? ofReversals : Stream.concat(ofReversals, ofRequests))
            .anyMatch(provider -> !provider.equals(fact.payment().provider()));
  }

  /**
   * The part from which a pending refund is taken. That is the part of our request, or else the one
   * that pays the named order, or else an unapplied further report that names that order.
   */
  Optional<ReceiptPart> partToRefundFrom(Receipt receipt) {
    String orderId = fact.payment().orderId();
    Stream<ReceiptPart> furtherReports =
        receipt.parts().stream()
            .filter(part -> part.use() == ReceiptPart.Use.POSSIBLE_DUPLICATE)
            .filter(part -> orderId != null && orderId.equals(part.intendedOrderId()));
    return receipt
        .request(fact.refundId())
        .flatMap(requested -> receipt.part(requested.partId()))
        .or(() -> receipt.allocationOf(orderId))
        .or(furtherReports::findFirst);
  }

  /** Whether the provider has made several refunds for the request that the report names. */
  boolean isDuplicateRefund(Receipt receipt) {
    String knownRef = request.map(Refund::refundRef).orElse(null);
    return fact.refundId() != null
        && receipt.reportedRefunds().stream()
                .filter(
                    other ->
                        fact.refundId().equals(other.refundId())
                            || other.refundRef().equals(knownRef))
                .filter(other -> other.status() != RefundStatus.FAILED)
                .count()
            > 1;
  }

  /** Whether the report's amount contradicts the known amount of the refund. */
  boolean hasAmountMismatch() {
    return !fact.change().isDispute()
        && Stream.concat(
                booked.map(PaymentReversal::amountMinor).stream(),
                request.map(Refund::amountMinor).stream())
            .anyMatch(knownMinor -> knownMinor != fact.payment().amountMinor());
  }

  /** Whether the report says that a refund was made which is known to have failed. */
  boolean contradictsFailure() {
    return booked.filter(reversal -> reversal.isContradictedBy(fact)).isPresent();
  }
}
