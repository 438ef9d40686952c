package org.justonce.order;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.Plan;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Door;
import org.justonce.order.value.HistoryNote;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentOutcome;
import org.justonce.order.value.Refusal;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.Outcome;
import org.justonce.platform.StoredInstant;

/** Cancels or expires an unpaid order, in the caller's transaction, which has locked the order. */
@NodeSingleton
class OrderTermination {

  private final OrderStore orders;
  private final Reservations reservations;
  private final PaymentStore payments;
  private final ReceiptLocks locks;
  private final ReceiptBookkeeper bookkeeper;
  private final AuthorizationLifecycle authorizations;
  private final OrderHistory history;
  private final Event<Outcome> outcomes;

  @Inject
  OrderTermination(
      OrderStore orders,
      Reservations reservations,
      PaymentStore payments,
      ReceiptLocks locks,
      ReceiptBookkeeper bookkeeper,
      AuthorizationLifecycle authorizations,
      OrderHistory history,
      Event<Outcome> outcomes) {
    this.orders = orders;
    this.reservations = reservations;
    this.payments = payments;
    this.locks = locks;
    this.bookkeeper = bookkeeper;
    this.authorizations = authorizations;
    this.history = history;
    this.outcomes = outcomes;
  }

  /** Only an operator may cancel during a capture, because the money may already be taken. */
  Plan<ChangeResult> planCancellation(Order order, Arrival arrival) {
    Optional<Refusal> refusal =
        order.isCapturing() && arrival.door() != Door.OPERATOR
            ? Optional.of(
                new Refusal(
                    OrderProblem.ORDER_STATE_CONFLICT,
                    "The order's payment is being captured. Refund it when the order is paid."))
            : order.refusalToCancel();
    if (refusal.isPresent()) {
      return Plan.rejected(refusal.get(), ChangeResult.Refused::new);
    }
    if (!order.isWaiting()) {
      return Plan.repeated(() -> new ChangeResult.Changed(OrderView.of(order, List.of()), true));
    }
    return Plan.of(
        MoneyAtRisk.onOrders(
            List.of(order.effectOf(-order.paidMinor(), 0)),
            order.totalMinor(),
            order.totalMinor(),
            order.currency()),
        () -> cancel(order, arrival));
  }

  private ChangeResult cancel(Order order, Arrival arrival) {
    Instant now = StoredInstant.now();
    unapplyPayments(order, "order-cancelled", arrival, now);
    order.cancel();
    history.cancelled(order.id(), arrival, now);
    releaseAndPublish(order, "order.cancelled", now);
    return new ChangeResult.Changed(OrderView.of(order, List.of()), false);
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
    locks.lockReceiptsOf(order);
    List<Payment> applied = payments.of(order);
    applied.forEach(payment -> payment.unapply(reason));
    order.add(-paidMinor, 0);
    applied.forEach(payment -> bookkeeper.book(payment.id(), arrival));
    history.noted(
        order.id(),
        new HistoryNote(
            "payments-released", null, null, paidMinor, order.currency(), reason, arrival),
        now);
    outcomes.fire(PaymentOutcome.UNAPPLIED);
  }
}
