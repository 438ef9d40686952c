package org.justonce.order;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.value.AmountRule;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.Door;
import org.justonce.order.value.HistoryNote;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ProviderTenants;
import org.justonce.order.value.Refusal;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.SqlChange;
import org.justonce.platform.StoredInstant;

/**
 * Applies money to orders, and takes it from them. Transaction: the caller's, which has locked
 * order and receipt, and afterwards hands the receipt to the {@link ReceiptBookkeeper}.
 */
@NodeSingleton
public class Allocations {
  private final OrderStore orders;
  private final PaymentStore payments;
  private final ReceiptBookkeeper bookkeeper;
  private final OrderHistory history;
  private final AuthorizationLifecycle authorizations;
  private final ProviderTenants providerTenants;

  @Inject
  Allocations(
      OrderStore orders,
      PaymentStore payments,
      ReceiptBookkeeper bookkeeper,
      OrderHistory history,
      AuthorizationLifecycle authorizations,
      ProviderTenants providerTenants) {
    this.orders = orders;
    this.payments = payments;
    this.bookkeeper = bookkeeper;
    this.history = history;
    this.authorizations = authorizations;
    this.providerTenants = providerTenants;
  }

  /** Why this money cannot be applied to the order; empty if it fits. */
  public Optional<Refusal> check(Order order, PaymentFact fact, AmountRule rule) {
    refreshBalance(order);
    return providerTenants
        .rejectionFor(fact.provider(), order.tenant())
        .or(() -> order.refusalToAllocate(fact, rule));
  }

  /** Recomputes a disputed order's balance, since a node of 1.1.0 does not record what is lost. */
  public void refreshBalance(Order order) {
    if (order.amounts().disputedMinor() > 0 || order.amounts().lostMinor() > 0) {
      bookkeeper.updateBalance(order);
    }
  }

  /** Applies an unapplied payment that has passed {@link #check}. */
  public void allocate(
      Receipt receipt,
      Payment payment,
      Order order,
      AmountRule rule,
      Decision decision,
      Arrival arrival) {
    Instant now = StoredInstant.now();
    PaymentFact fact = payment.factFor(order);
    if (payments.hasReference(order.id(), payment.providerRef())) {
      // Two providers can use the same reference, but an order has each reference once.
      payment.settleAs(payments.shared().addRenamedCopy(payment, fact, now), decision, now);
    } else {
      payment.applyTo(order, decision, now);
    }
    orders.write(
        credit(
            order, fact, rule, !receipt.reversals().isEmpty(), Arrival.byOperator(decision), now));
    history.attempted(order.id(), fact, arrival, AttemptOutcome.APPLIED, null, now);
    if (arrival.door() == Door.OPERATOR) {
      history.resolved(order, payment, decision, now);
    }
    authorizations.releaseUnneeded(order);
  }

  /**
   * Adds a payment, whose row names the order already, to the order's balance.
   *
   * @return the inserts of the event {@code order.paid} if it is due, for the caller to run
   */
  List<SqlChange> credit(
      Order order,
      PaymentFact fact,
      AmountRule rule,
      boolean hasReversals,
      Arrival arrival,
      Instant now) {
    long differenceMinor = order.amounts().excessOf(fact.amountMinor());
    if (rule == AmountRule.ACCEPT_DIFFERENCE && differenceMinor != 0) {
      history.noted(
          order.id(),
          new HistoryNote(
              "difference-accepted",
              fact.provider(),
              fact.providerRef(),
              differenceMinor,
              order.currency(),
              null,
              arrival),
          now);
    }
    boolean isSettled = order.markPaid(fact, rule);
    if (isSettled && hasReversals) {
      bookkeeper.updateBalance(order);
    }
    return isSettled
        ? orders.eventInserts(order, OrderEvent.of(order, "order.paid", now))
        : List.of();
  }

  /**
   * Describes a planned call of {@link #unapply}. The order of an unapplied payment does not
   * change, but the decision counts towards its limit.
   */
  public List<OrderEffect> effectsOfUnapplying(Payment payment) {
    return orders.lock(TenantScope.ALL, payment.relatedOrderId()).stream()
        .map(
            order ->
                payment.orderId() == null
                    ? order.effectOf(0, 0)
                    : order.effectOf(-payment.amountMinor(), -order.amounts().writtenOffMinor()))
        .toList();
  }

  /** Takes a payment from its order, if it has one, on an operator's decision. */
  public void unapply(Payment payment, Decision decision) {
    orders
        .lock(TenantScope.ALL, payment.orderId())
        .ifPresent(
            order ->
                reverse(payment, order, Payment.ALLOCATION_REVERSED, Arrival.byOperator(decision)));
  }

  /** Takes a payment from its order, and with it the order's write-off, which relied on it. */
  public void reverse(Payment payment, Order order, String reason, Arrival arrival) {
    payment.unapply(reason);
    order.add(-payment.amountMinor(), -order.amounts().writtenOffMinor());
    history.noted(order, Payment.ALLOCATION_REVERSED, payment, payment.amountMinor(), arrival);
    payments.journal().recordWriteOff(order.id(), arrival);
  }

  /** Writes off what a partial capture leaves owed of an order that a claim had paid in full. */
  void writeOffUncaptured(Order order, long capturedMinor) {
    writeOff(
        order,
        Math.min(
            order.owedMinor(),
            order.totalMinor() - capturedMinor - order.amounts().writtenOffMinor()),
        Arrival.byNobody());
  }

  /** Gives up an amount that the order is due or owed. */
  public void writeOff(Order order, long amountMinor, Arrival arrival) {
    if (amountMinor > 0) {
      order.add(0, amountMinor);
      history.noted(
          order.id(),
          new HistoryNote("written-off", null, null, amountMinor, order.currency(), null, arrival),
          StoredInstant.now());
      bookkeeper.settleIfNothingDue(order);
      payments.journal().recordWriteOff(order.id(), arrival);
    }
  }
}
