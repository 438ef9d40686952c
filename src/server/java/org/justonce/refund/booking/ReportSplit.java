package org.justonce.refund.booking;

import java.time.LocalDate;
import java.util.Optional;
import org.justonce.order.OrderStore;
import org.justonce.order.ReceiptBookkeeper.Report;
import org.justonce.payment.Arrival;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.receipt.ReversalAssignment;
import org.justonce.payment.reversal.PaymentReversal;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.sql.StoredInstant;

/**
 * Divides a provider's refund that has carried several refunds, such as one bank transfer for two
 * orders.
 *
 * @param receipt has the report, unless the report's payment is unknown
 */
record ReportSplit(RecordedRefunds services, LockedReceipt receipt, Arrival arrival) {

  /** Lowers the report by this amount, and returns the new part, which is of no payment yet. */
  PaymentReversal splitOff(PaymentReversal report, long partMinor) {
    PaymentReversalFact whole = report.toFact();
    OrderStore orders = services.orders();
    LocalDate valueDate = orders.journal().valueDateOf(report.id());
    String reference =
        PaymentReversal.prefixOf(whole.reference(), PaymentReversalFact.PART)
            + (services.reversals().partsOf(whole).size() + 1);
    lower(report, whole.ofPart(whole.reference(), report.amountMinor() - partMinor));

    PaymentReversalFact part =
        whole.ofPart(reference, partMinor).withPayment(whole.payment().provider(), reference);
    String id = services.reversals().tryAdd(part, null, null, StoredInstant.now()).orElseThrow();
    orders.journal().recordUnlinkedReversal(id, arrival.withValueDate(valueDate));
    return services.reversals().get(id);
  }

  private void lower(PaymentReversal report, PaymentReversalFact rest) {
    Optional<Reversal> before = receipt.current().reversal(report.id());
    if (before.isPresent()) {
      receipt.reversals().update(report, rest);
      Receipt assigned = ReversalAssignment.assignReported(receipt.current(), report.id(), before);
      services.bookkeeper().book(receipt, assigned, new Report(report.id(), rest, arrival));
      return;
    }
    OrderStore orders = services.orders();
    report.update(rest);
    orders
        .lock(rest.payment().orderId())
        .ifPresent(
            named -> {
              services.bookkeeper().updateBalance(named);
              orders.appendReversalEvent(
                  named, rest, report.earlierOccurrences(), StoredInstant.now());
            });
    orders.journal().recordUnlinkedReversal(report.id(), arrival);
  }
}
