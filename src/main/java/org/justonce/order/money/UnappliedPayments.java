package org.justonce.order.money;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.order.Claims;
import org.justonce.order.Order;
import org.justonce.order.OrderStore;
import org.justonce.order.Payment;
import org.justonce.order.PaymentStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.id.RefundIds;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.Plan;
import org.justonce.order.receipt.Claim;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.RequestedRefund;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ProviderTenants;
import org.justonce.order.value.ProviderWorkDue;
import org.justonce.order.value.RefundOrder;
import org.justonce.order.value.RefundPart;
import org.justonce.order.value.RefundStatus;
import org.justonce.order.value.Refundable;
import org.justonce.order.value.Refusal;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.StoredInstant;

/** Refunds payments that paid no order, and records those meant for other applications. */
@ApplicationScoped
@Transactional
public class UnappliedPayments {

  private OrderStore orders;
  private PaymentStore payments;
  private ReceiptLocks locks;
  private Claims claims;
  private ReceiptBookkeeper bookkeeper;
  private RefundStore refunds;
  private Event<ProviderWorkDue> workDue;
  private ProviderTenants providerTenants;

  /** For the container. */
  public UnappliedPayments() {}

  @Inject
  public UnappliedPayments(
      OrderStore orders,
      PaymentStore payments,
      ReceiptLocks locks,
      Claims claims,
      ReceiptBookkeeper bookkeeper,
      RefundStore refunds,
      Event<ProviderWorkDue> workDue,
      ProviderTenants providerTenants) {
    this.orders = orders;
    this.payments = payments;
    this.locks = locks;
    this.claims = claims;
    this.bookkeeper = bookkeeper;
    this.refunds = refunds;
    this.workDue = workDue;
    this.providerTenants = providerTenants;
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
      bookkeeper.book(payments.find(fact).orElseThrow().id(), arrival);
    }
    return payments.find(fact).orElseThrow().isOfOtherApplication();
  }

  /** Keeps the payment of a discarded message as unapplied, unless it is recorded already. */
  public void recordDiscarded(PaymentFact fact, Arrival arrival) {
    PaymentFact toStore =
        orders
            .lock(TenantScope.ALL, fact.orderId())
            .flatMap(order -> providerTenants.rejectionFor(fact.provider(), order.tenant()))
            .map(rejection -> fact.withoutOrder())
            .orElse(fact);
    payments.recordUnapplied(toStore, arrival, StoredInstant.now(), Payment.MESSAGE_DISCARDED);
    Payment first = locks.lock(payments.find(fact).orElseThrow().id(), null).orElseThrow();
    if (!payments.shared().isRecorded(first, fact)) {
      Receipt receipt = payments.receipts().of(first.id());
      payments.shared().addReport(receipt, toStore, arrival, StoredInstant.now());
    }
    bookkeeper.book(first.id(), arrival);
  }

  /**
   * Whether a provider's report of a payment is recorded already, applied or not. If a claim has
   * recorded it, the claim is confirmed. The capture of a held claim is news, and so is a discarded
   * message's payment. Transaction: required.
   */
  public boolean confirmIfRecorded(PaymentFact fact) {
    return payments
        .find(fact)
        .filter(first -> first.claim() != Claim.HELD && !first.awaitsResending())
        .filter(first -> claims.confirmIfRecorded(first, fact))
        .isPresent();
  }

  /**
   * Plans a refund of an unapplied payment's whole refundable amount. A repeated request gets that
   * refund, unless it has failed.
   *
   * <p>Rejected: 404 {@code payment-not-found}; 409 {@code payment-state-conflict}.
   *
   * <p>The whole payment is at risk, since winning a dispute makes more of it refundable.
   * Transaction: the caller's.
   */
  public Plan<RefundResult> planRefund(String paymentId, Decision decision) {
    Payment payment = locks.lock(paymentId, null).orElse(null);
    if (payment == null) {
      return RefundResult.rejected(Refusal.paymentNotFound(paymentId));
    }
    if (!payment.isReadable() || payment.isOfOtherApplication()) {
      return conflict(
          payment.isReadable()
              ? "The payment belongs to another application."
              : "The payment's data is unreadable.");
    }
    if (payments.shared().isBookedAtOtherProvider(payment)) {
      return conflict("Another provider on the same account has this payment.");
    }
    Receipt receipt = payments.receipts().of(paymentId);
    Refundable refundable =
        receipt.part(paymentId).map(receipt::refundable).orElse(Refundable.NOTHING);
    Optional<Refund> lastRefund =
        receipt.requests().stream()
            .filter(request -> paymentId.equals(request.partId()))
            .flatMap(request -> refunds.find(request.id()).stream())
            .filter(refund -> refund.orderId() == null && !refund.is(RefundStatus.FAILED))
            .max(Comparator.comparing(Refund::requestedAt));
    if (lastRefund.isPresent() && refundable.refundableMinor() == 0) {
      return Plan.repeated(() -> new RefundResult.Repeated(lastRefund.get()));
    }
    Optional<Refusal> rejection =
        payment.refusalTo(ResolutionAction.REFUND).or(receipt::refusalWhileUnassigned);
    if (rejection.isPresent()) {
      return RefundResult.rejected(rejection.get());
    }
    if (refundable.refundableMinor() == 0) {
      return conflict("All of the payment is disputed, refunded or being refunded.");
    }
    String id =
        RefundIds.of(
            refundable,
            receipt.requests().stream().map(RequestedRefund::id).toList(),
            receipt.reportedRefunds());
    Refund refund =
        new Refund(
            id,
            new RefundPart(id, refundable, refundable.refundableMinor(), Optional.empty()),
            null,
            payment.currency(),
            new RefundOrder(refundable.refundableMinor(), decision.note(), null, List.of()),
            decision.operator());
    return Plan.of(
        outflowRisk(
            payment, orders.lock(TenantScope.ALL, payment.claimedOrderId()), payment.amountMinor()),
        () -> {
          refunds.add(refund);
          workDue.fire(new ProviderWorkDue(refund.provider()));
          return new RefundResult.Accepted(refund);
        });
  }

  /** The risk of money leaving an unapplied payment, which may wait for an order. */
  static MoneyAtRisk outflowRisk(Payment payment, Optional<Order> order, long amountMinor) {
    return new MoneyAtRisk(
        true,
        order.map(Order::id).orElse(null),
        order.map(Order::tenant).orElse(payment.tenant()),
        payment.id(),
        amountMinor,
        amountMinor,
        payment.isReadable() ? payment.currency() : MoneyAtRisk.UNKNOWN_CURRENCY,
        List.of());
  }

  private static Plan<RefundResult> conflict(String detail) {
    return RefundResult.rejected(Refusal.paymentConflict(detail));
  }
}
