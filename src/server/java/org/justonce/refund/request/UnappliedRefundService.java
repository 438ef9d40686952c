package org.justonce.refund.request;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.order.OrderStore;
import org.justonce.order.ProviderWorkDue;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.Plan;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.Refundable;
import org.justonce.payment.receipt.RequestedRefund;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundPart;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundStore;

/** Refunds payments that pay no order, on an operator's decision. Transaction: the caller's. */
@NodeSingleton
public record UnappliedRefundService(
    OrderStore orders,
    PaymentStore payments,
    ReceiptLocks locks,
    RefundStore refunds,
    Event<ProviderWorkDue> workDue) {

  @Inject
  public UnappliedRefundService {}

  /**
   * Plans a refund of all that is left of an unapplied payment. A retry gets its key's refund. So
   * does a request with a new key, unless that refund has failed or more is left. The whole payment
   * counts towards the approval threshold, since winning a dispute makes more of it refundable.
   *
   * <p>Rejected: 400 {@code idempotency-key-missing} if the key is null; 404 {@code
   * payment-not-found}; 409 {@code payment-state-conflict}, {@code idempotency-key-reused}.
   */
  public Plan<RefundResult> plan(String paymentId, Decision decision, RefundKey key) {
    if (key == null) {
      return RefundResult.rejected(
          new Refusal(
              IdempotencyProblem.KEY_MISSING,
              "A refund needs an Idempotency-Key header, so that a retry does not refund again."));
    }
    LockedReceipt locked = locks.lock(paymentId, null).orElse(null);
    if (locked == null) {
      return RefundResult.rejected(PaymentProblem.notFound(paymentId));
    }
    return KeyedRefund.ofPayment(locked.payment(paymentId).id(), decision.note(), key)
        .plan(
            refunds,
            refund -> Plan.repeated(() -> new RefundResult.Repeated(refund)),
            () -> planLocked(locked, paymentId, decision));
  }

  private Plan<RefundResult> planLocked(LockedReceipt locked, String paymentId, Decision decision) {
    Payment payment = locked.payment(paymentId);
    if (!payment.isReadable() || payment.isOfOtherApplication()) {
      return conflict(
          payment.isReadable()
              ? "The payment belongs to another application."
              : "The payment's data is unreadable.");
    }
    if (payments.isBookedAtOtherProvider(payment)) {
      return conflict("Another provider on the same account has this payment.");
    }
    Receipt receipt = locked.current();
    Refundable refundable =
        receipt.part(paymentId).map(receipt::refundable).orElse(Refundable.NOTHING);
    long amountMinor = refundable.refundableMinor();
    Optional<Refund> lastRefund =
        receipt.requests().stream()
            .filter(request -> paymentId.equals(request.partId()))
            .flatMap(request -> refunds.find(request.id()).stream())
            .filter(refund -> refund.orderId() == null && !refund.is(RefundStatus.FAILED))
            .max(Comparator.comparing(Refund::requestedAt));
    if (lastRefund.isPresent() && amountMinor == 0) {
      return Plan.repeated(() -> new RefundResult.Repeated(lastRefund.get()));
    }
    Optional<Refusal> rejection =
        payment.rejectionOf(ResolutionAction.REFUND).or(receipt::refusalWhileUnassigned);
    if (rejection.isPresent()) {
      return RefundResult.rejected(rejection.get());
    }
    if (amountMinor == 0) {
      return conflict("All of the payment is disputed, refunded or being refunded.");
    }
    String id =
        RefundIds.of(
            refundable,
            receipt.requests().stream().map(RequestedRefund::id).toList(),
            receipt.reportedRefunds());
    RefundPart part = new RefundPart(id, refundable, amountMinor, Optional.empty());
    RefundOrder command = new RefundOrder(amountMinor, decision.note(), null, List.of());
    Refund refund = new Refund(id, part, null, payment.currency(), command, decision.operator());
    return Plan.of(
        orders.riskOfOutflow(payment, payment.amountMinor()),
        () -> {
          refunds.add(refund);
          workDue.fire(new ProviderWorkDue(refund.provider()));
          return new RefundResult.Accepted(refund);
        });
  }

  private static Plan<RefundResult> conflict(String detail) {
    return RefundResult.rejected(PaymentProblem.conflict(detail));
  }
}
