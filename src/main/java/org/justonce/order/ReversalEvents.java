package org.justonce.order;

import java.time.Instant;
import java.util.Optional;
import org.justonce.application.json.Nfc;
import org.justonce.order.ReceiptBookkeeper.Report;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.RequestedRefund;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.reversal.PaymentReversal;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.platform.StoredInstant;

/** Tells shops of their orders' shares of refunds and disputes. Transaction: the caller's. */
record ReversalEvents(OrderStore orders, PaymentReversalStore reversals, OrderHistory history) {

  /**
   * If an order's shop was told of a share that no longer holds, sends it an event that undoes the
   * share: a failed refund or a won dispute. Returns whether it did.
   */
  boolean tryRetract(Order order, Receipt receipt, Reversal reversal, boolean hasChanged) {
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
   * Handles a reversal that returns to an order whose shop was never told that it had left. That
   * needs no new event, unless {@code order.paid} was sent meanwhile with totals that lack it. Then
   * the earlier event is undone, so that the next one has a new id.
   */
  void endDeferredRetraction(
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
    String bookedRef =
        receipt.allocationOf(order.id()).map(ReceiptPart::bookedRef).orElse(receipt.providerRef());
    PaymentFact money =
        new PaymentFact(receipt.provider(), bookedRef, order.id(), bookedMinor, order.currency());
    Change undoing = reversal.isRefund() ? Change.REFUND_FAILED : Change.DISPUTE_WON;
    PaymentReversalFact.Details reason = new PaymentReversalFact.Details(null, null, "reassigned");
    PaymentReversalFact retraction =
        new PaymentReversalFact(undoing, money, reversal.reference(), null, reason);
    // A negative count keeps the event's id apart from that of a real failure or win.
    int occurrence = -1 - reversals.get(reversal.id()).earlierChanges();
    orders.appendReversalEvent(order, retraction, occurrence, StoredInstant.now());
  }

  /** Tells an order's shop of its share, if the share or the reversal's state is new. */
  void announce(Order order, Receipt receipt, Reversal reversal, Optional<Report> report) {
    Long shareMinor = receipt.sharesByOrder(reversal).get(order.id());
    if (shareMinor == null
        || (report.isEmpty() && shareMinor.equals(reversal.bookedOnOrders().get(order.id())))) {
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
    orders.appendReversalEvent(order, share, stored.earlierOccurrences(), now);
    HistoryNote note =
        HistoryNote.of(share, report.map(Report::arrival).orElseGet(Arrival::byNobody));
    if (report.isPresent() || !history.has(order.id(), note)) {
      history.noted(order.id(), note, now);
    }
  }
}
