package org.justonce.payment.receipt;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.justonce.business.AmountFormat;
import org.justonce.business.Refusal;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.reversal.PaymentReversal;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.sql.Database;
import org.justonce.sql.StoredInstant;

/**
 * A receipt that this transaction has locked and loaded. A command changes the receipt through this
 * object, which writes each change and remembers it, so that nothing is loaded twice. The command
 * then hands it to the bookkeeper of the package {@code order}.
 */
public final class LockedReceipt {

  private final PaymentStore payments;
  private final PaymentReversalStore reversals;
  private final Database database;
  private final StoredReceipt stored;
  private final Set<String> absorbedIds = new HashSet<>();
  private Receipt lastBooked;

  LockedReceipt(ReceiptStore store, StoredReceipt stored) {
    this.payments = store.payments();
    this.reversals = store.reversals();
    this.database = store.database();
    this.stored = stored;
    this.lastBooked = stored.toReceipt();
  }

  public String id() {
    return lastBooked.id();
  }

  /** The receipt with all changes so far. */
  public Receipt current() {
    return stored.toReceipt();
  }

  /** The receipt as it was loaded, or as it was last booked. */
  public Receipt lastBooked() {
    return lastBooked;
  }

  /** All payment rows, including dismissed ones. To change one, get it from {@link #payment}. */
  public List<Payment> rows() {
    return List.copyOf(stored.rows);
  }

  /** One of the rows, for reading. */
  public Payment row(String paymentId) {
    return stored.row(paymentId).orElseThrow();
  }

  public boolean contains(String paymentId) {
    return stored.row(paymentId).isPresent();
  }

  /** Locks one of the rows, and returns its entity. Changes to it show in {@link #current}. */
  public Payment payment(String paymentId) {
    Payment entity = payments.lock(paymentId);
    stored.rows.set(stored.rows.indexOf(row(paymentId)), entity);
    return entity;
  }

  /** Adds a provider's further report under a reference of this receipt, as unapplied. */
  public Payment addFurtherReport(PaymentFact report, Arrival arrival) {
    Payment row = Payment.furtherReport(id(), report, arrival.door());
    return insert(row, payments.soleTenant(report.provider()), arrival.rawEvent());
  }

  /** Adds an unapplied share of one of this receipt's payments. The order's id may be null. */
  public Payment addShare(Payment original, String orderId, long amountMinor, String reason) {
    Payment share = original.newShare(stored.rows.get(0), orderId, amountMinor, reason);
    return insert(share, original.tenant(), null);
  }

  private Payment insert(Payment row, String tenant, String event) {
    long earlierRows =
        stored.rows.stream()
            .filter(other -> other.hasGeneratedRef() && other.provider().equals(row.provider()))
            .filter(other -> other.reportedRef().equals(row.reportedRef()))
            .count();
    return add(payments.insertFurther(row, earlierRows, tenant, event));
  }

  /** Adds a copy of a payment with the reference {@code provider:reference}, on this order. */
  public Payment addRenamedCopy(Payment original, String orderId, Instant now) {
    PaymentFact renamed = original.factFor(orderId).withNamedReference();
    payments.tryInsertApplied(renamed, Door.OPERATOR, now);
    Payment copy = payments.lock(payments.find(renamed).orElseThrow().id());
    copy.setConfirmation(
        original.isUnconfirmed() ? PaymentConfirmation.OPEN : PaymentConfirmation.CONFIRMED);
    copy.setReceiptId(id());
    return add(copy);
  }

  private Payment add(Payment row) {
    stored.rows.add(row);
    return row;
  }

  /** Takes over all rows of another receipt, which must not be used afterwards. */
  public void absorb(LockedReceipt other) {
    stored.rows.addAll(other.stored.rows);
    stored.reversals.putAll(other.stored.reversals);
    stored.requests.putAll(other.stored.requests);
    stored.pendingRefunds.addAll(other.stored.pendingRefunds);
    other.stored.rows.forEach(row -> absorbedIds.add(row.id()));
    linkRows();
    lastBooked = current();
  }

