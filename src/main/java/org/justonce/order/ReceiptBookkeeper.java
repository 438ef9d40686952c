package org.justonce.order;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.justonce.application.TenantScope;
import org.justonce.application.json.Nfc;
import org.justonce.order.authorization.AuthorizationStore;
import org.justonce.order.authorization.PaymentAuthorization;
import org.justonce.order.receipt.OrderBalance;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.ReceiptPart;
import org.justonce.order.receipt.RequestedRefund;
import org.justonce.order.receipt.Reversal;
import org.justonce.order.receipt.ReversalAssignment;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.HistoryNote;
import org.justonce.order.value.OrderStatus;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentOutcome;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.PaymentReversalFact.Change;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.Outcome;
import org.justonce.platform.StoredInstant;

/**
 * Writes what follows from a receipt's balance: the shares of its refunds and disputes, its orders'
 * balances and events, and whether its unallocated money still waits. Every change to a receipt
 * ends here. Transaction: the caller's, which has locked the receipt.
 */
@NodeSingleton
public class ReceiptBookkeeper {

  /** A provider's report that has just added or changed the reversal with this id. */
  public record Report(String reversalId, PaymentReversalFact fact, Arrival arrival) {}

  private final OrderStore orders;
  private final PaymentStore payments;
  private final PaymentReversalStore reversals;
  private final OrderHistory history;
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
    this.history = history;
    this.holds = holds;
    this.authorizations = authorizations;
    this.outcomes = outcomes;
  }

  /** Books the receipt of a payment that is new, or that has found or left an order. */
  public void book(String paymentId) {
    book(
        ReversalAssignment.assign(payments.receipts().of(paymentId), any -> false),
        Optional.empty());
  }

  /** Books a receipt whose reversals have the given shares. */
  public void book(Receipt receipt, Optional<Report> report) {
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
          endDeferredRetraction(order, receipt, reversal, !before.equals(order.amounts()));
        }
        Optional<Report> news = report.filter(any -> any.reversalId().equals(reversal.id()));
        if (tryRetract(order, receipt, reversal, news.isPresent() || reversal.hasNewState())) {
          reassignedIds.add(reversal.id());
        }
        announce(order, receipt, reversal, news);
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
  public void rebook(Receipt before) {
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
        Optional.empty());
  }

  /** Removes a refund from a claimed order, if it was only the release of the hold's rest. */
  void removeRelease(PaymentAuthorization hold) {
    Receipt receipt = payments.receipts().of(payments.find(hold.asPayment()).orElseThrow().id());
    for (Reversal reversal : receipt.reversals()) {
      if (holds.tryMatchRelease(hold, reversals.get(reversal.id()).toFact())) {
        book(receipt.with(reversal.withShares(Map.of())), Optional.empty());
        holds.deleteReleaseRefund(hold);
      }
    }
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

  /**
   * Takes back a share that an order's shop was told of and that no longer holds, as a failed
   * refund or a won dispute. A shop that adds up its events then has the right sum.
   */
  private boolean tryRetract(Order order, Receipt receipt, Reversal reversal, boolean hasChanged) {
    Long bookedMinor = reversal.bookedOnOrders().get(order.id());
    Long shareMinor = receipt.sharesByOrder(reversal).get(order.id());
    if (bookedMinor == null
        || (hasChanged
            ? shareMinor != null
            : bookedMinor.equals(shareMinor) || !reversal.takesMoney())) {
      return false;
    }
    // Unapplied money may yet pay an unpaid order, and then the shop's event is still right.
    if (receipt.allocationOf(order.id()).isEmpty()
        && order.status() != OrderStatus.PAID
        && receipt.sharesByOrder(reversal).isEmpty()) {
      reversals.get(reversal.id()).deferRetraction(order.id(), bookedMinor);
      return false;
    }
    retract(order, receipt, reversal, bookedMinor);
    return true;
  }

  /**
   * A reversal that returns to an order needs no new event, unless {@code order.paid} was sent
   * without it. Then the earlier event is taken back, so that the next one has a new id.
   */
  private void endDeferredRetraction(
      Order order, Receipt receipt, Reversal reversal, boolean hasNewTotals) {
    PaymentReversal stored = reversals.get(reversal.id());
    long announcedMinor = stored.removeDeferredRetraction(order.id());
    if (announcedMinor > 0
        && hasNewTotals
        && order.status() == OrderStatus.PAID
        && reversal.takesMoney()) {
      retract(order, receipt, reversal, announcedMinor);
      stored.rememberState();
    }
  }

  private void retract(Order order, Receipt receipt, Reversal reversal, long bookedMinor) {
    PaymentReversalFact retraction =
        new PaymentReversalFact(
            reversal.isRefund() ? Change.REFUND_FAILED : Change.DISPUTE_WON,
            new PaymentFact(
                receipt.provider(),
                receipt
                    .allocationOf(order.id())
                    .map(ReceiptPart::bookedRef)
                    .orElse(receipt.providerRef()),
                order.id(),
                bookedMinor,
                order.currency()),
            reversal.reference(),
            null,
            new PaymentReversalFact.Details(null, null, "reassigned"));
    // A negative count keeps the event's id apart from that of a real failure or win.
    int occurrence = -1 - reversals.get(reversal.id()).earlierChanges();
    orders.appendEventOnce(
        order, OrderEvent.ofReversal(order, retraction, occurrence, StoredInstant.now()));
  }

  /** Tells an order's shop of its share, if the share or the reversal's state is new. */
  private void announce(Order order, Receipt receipt, Reversal reversal, Optional<Report> report) {
    Long shareMinor = receipt.sharesByOrder(reversal).get(order.id());
    if (shareMinor == null
        || (report.isEmpty()
            && !reversal.hasNewState()
            && shareMinor.equals(reversal.bookedOnOrders().get(order.id())))) {
      return;
    }
    PaymentReversal stored = reversals.get(reversal.id());
    String bookedRef =
        receipt.parts().stream()
            .filter(
                part ->
                    order.id().equals(part.orderId()) && reversal.shares().containsKey(part.id()))
            .findFirst()
            .orElseThrow()
            .bookedRef();
    PaymentReversalFact whole = report.map(Report::fact).orElseGet(stored::toFact);
    PaymentReversalFact share =
        whole
            .withPayment(whole.payment().provider(), Nfc.normalize(bookedRef), shareMinor)
            .withRefundId(
                receipt.requestOf(reversal).map(RequestedRefund::id).orElse(whole.refundId()));
    Instant now = StoredInstant.now();
    orders.appendEventOnce(
        order, OrderEvent.ofReversal(order, share, stored.earlierOccurrences(), now));
    HistoryNote note =
        share.toHistoryNote(report.map(Report::arrival).orElseGet(Arrival::byNobody));
    if (report.isPresent() || !history.has(order.id(), note)) {
      history.noted(order.id(), note, now);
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
