package org.justonce.order;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Door;
import org.justonce.order.value.MoneyNote;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ProviderTenants;
import org.justonce.order.value.Refusal;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.SqlChange;
import org.justonce.platform.StoredInstant;

/**
 * What a payment fact does to its order. All methods join the caller's transaction, which has
 * locked the order.
 */
@NodeSingleton
class OrderSettlement {

  private final OrderStore orders;
  private final PaymentLedger payments;
  private final PaymentReversalLedger reversals;
  private final OrderHistory history;
  private final AuthorizationLedger authorizations;
  private final ProviderTenants accounts;

  @Inject
  OrderSettlement(
      OrderStore orders,
      PaymentLedger payments,
      PaymentReversalLedger reversals,
      OrderHistory history,
      AuthorizationLedger authorizations,
      ProviderTenants accounts) {
    this.authorizations = authorizations;
    this.orders = orders;
    this.payments = payments;
    this.reversals = reversals;
    this.history = history;
    this.accounts = accounts;
  }

  /** The insert of the payment decides whether the fact is new; only otherwise is it looked for. */
  PaymentResult settle(
      Order order, PaymentFact fact, Arrival arrival, boolean acceptsDifference, Instant now) {
    boolean isCapture = arrival.door().keepsRefused() && authorizations.takeReport(order, fact);
    boolean isAccepted = (isCapture || acceptsDifference) && order.canAccept(fact);
    Optional<Refusal> refusal =
        accounts
            .refusal(fact.provider(), order.tenant())
            .or(() -> authorizations.refusalToBook(order, fact, arrival.door()))
            .or(() -> isAccepted ? Optional.empty() : order.refusalToPay(fact));
    Optional<PaymentLedger.Recorded> recorded =
        refusal.isEmpty() ? payments.recordNew(fact, arrival.door(), now) : Optional.empty();
    if (recorded.isPresent()) {
      return apply(order, fact, recorded.get(), isAccepted, arrival, now);
    }

    PaymentResult result =
        payments
            .find(fact)
            .map(known -> repeat(order, known, fact, arrival.door()))
            .or(() -> refusal.map(PaymentResult.Refused::new))
            .orElseGet(OrderSettlement::referenceUsed);
    PaymentResult kept = keep(result, fact, order, arrival, now);
    history.attempted(order.id(), fact, arrival, kept, now);
    return kept;
  }

  /** Of a fact whose order does not exist. */
  PaymentResult refuse(PaymentFact fact, Arrival arrival, Instant now) {
    return keep(
        new PaymentResult.Refused(Refusal.orderNotFound(fact.orderId())), fact, null, arrival, now);
  }

  /** Of an event whose data cannot be read. */
  void keepUnreadable(
      String provider, String claimedOrderId, Optional<Order> claimed, Arrival arrival) {
    Instant now = StoredInstant.now();
    boolean isForeign = claimed.filter(order -> isForeign(provider, order)).isPresent();
    payments.recordUnreadable(provider, isForeign ? null : claimedOrderId, arrival, now);
    claimed.ifPresent(
        order ->
            history.attemptedUnreadably(
                order.id(), provider, arrival, PaymentLedger.UNREADABLE_DATA, now));
  }

  /**
   * Money on another tenant's account is kept without the order, whose operators could else refund
   * it.
   */
  private boolean isForeign(String provider, Order order) {
    return accounts.refusal(provider, order.tenant()).isPresent();
  }

  private PaymentResult apply(
      Order order,
      PaymentFact fact,
      PaymentLedger.Recorded recorded,
      boolean isAccepted,
      Arrival arrival,
      Instant now) {
    Payment payment = recorded.payment();

    if (recorded.hasMoneyBack()) {
      reversals.countWith(order, payment);
    }
    List<SqlChange> changes = new ArrayList<>(settling(order, fact, isAccepted, arrival, now));
    if (recorded.hasMoneyBack()) {
      reversals.join(order, payment, now);
    }
    changes.add(history.applying(order.id(), fact, arrival, now));
    authorizations.follow(order);
    orders.flush();
    orders.write(changes);
    return new PaymentResult.Applied(
        arrival.door().showsOrder() ? Optional.of(view(order, payment)) : Optional.empty());
  }

  /**
   * Gives the order a payment that it does not refuse, or whose difference is accepted.
   *
   * @return the statements that tell if it is paid by that, for the caller to run
   */
  List<SqlChange> settling(
      Order order, PaymentFact fact, boolean isAccepted, Arrival arrival, Instant now) {
    if (isAccepted) {
      long difference = fact.amountMinor() - order.dueMinor();
      history.noted(
          order.id(),
          new MoneyNote(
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
    return order.isWaiting() ? List.of() : orders.telling(order, "order.paid", now);
  }

  /**
   * Keeps what a provider has reported and no order has taken. Under a known reference that is a
   * share if it names another order or amount: an operator decides whether it is money of its own.
   */
  private PaymentResult keep(
      PaymentResult result, PaymentFact fact, Order order, Arrival arrival, Instant now) {
    boolean isUntaken =
        result.map(applied -> false, paid -> paid.difference().isPresent(), refused -> true);
    if (!isUntaken || !arrival.door().keepsRefused()) {
      return result;
    }
    Order named = order == null || isForeign(fact.provider(), order) ? null : order;
    PaymentFact kept = order != null && named == null ? fact.withoutOrder() : fact;
    if (result instanceof PaymentResult.Refused refused
        && payments.recordUnapplied(kept, arrival, now, refused.refusal().problem())) {
      reversals.leave(named, payments.find(fact).orElseThrow(), now);
      return result;
    }
    payments.shared().recordShare(fact, kept, arrival, now);
    return result instanceof PaymentResult.Refused ? referenceUsed() : result;
  }

  private OrderView view(Order order, Payment payment) {
    return OrderView.paidBy(
        payment, order, order.balance().takesParts() ? payments.of(order) : List.of(payment));
  }

  private PaymentResult repeat(Order order, Payment known, PaymentFact fact, Door door) {
    if (!known.isAppliedTo(order)) {
      return referenceUsed();
    }
    OrderView paid = view(order, known);
    if (known.hasAmountOf(fact)) {
      return new PaymentResult.AlreadyPaid(paid, Optional.empty());
    }
    return door.keepsRefused()
        ? new PaymentResult.AlreadyPaid(paid, Optional.of(order.amountMismatch()))
        : new PaymentResult.Refused(order.amountMismatch());
  }

  private static PaymentResult referenceUsed() {
    return new PaymentResult.Refused(
        new Refusal(
            OrderProblem.PAYMENT_REFERENCE_USED,
            "This reference is already recorded for another order, as an unapplied payment, or for this order by another provider."));
  }
}
