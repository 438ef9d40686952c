package org.justonce.order;

import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.justonce.node.json.Nfc;
import org.justonce.order.ReceiptBookkeeper.Report;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.RequestedRefund;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.reversal.PaymentReversal;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.sql.StoredInstant;

/**
 * Tells shops how one booking of a receipt has changed their orders' shares of refunds and
 * disputes.
 *
 * <p>Shops know no event for "this refund was another order's after all". So a share that no longer
 * holds is "retracted": the shop gets the event of a failed refund or a won dispute, with the
 * reason {@code reassigned}. Transaction: the caller's.
 */
final class ReversalEvents {

  private final ReceiptBookkeeper books;
  private final Receipt before;
  private final Receipt receipt;
  private final Optional<Report> report;
  private final Set<PaymentReversal> retracted = new HashSet<>();

  ReversalEvents(ReceiptBookkeeper books, Receipt before, Receipt after, Optional<Report> report) {
    this.books = books;
    this.before = before;
    this.receipt = after;
    this.report = report;
  }

  /** Compares the share of which the order's shop was told with the order's share now. */
  void tellShop(Order order, OrderBalance balanceBefore, Reversal reversal) {
    Long toldMinor = reversal.bookedOnOrders().get(order.id());
    Long shareMinor = receipt.sharesByOrder(reversal).get(order.id());
    if (shareMinor == null) {
      if (toldMinor != null && (reversal.takesMoney() || hasNewState(reversal))) {
        retractOrDefer(order, reversal, toldMinor);
      }
    } else if (toldMinor == null) {
      endDeferredRetraction(order, balanceBefore, reversal);
      announce(order, reversal, shareMinor);
    } else if (hasNewState(reversal)) {
      announce(order, reversal, shareMinor);
    } else if (!shareMinor.equals(toldMinor)) {
      if (reversal.takesMoney()) {
        retract(order, reversal, toldMinor);
        retracted.add(stored(reversal));
      }
      announce(order, reversal, shareMinor);
    }
  }

  /**
   * Gives later events of the retracted reversals new ids, so that no shop drops them as repeats.
   */
  void finish() {
    retracted.forEach(PaymentReversal::rememberState);
  }

  /** Either a report has just changed it, or 1.1.0 has, which could not tell several orders. */
  private boolean hasNewState(Reversal reversal) {
    return reportOf(reversal).isPresent()
        || before.reversal(reversal.id()).filter(Reversal::isChangedByOldRelease).isPresent();
  }

  /**
   * If a payment has left an unpaid order and pays no other, an operator may well put it back. The
   * shop's event would then be right again, so the retraction is only noted.
   */
  private void retractOrDefer(Order order, Reversal reversal, long toldMinor) {
    if (order.status() != OrderStatus.PAID
        && receipt.allocationOf(order.id()).isEmpty()
        && receipt.sharesByOrder(reversal).isEmpty()) {
      stored(reversal).deferRetraction(order.id(), toldMinor);
    } else {
      retract(order, reversal, toldMinor);
      retracted.add(stored(reversal));
    }
  }

  /**
   * If such a payment is put back, its shop needs no retraction. The exception is an order that was
   * paid meanwhile, because its {@code order.paid} has shown totals without this reversal.
   */
  private void endDeferredRetraction(Order order, OrderBalance balanceBefore, Reversal reversal) {
    long toldMinor = stored(reversal).removeDeferredRetraction(order.id());
    boolean hasSeenOtherTotals =
        order.status() == OrderStatus.PAID && !balanceBefore.equals(order.amounts());
    if (toldMinor > 0 && reversal.takesMoney() && hasSeenOtherTotals) {
      retract(order, reversal, toldMinor);
      stored(reversal).rememberState();
    }
  }

  private void retract(Order order, Reversal reversal, long toldMinor) {
    String bookedRef =
        receipt.allocationOf(order.id()).map(ReceiptPart::bookedRef).orElse(receipt.providerRef());
    PaymentFact money =
        new PaymentFact(
            receipt.senderOf(reversal), bookedRef, order.id(), toldMinor, order.currency());
    Change undoing = reversal.isRefund() ? Change.REFUND_FAILED : Change.DISPUTE_WON;
    PaymentReversalFact.Details reason =
        new PaymentReversalFact.Details(null, null, PaymentReversalFact.REASSIGNED);
    PaymentReversalFact retraction =
        new PaymentReversalFact(undoing, money, reversal.reference(), null, reason);
    // A negative count keeps the event's id apart from that of a real failure or win.
    int occurrence = -1 - stored(reversal).earlierChanges();
    books.orders().appendReversalEvent(order, retraction, occurrence, StoredInstant.now());
  }

  /** Sends the event of the order's share, and notes it in the order's history. */
  private void announce(Order order, Reversal reversal, long shareMinor) {
    String bookedRef =
        receipt.parts().stream()
            .filter(part -> order.id().equals(part.orderId()) && reversal.shareOf(part) > 0)
            .findFirst()
            .orElseThrow()
            .bookedRef();
    Optional<Report> cause = reportOf(reversal);
    PaymentReversalFact whole = cause.map(Report::fact).orElseGet(stored(reversal)::toFact);
    String refundId = receipt.requestOf(reversal).map(RequestedRefund::id).orElse(whole.refundId());
    // If a record has only been replaced, the shop's request has not failed.
    boolean isReplaced = PaymentReversalFact.REASSIGNED.equals(whole.details().reason());
    PaymentReversalFact share =
        whole
            .withPayment(whole.payment().provider(), Nfc.normalize(bookedRef), shareMinor)
            .withRefundId(isReplaced ? null : refundId);
    Instant now = StoredInstant.now();
    books.orders().appendReversalEvent(order, share, stored(reversal).earlierOccurrences(), now);
    HistoryNote note = HistoryNote.of(share, cause.map(Report::arrival).orElse(Arrival.byNobody()));
    if (cause.isPresent() || !books.history().has(order.id(), note)) {
      books.history().noted(order.id(), note, now);
    }
  }

  private Optional<Report> reportOf(Reversal reversal) {
    return report.filter(any -> any.reversalId().equals(reversal.id()));
  }

  private PaymentReversal stored(Reversal reversal) {
    return books.reversals().get(reversal.id());
  }
}
