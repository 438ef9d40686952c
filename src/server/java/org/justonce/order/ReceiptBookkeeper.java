package org.justonce.order;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.justonce.accounting.journal.Journal;
import org.justonce.container.NodeSingleton;
import org.justonce.metrics.Outcome;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentOutcome;
import org.justonce.payment.hold.AuthorizationStore;
import org.justonce.payment.hold.PaymentAuthorization;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.receipt.ReversalAssignment;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.sql.StoredInstant;

/**
 * Books a receipt (a payment with its refunds and disputes) that a command has changed. That stores
 * how much each refund or dispute takes from each order (its "share"), updates those orders'
 * balances, tells their shops, and hands the receipt to the journal. Every change to a receipt ends
 * here. Transaction: the caller's.
 */
@NodeSingleton
public record ReceiptBookkeeper(
    OrderStore orders,
    ReceiptStore receipts,
    PaymentReversalStore reversals,
    OrderHistory history,
    AuthorizationStore holdStore,
    AuthorizationLifecycle holds,
    Event<Outcome> outcomes) {

  /** A provider's report that has just added or changed the reversal with this id. */
  public record Report(String reversalId, PaymentReversalFact fact, Arrival arrival) {}

  @Inject
  public ReceiptBookkeeper {}

  /** Books a receipt whose payments have changed, and reassigns reversals that lost their part. */
  public void book(LockedReceipt receipt, Arrival arrival) {
    Receipt before = receipt.lastBooked();
    book(receipt, ReversalAssignment.assignAfterChange(before, receipt.current()), arrival);
  }

  /** Books a receipt whose refunds and disputes get the shares in {@code assigned}. */
  public void book(LockedReceipt receipt, Receipt assigned, Arrival arrival) {
    updateOrders(receipt, assigned, Optional.empty());
    orders.journal().recordReceipt(receipt, arrival);
  }

  /** Books in the same way, and tells the orders of the provider's report behind it. */
  public void book(LockedReceipt receipt, Receipt assigned, Report report) {
    updateOrders(receipt, assigned, Optional.of(report));
    orders.journal().recordReceipt(receipt, report.arrival());
  }

  /** Stores the shares, and updates each order that has or had a share in a changed reversal. */
  private void updateOrders(LockedReceipt receipt, Receipt assigned, Optional<Report> report) {
    ReversalEvents events = new ReversalEvents(this, receipt.lastBooked(), assigned, report);
    List<Reversal> changed = receipt.saveShares(assigned);
    Set<String> orderIds = new TreeSet<>();
    for (Reversal reversal : changed) {
      orderIds.addAll(reversal.bookedOnOrders().keySet());
      orderIds.addAll(assigned.sharesByOrder(reversal).keySet());
    }
    for (String orderId : orderIds) {
      Order order = orders.lock(orderId).orElseThrow();
      OrderBalance balanceBefore = order.amounts();
      updateBalance(order, assigned);
      changed.forEach(reversal -> events.tellShop(order, balanceBefore, reversal));
      settleIfNothingDue(order);
    }
    events.finish();
    receipt.updateStatuses().forEach(reopened -> outcomes.fire(PaymentOutcome.UNAPPLIED));
  }

  /**
   * Books the receipt without the "refund" by which a provider releases a hold's uncaptured rest.
   */
  void removeReleaseRefundAndBook(LockedReceipt receipt, PaymentAuthorization hold) {
    for (Reversal reversal : receipt.current().reversals()) {
      if (holdStore.tryMatchRelease(hold, reversals.get(reversal.id()).toFact())) {
        remove(receipt, reversal, Arrival.byNobody());
      }
    }
    book(receipt, Arrival.byNobody());
  }

  /** Takes a refund or dispute from its orders, deletes it, and reverses it in the journal. */
  public void remove(LockedReceipt receipt, Reversal reversal, Arrival arrival) {
    takeFromOrders(receipt, reversal);
    receipt.reversals().delete(reversal);
    orders.journal().recordDeletedReversal(reversal.id(), arrival);
  }

  /** Takes a refund from its receipt and orders. It then counts as one of an unknown payment. */
  public void unlink(LockedReceipt receipt, Reversal refund, Arrival arrival) {
    takeFromOrders(receipt, refund);
    receipt.reversals().unlink(refund);
    orders.journal().recordUnlinkedReversal(refund.id(), arrival);
    orders.journal().recordReceipt(receipt, arrival);
  }

  private void takeFromOrders(LockedReceipt receipt, Reversal reversal) {
    updateOrders(receipt, receipt.current().with(reversal.withShares(Map.of())), Optional.empty());
    orders.flush();
  }

  /** Gives a shop's or an operator's payment the value date of the report that confirms it. */
  public void copyValueDate(
      LockedReceipt receipt, Payment report, Payment confirmed, Arrival arrival) {
    Journal journal = orders.journal();
    Arrival dated = arrival.withValueDate(journal.valueDateOf(report.id()));
    if (confirmed.hasGeneratedRef()) {
      journal.correctValueDateOfShare(confirmed.id(), receipt.rows().getFirst().id(), dated);
    } else {
      correctValueDate(receipt, confirmed.id(), dated);
    }
  }

  /**
   * Gives a record the value date of the report that confirms it. If it was split and recorded
   * again, the entries that have dismissed its shares move with it.
   */
  void correctValueDate(LockedReceipt receipt, String recordId, Arrival report) {
    Stream<String> dismissedShareIds =
        receipt.rows().stream()
            .filter(row -> row.hasGeneratedRef() && row.isDismissedAsUnconfirmed())
            .map(Payment::id);
    Stream.concat(Stream.of(recordId), dismissedShareIds)
        .distinct()
        .forEach(id -> orders.journal().correctValueDate(id, report));
  }

  /** Recomputes what is refunded, disputed and lost. The given receipts are not loaded again. */
  public void updateBalance(Order order, Receipt... loaded) {
    order.setReversals(receipts.ofOrder(order.id(), loaded));
  }

  /** Call it before deciding on a debt, because earlier releases stored too little as lost. */
  public void updateBalanceIfReversed(Order order, Receipt... loaded) {
    OrderBalance amounts = order.amounts();
    boolean hasRefundDueAgain = order.isWaiting() && amounts.refundedMinor() > 0;
    if (hasRefundDueAgain || amounts.disputedMinor() > 0 || amounts.lostMinor() > 0) {
      updateBalance(order, loaded);
    }
  }

  /** Marks an open order as paid if a correction or a won dispute has left nothing due. */
  void settleIfNothingDue(Order order) {
    if (order.settleIfNothingDue()) {
      orders.appendEvent(order, OrderEvent.of(order, "order.paid", StoredInstant.now()));
      holds.releaseUnneeded(order);
    }
  }
}
