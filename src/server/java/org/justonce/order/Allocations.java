package org.justonce.order;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.business.Refusal;
import org.justonce.container.NodeSingleton;
import org.justonce.order.plan.OrderEffect;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.hold.PaymentAuthorization;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReversalAssignment;
import org.justonce.platform.SqlChange;
import org.justonce.sql.StoredInstant;

/**
 * Applies money to orders, and takes it from them. Transaction: the caller's, which has locked
 * order and receipt, and afterwards hands the receipt to the {@link ReceiptBookkeeper}.
 */
@NodeSingleton
public record Allocations(
    OrderStore orders,
    ReceiptBookkeeper bookkeeper,
    OrderHistory history,
    AuthorizationLifecycle authorizations,
    ProviderTenants providerTenants) {

  @Inject
  public Allocations {}

  /** Why this money cannot be applied to the order; empty if it fits. */
  public Optional<Refusal> check(Order order, PaymentFact fact, AmountRule rule) {
    bookkeeper.updateBalanceIfReversed(order);
    return providerTenants
        .rejectionFor(fact.provider(), order.tenant())
        .or(() -> order.refusalToAllocate(fact, rule));
  }

  /**
   * Applies an unapplied payment, whose amount less {@code returnedMinor} has passed {@link
   * #check}.
   *
   * @param returnedMinor what is refunded or disputed of a payment that an operator applies; it
   *     stays due, or is written off. It is 0 for a report that the payment has paid the order,
   *     because a refund that has overtaken such a report was made afterwards.
   */
  public void allocate(
      LockedReceipt receipt,
      Payment payment,
      long returnedMinor,
      Order order,
      AmountRule rule,
      Decision decision,
      Arrival arrival) {
    Instant now = StoredInstant.now();
    PaymentFact fact = payment.factFor(order.id());
    receipt.apply(payment, order.id(), returnedMinor != 0, decision, now);
    order.addReturned(returnedMinor);
    orders.write(
        credit(
            order,
            fact.withAmount(fact.amountMinor() - returnedMinor),
            rule,
            arrival.door() == Door.OPERATOR ? Arrival.byOperator(decision) : arrival,
            now,
            ReversalAssignment.assignAfterChange(receipt.lastBooked(), receipt.current())));
    history.attempted(order.id(), fact, arrival, AttemptOutcome.APPLIED, null, now);
    if (arrival.door() == Door.OPERATOR) {
      history.resolved(order, payment, decision, now);
    }
    if (order.isManualCapture()) {
      // A provider may report a hold's uncaptured rest as a refund. This deletes such a refund.
      authorizations.releaseUnneeded(order);
      receipt.reversals().reload();
    }
  }

  /**
   * Adds a payment, whose row names the order already, to the order's balance.
   *
   * @param receipt the payment's receipt; may be null if it has no refund or dispute
   * @return the inserts of the event {@code order.paid} if it is due, for the caller to run
   */
  List<SqlChange> credit(
      Order order,
      PaymentFact fact,
      AmountRule rule,
      Arrival arrival,
      Instant now,
      Receipt receipt) {
    long differenceMinor = order.amounts().excessOf(fact.amountMinor());
    if (rule == AmountRule.ACCEPT_DIFFERENCE && differenceMinor != 0) {
      HistoryNote note = HistoryNote.of("difference-accepted", fact, differenceMinor, arrival);
      history.noted(order.id(), note, now);
    }
    boolean isSettled = order.markPaid(fact, rule);
    if (isSettled && receipt != null && !receipt.reversals().isEmpty()) {
      // The event shows the refunded and disputed amounts.
      bookkeeper.updateBalance(order, receipt);
    }
    return isSettled
        ? orders.eventInserts(order, OrderEvent.of(order, "order.paid", now))
        : List.of();
  }

  /**
   * Describes a planned call of {@link #unapply}. The order of an unapplied payment does not
   * change, but the decision counts towards its approval threshold.
   */
  public List<OrderEffect> effectsOfUnapplying(Payment payment) {
    return orders.lock(payment.relatedOrderId()).stream()
        .map(
            order ->
                payment.orderId() == null
                    ? order.effectOf(0, 0)
                    : order.effectOf(
                        -payment.amountMinor(),
                        order.isUncollectable()
                            ? payment.amountMinor()
                            : -order.amounts().writtenOffMinor()))
        .toList();
  }

  /** Takes a payment from its order, if it has one, on an operator's decision. */
  public void unapply(LockedReceipt receipt, Payment payment, Decision decision) {
    Arrival arrival = Arrival.byOperator(decision);
    Optional<Order> paid = orders.lock(payment.orderId());
    paid.ifPresent(
        order -> takeFromOrder(receipt, payment, order, Payment.ALLOCATION_REVERSED, arrival));
  }

  /** Takes a payment from its order. The order's write-off relied on it, and is undone too. */
  public void takeFromOrder(
      LockedReceipt receipt, Payment payment, Order order, String reason, Arrival arrival) {
    receipt.unapply(payment, reason);
    order.add(-payment.amountMinor(), -order.amounts().writtenOffMinor());
    history.noted(order, Payment.ALLOCATION_REVERSED, payment, payment.amountMinor(), arrival);
    orders.journal().recordWriteOff(order.id(), arrival);
  }

  /** Runs {@link LockedReceipt#merge}, and gives the kept payment's order the corrected amount. */
  public void merge(
      LockedReceipt receipt,
      Payment kept,
      Payment duplicate,
      long keptMinor,
      Decision decision,
      Arrival arrival) {
    long changeMinor = keptMinor - kept.amountMinor();
    receipt.merge(kept, duplicate, keptMinor, decision);
    Stream.of(kept.relatedOrderId(), duplicate.relatedOrderId())
        .distinct()
        .flatMap(id -> orders.lock(id).stream())
        .forEach(order -> history.noted(order, "payments-merged", duplicate, keptMinor, arrival));
    Order order = orders.lock(kept.orderId()).orElse(null);
    if (order != null) {
      order.add(changeMinor, 0);
      if (changeMinor != 0) {
        history.noted(order, "payment-corrected", kept, changeMinor, arrival);
      }
      bookkeeper.updateBalanceIfReversed(order, receipt.current());
      bookkeeper.settleIfNothingDue(order);
    }
  }

  /**
   * Books a partial capture for an order that its shop had reported as paid in full, and writes off
   * the rest.
   */
  void writeOffUncaptured(
      LockedReceipt receipt, Order order, PaymentAuthorization hold, long capturedMinor) {
    bookkeeper.removeReleaseRefundAndBook(receipt, hold);
    long uncapturedMinor = order.totalMinor() - capturedMinor - order.amounts().writtenOffMinor();
    writeOff(order, Math.min(order.owedMinor(), uncapturedMinor), Arrival.byNobody());
  }

  /** Cancels an open order and writes off what is due. Its units count as sold. */
  public void endAsUncollectable(Order order, Arrival arrival) {
    Instant now = StoredInstant.now();
    long dueMinor = order.dueMinor();
    order.cancel();
    writeOff(order, dueMinor, arrival);
    history.cancelled(order.id(), arrival, now);
    orders.appendEvent(order, OrderEvent.of(order, "order.cancelled", now));
  }

  /** Gives up an amount that is still outstanding on the order. */
  public void writeOff(Order order, long amountMinor, Arrival arrival) {
    if (amountMinor > 0) {
      order.add(0, amountMinor);
      history.noted(order.id(), HistoryNote.of("written-off", order, amountMinor, null, arrival));
      bookkeeper.settleIfNothingDue(order);
      orders.journal().recordWriteOff(order.id(), arrival);
    }
  }
}
