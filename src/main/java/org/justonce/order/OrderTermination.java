package org.justonce.order;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Door;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.Refusal;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.StoredInstant;

/** Cancels or expires an unpaid order, in the caller's transaction, which has locked the order. */
@NodeSingleton
class OrderTermination {

  private final OrderStore orders;
  private final Reservations reservations;
  private final PaymentReversalStore reversals;
  private final AuthorizationLifecycle authorizations;
  private final OrderHistory history;

  @Inject
  OrderTermination(
      OrderStore orders,
      Reservations reservations,
      PaymentReversalStore reversals,
      AuthorizationLifecycle authorizations,
      OrderHistory history) {
    this.orders = orders;
    this.reservations = reservations;
    this.reversals = reversals;
    this.authorizations = authorizations;
    this.history = history;
  }

  /** Only an operator may cancel during a capture, because the money may already be taken. */
  ChangeResult cancel(Order order, Arrival arrival) {
    Optional<Refusal> refusal = order.refusalToCancel();
    if (refusal.isPresent()) {
      return new ChangeResult.Refused(refusal.get());
    }
    if (order.isCapturing() && arrival.door() != Door.OPERATOR) {
      return new ChangeResult.Refused(
          new Refusal(
              OrderProblem.ORDER_STATE_CONFLICT,
              "The order's payment is being captured. Refund it when the order is paid."));
    }
    Instant now = StoredInstant.now();
    reversals.unapplyPayments(order, "order-cancelled", arrival, now);
    boolean wasOpen = order.cancel();
    if (wasOpen) {
      history.cancelled(order.id(), arrival, now);
      releaseAndPublish(order, "order.cancelled", now);
    }
    return new ChangeResult.Changed(OrderView.of(order, List.of()), !wasOpen);
  }

  void expire(Order order) {
    Instant now = StoredInstant.now();
    reversals.unapplyPayments(order, "order-expired", Arrival.byNobody(), now);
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
}
