package org.justonce.order;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Door;
import org.justonce.order.value.HistoryNote;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ProviderTenants;
import org.justonce.order.value.Refusal;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.SqlChange;
import org.justonce.platform.StoredInstant;

/**
 * Applies a reported payment to its order, or records it as unapplied (left for an operator). An
 * accepted difference lets a payment settle an order although another amount is due. All methods
 * join the caller's transaction, which has locked the order.
 */
@NodeSingleton
class OrderSettlement {

  private final OrderStore orders;
  private final PaymentStore payments;
  private final PaymentReversalStore reversals;
  private final OrderHistory history;
  private final AuthorizationLifecycle authorizations;
  private final ProviderTenants providerTenants;

  @Inject
  OrderSettlement(
      OrderStore orders,
      PaymentStore payments,
      PaymentReversalStore reversals,
      OrderHistory history,
      AuthorizationLifecycle authorizations,
      ProviderTenants providerTenants) {
    this.authorizations = authorizations;
    this.orders = orders;
    this.payments = payments;
    this.reversals = reversals;
    this.history = history;
    this.providerTenants = providerTenants;
  }

  /** Applies or rejects a payment. A duplicate is looked up only if no payment row was inserted. */
  PaymentResult settle(
      Order order, PaymentFact fact, Arrival arrival, boolean acceptsDifference, Instant now) {
    boolean isPartialCapture =
        isFromProvider(arrival.door()) && authorizations.recordCapture(order, fact);
    boolean isDifferenceAccepted = (isPartialCapture || acceptsDifference) && order.canAccept(fact);
    Optional<Refusal> rejection =
        providerTenants
            .rejectionFor(fact.provider(), order.tenant())
            .or(() -> authorizations.rejectIfUncaptured(order, fact, arrival.door()))
            .or(() -> isDifferenceAccepted ? Optional.empty() : order.refusalToPay(fact));
    Optional<PaymentStore.Recorded> recorded =
        rejection.isEmpty() ? payments.recordNew(fact, arrival.door(), now) : Optional.empty();
    if (recorded.isPresent()) {
      return apply(order, fact, recorded.get(), isDifferenceAccepted, arrival, now);
    }

    PaymentResult result =
        payments
            .find(fact)
            .map(existing -> resultOfRepeat(order, existing, fact, arrival.door()))
            .or(() -> rejection.map(PaymentResult.Refused::new))
            .orElseGet(OrderSettlement::referenceConflict);
    PaymentResult outcome = recordIfUnapplied(result, fact, order, arrival, now);
    history.attempted(order.id(), fact, arrival, outcome, now);
    return outcome;
  }

  PaymentResult rejectUnknownOrder(PaymentFact fact, Arrival arrival, Instant now) {
    return recordIfUnapplied(
        new PaymentResult.Refused(Refusal.orderNotFound(fact.orderId())), fact, null, arrival, now);
  }

  /** Records a provider event with unreadable data as an unapplied payment. */
  void recordUnreadable(
      String provider, String claimedOrderId, Optional<Order> claimedOrder, Arrival arrival) {
    Instant now = StoredInstant.now();
    boolean isOtherTenantsAccount =
        claimedOrder.filter(order -> isOtherTenantsAccount(provider, order)).isPresent();
    payments.recordUnreadable(
        provider, isOtherTenantsAccount ? null : claimedOrderId, arrival, now);
    claimedOrder.ifPresent(
        order ->
            history.attemptedUnreadably(
                order.id(), provider, arrival, PaymentStore.UNREADABLE_DATA, now));
  }

  /**
   * A payment into another tenant's provider account is not linked to the order, because the
   * order's operators could then refund it.
   */
  private boolean isOtherTenantsAccount(String provider, Order order) {
    return providerTenants.rejectionFor(provider, order.tenant()).isPresent();
  }

