package org.justonce.payment.receipt;

import java.time.Instant;
import java.util.Optional;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversal;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.Database;

/**
 * Changes the refunds and disputes of a {@link LockedReceipt}. Each change shows in {@link
 * LockedReceipt#current}.
 */
public final class LockedReversals {

  private final PaymentStore payments;
  private final PaymentReversalStore reversals;
  private final Database database;
  private final StoredReceipt stored;

  LockedReversals(ReceiptStore store, StoredReceipt stored) {
    this.payments = store.payments();
    this.reversals = store.reversals();
    this.database = store.database();
    this.stored = stored;
  }

  /** Adds a refund or dispute, and returns its id; empty if another transaction was first. */
  public Optional<String> tryAdd(PaymentReversalFact report, Instant now) {
    Optional<String> reversalId = reversals.tryAdd(report, null, stored.id(), now);
    String withdrawnPrefix =
        PaymentReversal.prefixOf(report.reference(), PaymentReversalFact.WITHDRAWN);
    stored.reversals.values().stream()
        .filter(old -> old.reference().startsWith(withdrawnPrefix))
        .forEach(
            old ->
                reversalId.map(reversals::get).ifPresent(PaymentReversal::rememberWithdrawnRefund));
    reversalId.ifPresent(added -> stored.put(Reversal.reported(added, report, stored.id(), now)));
    return reversalId;
  }

  /** Runs {@link PaymentReversal#withdraw}, and returns its result. */
  public PaymentReversalFact withdraw(Reversal record, String reasonCode) {
    PaymentReversal entity = reversals.get(record.id());
    PaymentReversalFact failure = entity.withdraw(reasonCode);
    stored.put(stored.reversals.get(record.id()).updatedBy(entity.toFact()));
    forgetPending(record);
    return failure;
  }

  /** Puts a refund whose payment was unknown on one of the receipt's rows. */
  public void link(String reversalId, String paymentId) {
    database.execute(
        "UPDATE money_back SET payment_id = ?, linked_as = NULL WHERE id = ?",
        paymentId,
        reversalId);
    reload();
  }

  /**
   * Makes a refund that has no shares one whose payment is unknown. It loses the payment's
   * reference too.
   */
  public void unlink(Reversal reversal) {
    database.execute(
        "UPDATE money_back SET payment_id = NULL, provider_ref = back_ref, order_id = NULL, unassigned_minor = NULL, refund_id = NULL WHERE id = ?",
        reversal.id());
    stored.reversals.remove(reversal.id());
  }

  /** Applies a later report of a reversal; returns whether its state or amount has changed. */
  public boolean update(PaymentReversal reversal, PaymentReversalFact report) {
    boolean hasChanged = reversal.update(report);
    stored.put(stored.reversals.get(reversal.id()).updatedBy(reversal.toFact()));
    return hasChanged;
  }

  /** Deletes a refund or dispute that has no shares. */
  public void delete(Reversal reversal) {
    database.execute("DELETE FROM money_back WHERE id = ?", reversal.id());
    stored.reversals.remove(reversal.id());
    forgetPending(reversal);
  }

  private void forgetPending(Reversal reversal) {
    if (reversal.isRefund()) {
      reversals.deletePending(reversal.provider(), reversal.reference());
      stored.pendingRefunds.removeIf(
          pending ->
              pending.provider().equals(reversal.provider())
                  && pending.report().refundRef().equals(reversal.reference()));
    }
  }

  /** Reads the reversals again, after a refund that only released a hold may have been deleted. */
  public void reload() {
    payments.flush();
    stored.reversals.clear();
    new ReceiptReader(database, stored.rows).reversals().forEach(stored::put);
  }

  /** Records that the provider has begun a refund of this row; false if that was known. */
  public boolean addPendingRefund(PaymentReversalFact report, String paymentId) {
    PaymentFact money = report.payment();
    RefundStatus status = report.change().refundStatus();
    ReportedRefund refund =
        new ReportedRefund(report.reference(), report.refundId(), money.amountMinor(), status);
    return reversals.addPending(report, paymentId)
        && stored.pendingRefunds.add(
            new Receipt.PendingRefund(refund, money.provider(), paymentId));
  }

  /** Remembers a new or changed refund request, unless it is another receipt's. */
  public void noteRequest(RequestedRefund request) {
    if (stored.row(request.partId()).isPresent()) {
      stored.requests.put(request.id(), request);
    }
  }

  /** Gives the reversals the shares that they have in a plan. Booking the receipt stores them. */
  public void takeSharesFrom(Receipt plan) {
    stored.reversals.replaceAll(
        (id, own) -> own.withShares(plan.reversal(id).orElse(own).shares()));
  }

  /** Stores the shares that a reversal has in this version of the receipt. */
  void saveShares(Receipt assigned, Reversal reversal) {
    stored.put(new ReversalShares(database).save(assigned, reversal));
  }
}
