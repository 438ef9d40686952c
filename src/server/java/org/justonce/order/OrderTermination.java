package org.justonce.order;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.container.NodeSingleton;
import org.justonce.metrics.Outcome;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentOutcome;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.sql.StoredInstant;

/** Cancels or expires an unpaid order, in the caller's transaction, which has locked the order. */
@NodeSingleton
record OrderTermination(
    OrderStore orders,
    Reservations reservations,
    ReceiptLocks locks,
    ReceiptBookkeeper bookkeeper,
    AuthorizationLifecycle authorizations,
    OrderHistory history,
    Event<Outcome> outcomes) {

  @Inject
  OrderTermination {}

  /** Only an operator may cancel during a capture, because the money may already be taken. */
  Plan<ChangeResult> planCancellation(Order order, Arrival arrival) {
    Optional<Refusal> refusal = order.refusalToCancel();
    if (order.isCapturing() && arrival.door() != Door.OPERATOR) {
      String detail = "The order's payment is being captured. Refund it when the order is paid.";
      refusal = Optional.of(new Refusal(OrderProblem.ORDER_STATE_CONFLICT, detail));
    }
    if (refusal.isPresent()) {
      return Plan.rejected(refusal.get(), ChangeResult.Refused::new);
    }
    if (!order.isWaiting()) {
      return Plan.repeated(() -> new ChangeResult.Changed(orders.view(order), true));
    }
    OrderEffect effect = order.effectOf(-order.paidMinor(), 0);
    return Plan.of(
        order.riskOf(effect, order.totalMinor(), order.totalMinor()), () -> cancel(order, arrival));
  }

  private ChangeResult cancel(Order order, Arrival arrival) {
    Instant now = StoredInstant.now();
    unapplyPayments(order, "order-cancelled", arrival, now);
    order.cancel();
    history.cancelled(order.id(), arrival, now);
    releaseAndPublish(order, "order.cancelled", now);
    return new ChangeResult.Changed(OrderView.of(order, orders.linesOf(order), List.of()), false);
  }

  void expire(Order order) {
    Instant now = StoredInstant.now();
    unapplyPayments(order, "order-expired", Arrival.byNobody(), now);
    order.expire();
    history.expired(order.id(), now);
    releaseAndPublish(order, "order.expired", now);
  }

  private void releaseAndPublish(Order order, String eventType, Instant now) {
    reservations.release(order);
    orders.appendEvent(order, OrderEvent.of(order, eventType, now));
    authorizations.releaseUnneeded(order);
    orders.flush();
  }

  /** Leaves the order's partial payments to an operator, unless they have gone back already. */
  private void unapplyPayments(Order order, String reason, Arrival arrival, Instant now) {
    long paidMinor = order.paidMinor();
    if (paidMinor == 0) {
      return;
    }
    Map<String, LockedReceipt> receipts = locks.lockReceiptsOf(order);
    receipts.forEach((paymentId, receipt) -> receipt.unapply(receipt.payment(paymentId), reason));
    order.add(-paidMinor, 0);
    receipts.values().stream().distinct().forEach(receipt -> bookkeeper.book(receipt, arrival));
    history.noted(
        order.id(), HistoryNote.of("payments-released", order, paidMinor, reason, arrival), now);
    outcomes.fire(PaymentOutcome.UNAPPLIED);
  }
}