  /**
   * Joins two rows that are the same money, and changes no order's balance.
   *
   * @param duplicate is dismissed; it must pay no order
   * @param keptMinor the new amount of the row that stays; any more of the duplicate stays
   *     unapplied
   */
  public void merge(Payment kept, Payment duplicate, long keptMinor, Decision decision) {
    if (duplicate.status() == Payment.Status.REFUNDED) {
      duplicate.reopen();
    }
    // If the kept row has come from another receipt, later reports still name the duplicate's
    // reference. The duplicate then points to the kept row, so that they find the money.
    boolean needsPointer = absorbedIds.contains(kept.id()) && !kept.isSplit();
    duplicate.dismissFor(needsPointer ? kept : null, decision, StoredInstant.now());
    long excessMinor = duplicate.amountMinor() - keptMinor;
    if (excessMinor > 0) {
      addShare(duplicate, kept.relatedOrderId(), excessMinor, Payment.REMAINDER);
    }
    kept.correctAmount(keptMinor);
    if (kept.lacksProviderReport() && !duplicate.isUnconfirmed()) {
      kept.setConfirmation(PaymentConfirmation.MERGED);
      rows().stream()
          .filter(share -> !kept.holdsMoney() && share.isUnconfirmed())
          .forEach(share -> payment(share.id()).setConfirmation(PaymentConfirmation.MERGED));
    }
  }

  /**
   * Notes that the provider has reported an unconfirmed row, and so the shares of its split. A
   * record that was merged into it has another reference, whose own report would be news.
   */
  public void confirm(String paymentId) {
    String copyId = row(paymentId).settledAsId();
    for (Payment row : rows()) {
      boolean isReported =
          row.hasGeneratedRef() || row.id().equals(paymentId) || row.id().equals(copyId);
      if (row.lacksProviderReport() && (isReported || row.holdsMoney())) {
        payment(row.id())
            .setConfirmation(
                isReported ? PaymentConfirmation.CONFIRMED : PaymentConfirmation.MERGED);
      }
    }
  }

  /**
   * Why a row cannot be dismissed as no money. If a provider's report has contradicted a record,
   * only one of the two can go, and what stays must cover the report.
   */
  public Optional<Refusal> refusalToDismiss(Payment dismissed) {
    Receipt receipt = current();
    if (receipt.isOnlyPartAndRefunded(dismissed.id())) {
      return Optional.of(
          PaymentProblem.conflict(
              "The payment has a refund, which would no longer count. Merge it with the right payment, or record it again with the right amount."));
    }
    List<ReceiptPart> others =
        receipt.partsIn(dismissed.currency()).stream()
            .filter(part -> !part.id().equals(dismissed.id()))
            .toList();
    long restMinor = Receipt.sum(others, ReceiptPart::amountMinor);
    long recordedMinor =
        Receipt.sum(others, part -> row(part.id()).isUnconfirmed() ? part.amountMinor() : 0);
    return stored.rows.stream()
        .filter(row -> row.door().isFromProvider())
        .findFirst()
        .filter(report -> stored.rows.getFirst().isUnconfirmed())
        .filter(report -> report.currency().equals(dismissed.currency()))
        .filter(
            report ->
                report.id().equals(dismissed.id())
                    ? recordedMinor != report.amountMinor()
                    : restMinor < report.amountMinor())
        .map(
            report ->
                PaymentProblem.conflict(
                    "The provider has reported %s under this reference, and the books would then have another amount."
                        .formatted(AmountFormat.of(report.amountMinor(), report.currency()))));
  }

  /** Stores the receipt's id in those of its further rows that lack it. */
  public void linkRows() {
    for (Payment row : rows()) {
      if (!row.id().equals(id()) && !id().equals(row.receiptId())) {
        payment(row.id()).setReceiptId(id());
      }
    }
  }

