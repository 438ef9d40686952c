package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.order.id.RefundIds;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ProviderWorkDue;
import org.justonce.order.value.RefundOrder;
import org.justonce.order.value.RefundPart;
import org.justonce.order.value.RefundStatus;
import org.justonce.order.value.Refundable;
import org.justonce.order.value.Refusal;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.StoredInstant;

/** Refunds payments that paid no order, and records those meant for other applications. */
@ApplicationScoped
@Transactional
public class UnappliedPayments {

  private OrderStore orders;
  private PaymentStore payments;
  private PaymentReversalStore reversalStore;
  private RefundableAmounts refundables;
  private RefundStore refunds;
  private Database database;
  private Event<ProviderWorkDue> workDue;

  /** For the container. */
  public UnappliedPayments() {}

  @Inject
  UnappliedPayments(
      OrderStore orders,
      PaymentStore payments,
      PaymentReversalStore reversalStore,
      RefundableAmounts refundables,
      RefundStore refunds,
      Database database,
      Event<ProviderWorkDue> workDue) {
    this.orders = orders;
    this.payments = payments;
    this.reversalStore = reversalStore;
    this.refundables = refundables;
    this.refunds = refunds;
    this.database = database;
    this.workDue = workDue;
  }

  /**
   * Records a payment as belonging to another application on the same provider account, because it
   * lacks this installation's id. No operator is alerted. Transaction: required.
   *
   * @return false when its order or the payment itself is known here, and nothing was recorded
   */
  public boolean recordForOtherApplication(PaymentFact fact, Arrival arrival) {
    Instant now = StoredInstant.now();
    if (orders.lock(TenantScope.ALL, fact.orderId()).isPresent()) {
      return false;
    }
    if (payments.recordUnapplied(fact, arrival, now, Payment.OTHER_APPLICATION)) {
      reversalStore.detachFromOrder(null, payments.find(fact).orElseThrow(), now);
    }
    return payments.find(fact).orElseThrow().isOfOtherApplication();
  }

  /** Whether this exact payment is recorded, applied or not. Transaction: required. */
  public boolean isRecorded(PaymentFact fact) {
    return payments.shared().isRecorded(fact);
  }

  /**
   * Requests a refund of an unapplied payment's whole refundable amount. A repeated request gets
   * that refund, unless it has failed.
   *
   * <p>Rejected: 404 {@code payment-not-found}; 409 {@code payment-state-conflict}.
   *
   * <p>Transaction: required. Locks the order that the payment names, then the payment.
   */
  public RefundResult refund(String paymentId, Decision decision) {
    if (!Identifiers.isWellFormed(paymentId)) {
      return new RefundResult.Refused(Refusal.paymentNotFound(paymentId));
    }
    database.connect();
    orders.lock(TenantScope.ALL, payments.claimedOrderId(paymentId).orElse(null));
    Optional<Payment> found = payments.lock(paymentId);
    if (found.isEmpty()) {
      return new RefundResult.Refused(Refusal.paymentNotFound(paymentId));
    }
    Payment payment = found.get();
    if (!payment.isReadable() || payment.isOfOtherApplication()) {
      return conflict(
          payment.isReadable()
              ? "The payment belongs to another application."
              : "The payment's data is unreadable.");
    }
    if (payments.shared().isBookedAtOtherProvider(payment)) {
      return conflict("Another provider on the same account has this payment.");
    }
    Refundable refundable = refundables.of(payment);
    List<Refund> earlier = refunds.ofPayment(refundable.provider(), refundable.providerRef());
    Optional<Refund> lastRefund =
        earlier.stream()
            .filter(refund -> refund.orderId() == null && !refund.is(RefundStatus.FAILED))
            .reduce((first, later) -> later);
    if (lastRefund.isPresent() && refundable.refundableMinor() == 0) {
      return new RefundResult.Repeated(lastRefund.get());
    }
    return payment
        .refusalTo(ResolutionAction.REFUND)
        .<RefundResult>map(RefundResult.Refused::new)
        .orElseGet(() -> requestRefund(payment, refundable, earlier, decision));
  }

  private RefundResult requestRefund(
      Payment payment, Refundable refundable, List<Refund> earlier, Decision decision) {
    if (refundable.refundableMinor() == 0) {
      return conflict("All of the payment is disputed, refunded or being refunded.");
    }
    String id =
        RefundIds.of(
            refundable,
            earlier.stream().map(Refund::id).toList(),
            refunds.reportedRefunds(refundable.provider(), refundable.providerRef()));
    Refund refund =
        new Refund(
            id,
            new RefundPart(id, refundable, refundable.refundableMinor(), Optional.empty()),
            null,
            payment.currency(),
            new RefundOrder(refundable.refundableMinor(), decision.note(), null, List.of()),
            decision.operator());
    refunds.add(refund);
    workDue.fire(new ProviderWorkDue(refund.provider()));
    return new RefundResult.Accepted(refund);
  }

  private static RefundResult conflict(String detail) {
    return new RefundResult.Refused(new Refusal(OrderProblem.PAYMENT_STATE_CONFLICT, detail));
  }
}