  private PaymentResult apply(
      Order order,
      PaymentFact fact,
      PaymentStore.Recorded recorded,
      boolean isDifferenceAccepted,
      Arrival arrival,
      Instant now) {
    Payment payment = recorded.payment();

    if (recorded.hasMoneyBack()) {
      reversals.updateBalanceWith(order, payment);
    }
    List<SqlChange> changes =
        new ArrayList<>(applyToOrder(order, fact, isDifferenceAccepted, arrival, now));
    if (recorded.hasMoneyBack()) {
      reversals.attachToOrder(order, payment, now);
    }
    changes.add(history.applying(order.id(), fact, arrival, now));
    authorizations.releaseUnneeded(order);
    orders.flush();
    orders.write(changes);
    return new PaymentResult.Applied(
        arrival.door().showsOrder() ? Optional.of(view(order, payment)) : Optional.empty());
  }

  /**
   * Applies a payment that the order allows, or whose difference is accepted.
   *
   * @return the inserts of the {@code order.paid} event, for the caller to run; none if still
   *     unpaid
   */
  List<SqlChange> applyToOrder(
      Order order, PaymentFact fact, boolean isDifferenceAccepted, Arrival arrival, Instant now) {
    if (isDifferenceAccepted) {
      long difference = fact.amountMinor() - order.dueMinor();
      history.noted(
          order.id(),
          new HistoryNote(
              "difference-accepted",
              fact.provider(),
              fact.providerRef(),
              difference,
              order.currency(),
              null,
              arrival),
          now);
      order.acceptAsPaid(fact);
    } else {
      order.markPaid(fact);
    }
    return order.isWaiting()
        ? List.of()
        : orders.eventInserts(order, OrderEvent.of(order, "order.paid", now));
  }

  /**
   * Records a provider's payment that no order has accepted. If its reference is already stored
   * with another order or amount, it is recorded as a further row ("share") under that reference,
   * and an operator decides whether it is a separate payment.
   */
  private PaymentResult recordIfUnapplied(
      PaymentResult result, PaymentFact fact, Order order, Arrival arrival, Instant now) {
    boolean isUnapplied =
        result.map(applied -> false, paid -> paid.difference().isPresent(), rejected -> true);
    if (!isUnapplied || !isFromProvider(arrival.door())) {
      return result;
    }
    Order linkedOrder =
        order == null || isOtherTenantsAccount(fact.provider(), order) ? null : order;
    PaymentFact factToStore = order != null && linkedOrder == null ? fact.withoutOrder() : fact;
    if (result instanceof PaymentResult.Refused rejected
        && payments.recordUnapplied(factToStore, arrival, now, rejected.refusal().problem())) {
      reversals.detachFromOrder(linkedOrder, payments.find(fact).orElseThrow(), now);
      return result;
    }
    payments.shared().recordShare(fact, factToStore, arrival, now);
    return result instanceof PaymentResult.Refused ? referenceConflict() : result;
  }

  private static boolean isFromProvider(Door channel) {
    return channel.keepsRefused();
  }

  private OrderView view(Order order, Payment payment) {
    return OrderView.paidBy(
        payment,
        order,
        order.balance().allowsPartialPayments() ? payments.of(order) : List.of(payment));
  }

  private PaymentResult resultOfRepeat(
      Order order, Payment existing, PaymentFact fact, Door channel) {
    if (!existing.isAppliedTo(order)) {
      return referenceConflict();
    }
    OrderView paid = view(order, existing);
    if (existing.hasAmountOf(fact)) {
      return new PaymentResult.AlreadyPaid(paid, Optional.empty());
    }
    return isFromProvider(channel)
        ? new PaymentResult.AlreadyPaid(paid, Optional.of(order.amountMismatch()))
        : new PaymentResult.Refused(order.amountMismatch());
  }

  private static PaymentResult referenceConflict() {
    return new PaymentResult.Refused(
        new Refusal(
            OrderProblem.PAYMENT_REFERENCE_USED,
            "This reference is already recorded for another order, as an unapplied payment, or for this order by another provider."));
  }
}
