package org.justonce.order;

import jakarta.inject.Inject;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.Payment;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentStore;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.receipt.ReversalAssignment;
import org.justonce.platform.Identifiers;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.StoredInstant;

/**
 * Compares unconfirmed payments with providers' reports. A payment is unconfirmed while only a shop
 * or an operator has said that its money arrived. Where the two differ, the provider's amount
 * counts. Transaction: the caller's.
 */
@NodeSingleton
public record UnconfirmedPayments(
    OrderStore orders,
    PaymentStore payments,
    ReceiptStore receipts,
    ReceiptLocks locks,
    ReceiptBookkeeper bookkeeper,
    OrderHistory history) {

  @Inject
  public UnconfirmedPayments {}

  /**
   * Records a provider's report whose reference an existing payment has. A repeat changes no
   * amount, and only confirms that payment. Any other report gets a row of its own. If it is the
   * same money as an unconfirmed payment, with that order and currency, it then corrects the
   * amount. Otherwise it waits for an operator.
   *
   * @param toStore the report, without its order if the provider may not pay that order
   * @param namedOrder null if the report names no existing order
   * @return the payment that the report has corrected, if any
   */
  Optional<Payment> recordFurtherReport(
      PaymentFact report, PaymentFact toStore, Order namedOrder, Arrival arrival) {
    Payment found = payments.find(report).orElseThrow();
    if (!isConfirmedBy(found, report) && receipts.isRecorded(found, report)) {
      return Optional.empty();
    }
    LockedReceipt receipt = locks.lock(found.id());
    Payment existing = receipt.payment(found.id());
    if (confirmIfRecorded(receipt, existing, report)) {
      return Optional.empty();
    }
    // After a database restore, a webhook may name the lost order, while a message has paid the
    // order that replaced it. That is the same money. Two webhooks, however, may be two shares of
    // one transfer.
    boolean isOfLostOrder =
        existing.door() == Door.QUEUE
            && arrival.door() == Door.CALLBACK
            && namedOrder == null
            && Identifiers.isWellFormed(report.orderId())
            && existing.orderId() != null
            && existing.hasAmountOf(report);
    boolean isSameMoney =
        (existing.isUnconfirmed() || isOfLostOrder)
            && receipt.current().part(existing.id()).isPresent()
            && existing.currency().equals(report.currency())
            && (namedOrder == null || existing.isFor(namedOrder.id()));
    Payment added = receipt.addFurtherReport(toStore, arrival);
    if (!isSameMoney) {
      bookkeeper.book(receipt, arrival);
      return Optional.empty();
    }
    correct(receipt, existing, added, namedOrder, arrival);
    return Optional.of(existing);
  }

  /** Returns whether the report is a repeat, and if so confirms an unconfirmed payment. */
  boolean confirmIfRecorded(Payment existing, PaymentFact report) {
    if (!isConfirmedBy(existing, report)) {
      return receipts.isRecorded(existing, report);
    }
    LockedReceipt receipt = locks.lock(existing.id());
    return confirmIfRecorded(receipt, receipt.payment(existing.id()), report);
  }

  /** Checks under the lock, because an operator may just have dismissed or merged the payment. */
  private boolean confirmIfRecorded(LockedReceipt receipt, Payment existing, PaymentFact report) {
    if (isConfirmedBy(existing, report)) {
      receipt.rows().stream()
          .filter(Payment::mayBeUnconfirmed)
          .forEach(row -> receipt.payment(row.id()).setConfirmation(PaymentConfirmation.CONFIRMED));
    }
    return receipts.isRecorded(existing, report);
  }

  private static boolean isConfirmedBy(Payment payment, PaymentFact report) {
    return payment.mayBeUnconfirmed() && payment.isRepeatedBy(report);
  }

  /**
   * Replaces an unconfirmed amount by the provider's, and books the receipt. A higher amount goes
   * to the named order only if all of it fits. Otherwise the excess stays unapplied, and the
   * payment's refunds and disputes are assigned anew, since they may be of that excess.
   */
  void correct(
      LockedReceipt receipt,
      Payment unconfirmed,
      Payment report,
      Order namedOrder,
      Arrival arrival) {
    long excessMinor = report.amountMinor() - unconfirmed.amountMinor();
    boolean fits =
        excessMinor <= 0
            || (namedOrder != null
                && unconfirmed.isAppliedTo(namedOrder.id())
                && excessMinor <= namedOrder.amounts().collectibleMinor());
    long keptMinor = fits ? report.amountMinor() : unconfirmed.amountMinor();
    Decision decision =
        Decision.byProvider(report.provider(), "It is the money that was reported before.");
    merge(receipt, unconfirmed, report, keptMinor, decision, arrival);
    Receipt assigned =
        ReversalAssignment.assignAfterChange(receipt.lastBooked(), receipt.current());
    Predicate<Reversal> isDoubtful =
        reversal ->
            !fits && reversal.takesMoney() && reversal.shares().containsKey(unconfirmed.id());
    bookkeeper.book(receipt, ReversalAssignment.assignAnew(assigned, isDoubtful), arrival);
  }

  /**
   * Joins two rows of a receipt that are the same money. The caller books the receipt.
   *
   * @param kept stays, with its order
   * @param duplicate is dismissed; it must be on no order
   * @param keptMinor the new amount of the row that stays; the rest of the duplicate's amount stays
   *     unapplied
   */
  public void merge(
      LockedReceipt receipt,
      Payment kept,
      Payment duplicate,
      long keptMinor,
      Decision decision,
      Arrival arrival) {
    if (duplicate.status() == Payment.Status.REFUNDED) {
      duplicate.reopen();
    }
    // The daily totals must count the two once. Rows of different reports need a link for that,
    // while a further report's row is just left out once it is dismissed.
    duplicate.dismissFor(
        receipt.hasAbsorbed(kept.id()) ? kept : null, decision, StoredInstant.now());
    if (duplicate.amountMinor() > keptMinor) {
      receipt.addShare(
          duplicate, kept.relatedOrderId(), duplicate.amountMinor() - keptMinor, Payment.REMAINDER);
    }
    long changeMinor = keptMinor - kept.amountMinor();
    kept.correctAmount(keptMinor);
    if (kept.mayBeUnconfirmed() && !duplicate.isUnconfirmed()) {
      kept.setConfirmation(PaymentConfirmation.MERGED);
    }
    Stream.of(kept.relatedOrderId(), duplicate.relatedOrderId())
        .distinct()
        .flatMap(id -> orders.lock(id).stream())
        .forEach(
            related -> history.noted(related, "payments-merged", duplicate, keptMinor, arrival));
    Order order = orders.lock(kept.orderId()).orElse(null);
    if (order != null) {
      order.add(changeMinor, 0);
      if (changeMinor != 0) {
        history.noted(order, "payment-corrected", kept, changeMinor, arrival);
      }
      bookkeeper.refreshBalance(order, receipt.current());
      bookkeeper.settleIfNothingDue(order);
    }
  }
}
