package org.justonce.order.money;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.justonce.order.PaymentReversal;
import org.justonce.order.PaymentReversalStore;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.ReceiptPart;
import org.justonce.order.receipt.RequestedRefund;
import org.justonce.order.receipt.Reversal;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.RefundStatus;

/** Matches a provider's report with the refunds that were requested or recorded here. */
record RefundMatcher(RefundStore refunds, PaymentReversalStore store) {

  Optional<Refund> requestOf(PaymentReversalFact fact) {
    return fact.change().isDispute() ? Optional.empty() : refunds.findFor(fact);
  }

  /** Returns the report with the refund id and the provider by which the receipt knows it. */
  PaymentReversalFact asKnownTo(PaymentReversalFact fact, Receipt receipt) {
    // After a database restore, a retried refund has its old id but may use another payment.
    boolean namesRefundOfOtherReceipt =
        fact.refundId() != null
            && receipt.request(fact.refundId()).isEmpty()
            && refunds.find(fact.refundId()).isPresent();
    return underKnownProvider(namesRefundOfOtherReceipt ? fact.withRefundId(null) : fact, receipt);
  }

  /**
   * Two providers may report the money of one receipt. If the other one knows the refund or dispute
   * by the same id, this returns the report as that provider's.
   */
  private PaymentReversalFact underKnownProvider(PaymentReversalFact fact, Receipt receipt) {
    Stream<String> ofReversals =
        reversalsOfSameKind(fact, receipt)
            .filter(reversal -> reversal.reference().equals(fact.reference()))
            .map(Reversal::provider);
    Stream<String> ofRequests =
        providersOfRequests(
            fact,
            receipt,
            request ->
                request.id().equals(fact.refundId())
                    || fact.reference().equals(request.refundRef()));
    Stream<String> ofPendingRefunds =
        receipt.pendingAtProvider().stream()
            .filter(
                pending ->
                    !fact.change().isDispute()
                        && pending.report().refundRef().equals(fact.reference()))
            .map(pending -> receipt.provider());
    List<String> providers =
        Stream.concat(Stream.concat(ofReversals, ofRequests), ofPendingRefunds).toList();
    return providers.isEmpty() || providers.contains(fact.payment().provider())
        ? fact
        : fact.withPayment(providers.get(0), receipt.providerRef());
  }

  /** Whether a new report has the amount of a refund or dispute at the receipt's other provider. */
  boolean mayRepeatOtherProvider(PaymentReversalFact fact, Receipt receipt) {
    long amountMinor = fact.payment().amountMinor();
    Stream<String> ofReversals =
        reversalsOfSameKind(fact, receipt)
            .filter(reversal -> reversal.takesMoney() && reversal.amountMinor() == amountMinor)
            .map(Reversal::provider);
    Stream<String> ofRequests =
        providersOfRequests(
            fact, receipt, request -> request.isPending() && request.amountMinor() == amountMinor);
    return Stream.concat(ofReversals, ofRequests)
            .anyMatch(provider -> !provider.equals(fact.payment().provider()))
        && requestOf(fact).isEmpty();
  }

  private static Stream<Reversal> reversalsOfSameKind(PaymentReversalFact fact, Receipt receipt) {
    return receipt.reversals().stream()
        .filter(reversal -> reversal.isRefund() != fact.change().isDispute());
  }

  private Stream<String> providersOfRequests(
      PaymentReversalFact fact, Receipt receipt, Predicate<RequestedRefund> isSelected) {
    return receipt.requests().stream()
        .filter(request -> !fact.change().isDispute() && isSelected.test(request))
        .flatMap(request -> refunds.find(request.id()).stream())
        .map(Refund::provider);
  }

  /** Gives a report the reference of the part that we refund, or else of the named order's part. */
  static PaymentReversalFact onItsPart(PaymentReversalFact fact, Receipt receipt) {
    PaymentFact money = fact.payment();
    return receipt
        .request(fact.refundId())
        .flatMap(request -> receipt.part(request.partId()))
        .or(() -> receipt.allocationOf(money.orderId()))
        .or(
            () ->
                receipt.parts().stream()
                    .filter(
                        part ->
                            part.use() == ReceiptPart.Use.POSSIBLE_DUPLICATE
                                && money.orderId() != null
                                && money.orderId().equals(part.claimedOrderId()))
                    .findFirst())
        .filter(part -> receipt.provider().equals(money.provider()))
        .map(part -> fact.withPayment(money.provider(), part.bookedRef(), money.amountMinor()))
        .orElse(fact);
  }

  /** Whether the provider has made several refunds for the request that the report names. */
  boolean isDuplicateRefund(PaymentReversalFact fact, Receipt receipt) {
    String known = refunds.findFor(fact).map(Refund::refundRef).orElse(null);
    return receipt.reportedRefunds().stream()
            .filter(it -> fact.refundId().equals(it.refundId()) || it.refundRef().equals(known))
            .filter(it -> it.status() != RefundStatus.FAILED)
            .count()
        > 1;
  }

  /** Whether the report's amount contradicts the known amount of the refund. */
  boolean hasAmountMismatch(PaymentReversalFact fact) {
    if (fact.change().kind() != PaymentReversalFact.Kind.REFUND) {
      return false;
    }
    long reportedMinor = fact.payment().amountMinor();
    return store.find(fact).filter(known -> known.amountMinor() != reportedMinor).isPresent()
        || refunds
            .findFor(fact)
            .filter(requested -> requested.amountMinor() != reportedMinor)
            .isPresent();
  }

  /** See {@link PaymentReversal#isContradictedBy}. */
  boolean contradictsFailure(PaymentReversalFact fact) {
    return fact.change() == PaymentReversalFact.Change.REFUNDED
        && store.find(fact).filter(known -> known.isContradictedBy(fact)).isPresent();
  }

  /** Gives the provider's id to a refund that an operator recorded without one. */
  Optional<PaymentReversal> linkManualRefund(PaymentReversalFact fact, List<Reversal> candidates) {
    Optional<PaymentReversal> manualRefund = findManualRefund(fact, candidates);
    manualRefund.ifPresent(
        found -> {
          refunds
              .find(found.reference())
              .ifPresent(refund -> refund.recordRefundRef(fact.reference()));
          found.setReference(fact.reference());
        });
    return manualRefund;
  }

  /** Finds an operator's refund by our id or, if the report has none, by payment and amount. */
  private Optional<PaymentReversal> findManualRefund(
      PaymentReversalFact fact, List<Reversal> candidates) {
    if (fact.refundId() != null) {
      return store.find(fact.payment().provider(), fact.refundId());
    }
    boolean isUnrequestedRefund =
        fact.change() == PaymentReversalFact.Change.REFUNDED && refunds.findFor(fact).isEmpty();
    return candidates.stream()
        .filter(
            manual -> isUnrequestedRefund && manual.amountMinor() == fact.payment().amountMinor())
        .findFirst()
        .map(manual -> store.get(manual.id()));
  }
}
