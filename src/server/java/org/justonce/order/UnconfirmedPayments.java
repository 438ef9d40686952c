package org.justonce.order;

import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.justonce.container.NodeSingleton;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.receipt.ReversalAssignment;
import org.justonce.sql.Identifiers;

/**
 * Handles a provider's report under a reference that is recorded already.
 *
 * <p>That payment may be "unconfirmed": only a shop or an operator has said that its money arrived.
 * If a shop has reported 100, the provider's report of 100 confirms it, and a report of 98 corrects
 * it to 98. Transaction: the caller's.
 */
@NodeSingleton
public record UnconfirmedPayments(
    PaymentStore payments,
    ReceiptStore receipts,
    ReceiptLocks locks,
    Allocations allocations,
    ReceiptBookkeeper bookkeeper) {

  @Inject
  public UnconfirmedPayments {}

  /** Returns whether the report is a repeat. If so, it confirms a payment that is unconfirmed. */
  boolean confirmIfRecorded(Payment existing, PaymentFact report, Arrival arrival) {
    return isConfirmedBy(existing, report)
        ? confirmUnderLock(locks.lock(existing.id()), existing.id(), report, arrival)
        : receipts.isRecorded(existing, report);
  }

  /** Checks again, because an operator may just have dismissed or merged the payment. */
  private boolean confirmUnderLock(
      LockedReceipt receipt, String paymentId, PaymentFact report, Arrival arrival) {
    Payment existing = receipt.payment(paymentId);
    if (isConfirmedBy(existing, report)) {
      bookkeeper.correctValueDate(receipt, paymentId, arrival);
      receipt.confirm(paymentId);
    }
    return receipts.isRecorded(existing, report);
  }

  private boolean isConfirmedBy(Payment payment, PaymentFact report) {
    return payment.lacksProviderReport() && receipts.isBookedAs(payment, report);
  }

  /**
   * A repeat only confirms the existing payment. Any other report gets a row of its own, which
   * either corrects the existing payment or waits for an operator.
   *
   * @param toStore the report, without its order if the provider may not pay that order
   * @param namedOrder null if the report names no existing order
   * @return the payment that the report has corrected, if any
   */
  Optional<Payment> recordFurtherReport(
      PaymentFact report, PaymentFact toStore, Order namedOrder, Arrival arrival) {
    Payment found = payments.find(report).orElseThrow();
    if (!isConfirmedBy(found, report) && receipts.isRecorded(found, report)) {
      return Optional.empty(); // The usual repeat changes nothing, and so needs no lock.
    }
    LockedReceipt receipt = locks.lock(found.id());
    if (confirmUnderLock(receipt, found.id(), report, arrival)) {
      return Optional.empty();
    }
    Payment existing = receipt.payment(found.id());
    boolean correctsUnconfirmed =
        existing.isUnconfirmed()
            && existing.currency().equals(report.currency())
            && (namedOrder == null || existing.isFor(namedOrder.id()));
    boolean isSameMoney =
        existing.holdsMoney()
            && (correctsUnconfirmed
                || (namedOrder == null && repeatsMessage(existing, report, arrival)));
    Payment added = receipt.addFurtherReport(toStore, arrival);
    if (existing.isReplacedAsUnconfirmed()
        && existing.currency().equals(report.currency())
        && (namedOrder == null || existing.isRepeatedBy(report.withAmount(existing.amountMinor())))
        && tryCompleteShares(receipt, existing, added, arrival)) {
      return Optional.empty();
    }
    if (!isSameMoney) {
      bookkeeper.book(receipt, arrival);
      return Optional.empty();
    }
    correct(receipt, existing, added, namedOrder, arrival);
    return Optional.of(existing);
  }

  /**
   * Confirms the shares that are left of a split record, and leaves the rest of the report
   * unapplied. For example, 200 are left of 300, and the provider reports 300: then 100 wait.
   *
   * @return false if no share is left, or if they exceed the report, so that only an operator can
   *     say which of them is wrong
   */
  private boolean tryCompleteShares(
      LockedReceipt receipt, Payment record, Payment report, Arrival arrival) {
    long leftMinor = receipts.unconfirmedMinor(record);
    if (leftMinor == 0 || leftMinor > report.amountMinor()) {
      return false;
    }
    // A dismissed share's entry has the record's value date too, and so moves with it.
    List<Payment> recorded = receipt.rows().stream().filter(Payment::isUnconfirmed).toList();
    receipt.merge(record, report, leftMinor, decisionOf(report));
    bookkeeper.book(receipt, arrival);
    recorded.forEach(row -> bookkeeper.orders().journal().correctValueDate(row.id(), arrival));
    return true;
  }

  private static Decision decisionOf(Payment report) {
    return Decision.byProvider(report.provider(), "It is the money that was reported before.");
  }

  /**
   * Whether a webhook for an unknown order is the money that a JMS message has applied. For
   * example, a database restore loses order A. The shop places it again as B, and sends the payment
   * for B by JMS. The provider's webhook still names A.
   */
  private static boolean repeatsMessage(Payment existing, PaymentFact report, Arrival arrival) {
    return existing.channel() == Door.QUEUE
        && existing.orderId() != null
        && existing.hasAmountOf(report)
        && arrival.door() == Door.CALLBACK
        && Identifiers.isWellFormed(report.orderId());
  }

  /**
   * Replaces an unconfirmed amount by the provider's, and books the receipt. A higher amount goes
   * to the named order only if all of it fits. Otherwise the excess stays unapplied.
   */
  void correct(
      LockedReceipt receipt,
      Payment unconfirmed,
      Payment report,
      Order namedOrder,
      Arrival arrival) {
    boolean paysNamedOrder = namedOrder != null && unconfirmed.isAppliedTo(namedOrder.id());
    long roomMinor = paysNamedOrder ? namedOrder.amounts().collectibleMinor() : 0;
    boolean fits = report.amountMinor() - unconfirmed.amountMinor() <= roomMinor;
    long keptMinor = fits ? report.amountMinor() : unconfirmed.amountMinor();
    allocations.merge(receipt, unconfirmed, report, keptMinor, decisionOf(report), arrival);
    Receipt assigned =
        ReversalAssignment.assignAfterChange(receipt.lastBooked(), receipt.current());
    // An earlier refund or dispute may have been of that excess, so it is divided anew.
    Predicate<Reversal> mayBeOfExcess =
        reversal ->
            !fits && reversal.takesMoney() && reversal.shares().containsKey(unconfirmed.id());
    bookkeeper.book(receipt, ReversalAssignment.assignAnew(assigned, mayBeOfExcess), arrival);
    bookkeeper.correctValueDate(receipt, unconfirmed.id(), arrival);
  }
}
