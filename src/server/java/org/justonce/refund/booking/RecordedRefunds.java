package org.justonce.refund.booking;

import jakarta.inject.Inject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.container.NodeSingleton;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.Plan;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.receipt.Refundable;
import org.justonce.payment.receipt.RequestedRefund;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundPart;
import org.justonce.refund.RefundRecord;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundStore;
import org.justonce.refund.request.RefundIds;

/**
 * Finds and locks the refund that an operator's record is about, for {@link RefundRecording} to
 * plan. No record sends money. Until a provider reports it, a record is only that person's word: it
 * can be replaced or taken back.
 *
 * <p>Transaction: the caller's.
 */
@NodeSingleton
public record RecordedRefunds(
    OrderStore orders,
    PaymentStore payments,
    ReceiptStore receipts,
    ReceiptLocks locks,
    ReceiptBookkeeper bookkeeper,
    PaymentReversalStore reversals,
    RefundStore refunds,
    RefundResults results,
    ProviderTenants providerTenants) {

  @Inject
  public RecordedRefunds {}

  /**
   * Plans the result of a requested refund. A pending one can succeed or fail. If the operator
   * names the provider, a failed one can succeed too, and an earlier record can be replaced.
   *
   * <p>Rejected: 404 {@code refund-not-found}; 409 {@code refund-state-conflict}; 422 {@code
   * refund-too-high}, {@code provider-not-allowed}.
   */
  public Plan<RefundResult> planResult(String id, RefundRecord record, Decision decision) {
    results.database().connect();
    Refund refund = refunds.find(id).orElse(null);
    if (refund == null) {
      return RefundResult.rejected(
          new Refusal(OrderProblem.REFUND_NOT_FOUND, "No refund has the id '" + id + "'."));
    }
    LockedReceipt receipt = results.lock(refund);
    // A record whose provider was named can be corrected without naming it again.
    RefundRecord named = refund.isSenderNamed() ? record.orSentBy(refund.sender()) : record;
    RefundRecording recording = new RefundRecording(this, refund, receipt, named, decision);
    if (recording.isRepeat()) {
      return Plan.repeated(() -> new RefundResult.Repeated(refund));
    }
    if (record.outcome() == RefundRecord.Outcome.TAKEN_BACK) {
      return recording.planTakingBack();
    }
    if (refund.isToBeSent() || !(refund.isPending() || recording.mayReplaceResult())) {
      return RefundResult.rejected(refund.stateConflict());
    }
    return record.outcome() == RefundRecord.Outcome.DONE
        ? recording.planSuccess()
        : recording.planFailure();
  }

  /**
   * Plans a refund of a payment that was made without a request here. The payment may pay an order
   * or none.
   *
   * <p>Rejected: 404 {@code payment-not-found}; 409 {@code payment-state-conflict}; and as {@link
   * #planResult}.
   */
  public Plan<RefundResult> planOfPayment(
      String paymentId, RefundRecord entered, Decision decision) {
    LockedReceipt locked = locks.lock(paymentId, null).orElse(null);
    if (locked == null) {
      return RefundResult.rejected(PaymentProblem.notFound(paymentId));
    }
    Receipt receipt = locked.current();
    ReceiptPart part = receipt.part(paymentId).orElse(null);
    if (part == null
        || part.confirmation() == PaymentConfirmation.HELD
        || !payments.isOurs(locked.row(paymentId))) {
      return RefundResult.rejected(
          PaymentProblem.conflict("The payment holds no money of this application."));
    }
    RefundRecord record = entered.orSentBy(receipt.provider());
    long leftMinor = Math.max(0, receipt.keptMinor(part));
    long amountMinor = Objects.requireNonNullElse(record.amountMinor(), leftMinor);
    Optional<Refund> earlier =
        receipt.requests().stream()
            .filter(request -> request.sentBy() != null && paymentId.equals(request.partId()))
            .map(request -> refunds.find(request.id()).orElseThrow())
            .filter(
                refund -> new RefundRecording(this, refund, locked, record, decision).isRepeat())
            .filter(refund -> record.amountMinor() == null || refund.amountMinor() == amountMinor)
            .filter(any -> record.refundRef() != null || leftMinor == 0)
            .findFirst();
    if (earlier.isPresent()) {
      return Plan.repeated(() -> new RefundResult.Repeated(earlier.get()));
    }
    if (amountMinor == 0) {
      return RefundResult.rejected(
          PaymentProblem.conflict("All of the payment has gone back already."));
    }
    Refundable source =
        new Refundable(paymentId, receipt.provider(), part.bookedRef(), amountMinor);
    String id =
        RefundIds.of(
            source,
            receipt.requests().stream().map(RequestedRefund::id).toList(),
            receipt.reportedRefunds());
    Refund refund =
        new Refund(
            id,
            new RefundPart(id, source, amountMinor, Optional.empty()),
            part.orderId(),
            part.currency(),
            new RefundOrder(amountMinor, decision.note(), null, List.of()),
            decision.operator());
    refund.leaveToOperator();
    return new RefundRecording(this, refund, locked, record, decision).planSuccess();
  }
}