  /** Adds a refund or dispute, and returns its id; empty if another transaction was first. */
  public Optional<String> tryAddReversal(PaymentReversalFact report, Instant now) {
    Optional<String> reversalId = reversals.tryAdd(report, null, id(), now);
    String withdrawnPrefix =
        PaymentReversal.prefixOf(report.reference(), PaymentReversalFact.WITHDRAWN);
    stored.reversals.values().stream()
        .filter(old -> old.reference().startsWith(withdrawnPrefix))
        .forEach(
            old ->
                reversalId.map(reversals::get).ifPresent(PaymentReversal::rememberWithdrawnRefund));
    reversalId.ifPresent(added -> stored.put(Reversal.reported(added, report, id(), now)));
    return reversalId;
  }

  /** Runs {@link PaymentReversal#withdraw}, and returns its result. */
  public PaymentReversalFact withdrawReversal(Reversal record, String reasonCode) {
    PaymentReversal entity = reversals.get(record.id());
    PaymentReversalFact failure = entity.withdraw(reasonCode);
    stored.put(stored.reversals.get(record.id()).updatedBy(entity.toFact()));
    forgetPending(record);
    return failure;
  }

  /** Puts a refund whose payment was unknown on one of this receipt's rows. */
  public void linkReversal(String reversalId, String paymentId) {
    database.execute(
        "UPDATE money_back SET payment_id = ?, linked_as = NULL WHERE id = ?",
        paymentId,
        reversalId);
    reloadReversals();
  }

  /**
   * Makes a refund that has no shares one whose payment is unknown. It loses the payment's
   * reference too.
   */
  public void unlinkReversal(Reversal reversal) {
    database.execute(
        "UPDATE money_back SET payment_id = NULL, provider_ref = back_ref, order_id = NULL, unassigned_minor = NULL, refund_id = NULL WHERE id = ?",
        reversal.id());
    stored.reversals.remove(reversal.id());
  }

  /** Applies a later report of a reversal; returns whether its state or amount has changed. */
  public boolean updateReversal(PaymentReversal reversal, PaymentReversalFact report) {
    boolean hasChanged = reversal.update(report);
    stored.put(stored.reversals.get(reversal.id()).updatedBy(reversal.toFact()));
    return hasChanged;
  }

  /** Deletes a refund or dispute that has no shares. */
  public void deleteReversal(Reversal reversal) {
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
  public void reloadReversals() {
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
    if (contains(request.partId())) {
      stored.requests.put(request.id(), request);
    }
  }

  /** Gives the reversals the shares that they have in a plan. Booking the receipt stores them. */
  public void takeSharesFrom(Receipt plan) {
    stored.reversals.replaceAll(
        (id, own) -> own.withShares(plan.reversal(id).orElse(own).shares()));
  }

  /**
   * Stores the shares that the refunds and disputes have in this version of the receipt.
   *
   * @return the reversals that have changed, each with the amounts that its orders include so far
   */
  public List<Reversal> saveShares(Receipt assigned) {
    payments.flush();
    List<Reversal> changed = assigned.unbookedReversals();
    changed.forEach(reversal -> stored.put(new ReversalShares(database).save(assigned, reversal)));
    lastBooked = current();
    return changed;
  }

  /**
   * Sets an unapplied payment to REFUNDED once all of it has gone back, and to UNAPPLIED again if a
   * refund then fails or a dispute is won. An operator's "marked as refunded" stays.
   *
   * @return the payments that are unapplied again
   */
  public List<Payment> updateStatuses() {
    Receipt receipt = current();
    List<Payment> reopened = new ArrayList<>();
    for (ReceiptPart part : receipt.parts()) {
      Payment row = row(part.id());
      if (row.status() == Payment.Status.UNAPPLIED && receipt.isReturned(part)) {
        boolean isRecorded =
            receipt.requests().stream().anyMatch(request -> request.sentBy() != null);
        Decision decision =
            Decision.byProvider(
                row.provider(),
                isRecorded
                    ? "An operator has recorded its refund."
                    : "The provider has told of it.");
        payment(part.id()).end(ResolutionAction.REFUND, decision, StoredInstant.now());
      } else if (row.status() == Payment.Status.REFUNDED
          && part.use() == ReceiptPart.Use.UNALLOCATED
          && !receipt.isReturned(part)) {
        payment(part.id()).reopen();
        reopened.add(row);
      }
    }
    return reopened;
  }
}
