package org.justonce.order;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.justonce.application.TenantScope;
import org.justonce.order.authorization.AuthorizationStore;
import org.justonce.order.authorization.PaymentAuthorization;
import org.justonce.order.receipt.OrderBalance;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.ReceiptPart;
import org.justonce.order.receipt.Reversal;
import org.justonce.order.receipt.ReversalAssignment;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.PaymentOutcome;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.Outcome;
import org.justonce.platform.StoredInstant;

/**
 * Writes what follows from a receipt's balance: the shares of its refunds and disputes, its orders'
 * balances and events, whether its unallocated money still waits, and the journal's entries. Every
 * change to a receipt ends here. Transaction: the caller's, which has locked the receipt.
 */
@NodeSingleton
public class ReceiptBookkeeper {

  /** A provider's report that has just added or changed the reversal with this id. */
  public record Report(String reversalId, PaymentReversalFact fact, Arrival arrival) {}

  private final OrderStore orders;
  private final PaymentStore payments;
  private final PaymentReversalStore reversals;
  private final ReversalEvents events;
  private final AuthorizationStore holds;
  private final AuthorizationLifecycle authorizations;
  private final Event<Outcome> outcomes;

  @Inject
  ReceiptBookkeeper(
      OrderStore orders,
      PaymentStore payments,
      PaymentReversalStore reversals,
      OrderHistory history,
      AuthorizationStore holds,
      AuthorizationLifecycle authorizations,
      Event<Outcome> outcomes) {
    this.orders = orders;
    this.payments = payments;
    this.reversals = reversals;
    this.events = new ReversalEvents(orders, reversals, history);
    this.holds = holds;
    this.authorizations = authorizations;
    this.outcomes = outcomes;
  }

  /** Books the receipt of a payment that is new, or that has found or left an order. */
  public void book(String paymentId, Arrival arrival) {
    book(ReversalAssignment.assign(payments.receipts().of(paymentId), any -> false), arrival);
  }

  /** Books a receipt whose reversals have the given shares. */
  public void book(Receipt receipt, Arrival arrival) {
    save(receipt, Optional.empty());
    payments.journal().recordReceipt(receipt.id(), arrival);
  }

  /** Books a receipt, and tells its orders of the report that has changed it. */
  public void book(Receipt receipt, Report report) {
    save(receipt, Optional.of(report));
    payments.journal().recordReceipt(receipt.id(), report.arrival());
  }

  private void save(Receipt receipt, Optional<Report> report) {
    List<Reversal> changed =
        receipt.reversals().stream()
            .filter(
                reversal ->
                    !reversal.isSaved()
                        || !receipt.sharesByOrder(reversal).equals(reversal.bookedOnOrders()))
            .toList();
    Set<String> orderIds = new TreeSet<>();
    for (Reversal reversal : changed) {
      payments.receipts().save(receipt, reversal);
      orderIds.addAll(reversal.bookedOnOrders().keySet());
      orderIds.addAll(receipt.sharesByOrder(reversal).keySet());
    }
    Set<String> reassignedIds = new HashSet<>();
    for (String orderId : orderIds) {
      Order order = orders.lock(TenantScope.ALL, orderId).orElseThrow();
      OrderBalance before = order.amounts();
      updateBalance(order, receipt);
      for (Reversal reversal : changed) {
        if (receipt.sharesByOrder(reversal).containsKey(orderId)) {
          events.endDeferredRetraction(order, receipt, reversal, !before.equals(order.amounts()));
        }
        Optional<Report> news = report.filter(any -> any.reversalId().equals(reversal.id()));
        if (events.tryRetract(
            order, receipt, reversal, news.isPresent() || reversal.hasNewState())) {
          reassignedIds.add(reversal.id());
        }
        events.announce(order, receipt, reversal, news);
      }
      settleIfNothingDue(order);
    }
    reassignedIds.forEach(id -> reversals.get(id).rememberState());
    receipt.parts().stream()
        .filter(part -> part.orderId() == null)
        .forEach(part -> updateStatus(receipt, part));
    orders.flush();
  }

  /**
   * Books a receipt whose parts have changed. Reversals of parts that are gone are assigned anew.
   */
  public void rebook(Receipt before, Arrival arrival) {
    Receipt after = payments.receipts().of(before.id());
    Predicate<Reversal> hasLostShares =
        reversal ->
            before
                .reversal(reversal.id())
                .filter(old -> old.unassignedMinor() < reversal.unassignedMinor())
                .isPresent();
    book(
        ReversalAssignment.assign(
            after, after.parts().size() == 1 ? Reversal::takesMoney : hasLostShares),
        arrival);
  }

  /** Removes a refund from the books, if it was only the release of the hold's rest. */
  void removeRelease(PaymentAuthorization hold) {
    Receipt receipt = payments.receipts().of(payments.find(hold.asPayment()).orElseThrow().id());
    for (Reversal reversal : receipt.reversals()) {
      if (holds.tryMatchRelease(hold, reversals.get(reversal.id()).toFact())) {
        save(receipt.with(reversal.withShares(Map.of())), Optional.empty());
        authorizations.deleteReleaseRefund(hold);
        payments.journal().recordReceipt(receipt.id(), Arrival.byNobody());
      }
    }
  }

  /** Removes a refund or dispute from a payment's receipt, because it is booked elsewhere too. */
  public void removeCopy(String paymentId, Reversal copy, Arrival arrival) {
    save(payments.receipts().of(paymentId).with(copy.withShares(Map.of())), Optional.empty());
    payments.receipts().delete(copy);
    payments.journal().recordDeletedReversal(copy.id(), arrival);
  }

  /** Recomputes the order's refunded, disputed and lost amounts. */
  public void updateBalance(Order order, Receipt... loaded) {
    order.setAmounts(
        order.amounts().withReversals(payments.receipts().ofOrder(order.id(), loaded)));
  }

  /** Marks an open order as paid if a correction or a won dispute has left nothing due. */
  public void settleIfNothingDue(Order order) {
    if (order.settleIfNothingDue()) {
      orders.appendEvent(order, OrderEvent.of(order, "order.paid", StoredInstant.now()));
      authorizations.releaseUnneeded(order);
    }
  }

  /** Unallocated money waits only while some is left. An operator's note of a refund stays. */
  private void updateStatus(Receipt receipt, ReceiptPart part) {
    Payment payment = payments.lock(part.id()).orElseThrow();
    if (receipt.isReturned(part) && payment.status() == Payment.Status.UNAPPLIED) {
      payment.end(
          ResolutionAction.REFUND,
          Decision.byProvider(payment.provider(), "The provider has told of it."),
          StoredInstant.now());
    } else if (!receipt.isReturned(part)
        && part.use() == ReceiptPart.Use.UNALLOCATED
        && payment.status() == Payment.Status.REFUNDED) {
      payment.reopen();
      outcomes.fire(PaymentOutcome.UNAPPLIED);
    }
  }
}
