package org.justonce.order;

import java.time.Instant;
import java.util.Optional;
import org.justonce.application.json.Nfc;
import org.justonce.order.ReceiptBookkeeper.Report;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.ReceiptPart;
import org.justonce.order.receipt.RequestedRefund;
import org.justonce.order.receipt.Reversal;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.HistoryNote;
import org.justonce.order.value.OrderStatus;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.PaymentReversalFact.Change;
import org.justonce.platform.StoredInstant;

/** Tells shops of their orders' shares of refunds and disputes. Transaction: the caller's. */
record ReversalEvents(OrderStore orders, PaymentReversalStore reversals, OrderHistory history) {

  /**
   * Takes back a share that an order's shop was told of and that no longer holds, as a failed
   * refund or a won dispute. The shop's latest event of that reversal is then right.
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
   * A reversal that returns to an order needs no new event, unless {@code order.paid} was sent
   * without it. Then the earlier event is taken back, so that the next one has a new id.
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
    orders.appendReversalEvent(order, retraction, occurrence, StoredInstant.now());
  }

  /** Tells an order's shop of its share, if the share or the reversal's state is new. */
  void announce(Order order, Receipt receipt, Reversal reversal, Optional<Report> report) {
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
    orders.appendReversalEvent(order, share, stored.earlierOccurrences(), now);
    HistoryNote note =
        share.toHistoryNote(report.map(Report::arrival).orElseGet(Arrival::byNobody));
    if (report.isPresent() || !history.has(order.id(), note)) {
      history.noted(order.id(), note, now);
    }
  }
}
