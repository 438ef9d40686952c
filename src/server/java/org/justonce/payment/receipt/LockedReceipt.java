package org.justonce.payment.receipt;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ResolutionAction;
import org.justonce.platform.ProblemType;
import org.justonce.sql.StoredInstant;

/**
 * A receipt that this transaction has locked and loaded, with all changes that its payments can
 * undergo. (The one exception, {@link PaymentStore#markHeld}, moves no money.)
 *
 * <p>A command locks a row with {@link #payment}, checks it, and passes it to one of the methods
 * here. They throw {@link IllegalArgumentException} for a payment that was obtained in any other
 * way. Refunds and disputes change through {@link #reversals}. Each change shows in {@link
 * #current}, so nothing is loaded twice. No method changes an order: the command hands the receipt
 * to the bookkeeper of the package {@code order} afterwards.
 */
public final class LockedReceipt {

  private final PaymentStore payments;
  private final StoredReceipt stored;
  private final LockedReversals reversals;

  /** The entities that were locked for this receipt. Its other rows are copies. */
  private final Set<Payment> lockedRows = new HashSet<>();

  private final Set<String> absorbedIds = new HashSet<>();
  private Receipt lastBooked;

  LockedReceipt(ReceiptStore store, StoredReceipt stored) {
    this.payments = store.payments();
    this.stored = stored;
    this.reversals = new LockedReversals(store, stored);
    this.lastBooked = stored.toReceipt();
  }

  public String id() {
    return stored.id();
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

  public LockedReversals reversals() {
    return reversals;
  }

  /** Locks one of the rows, so that it can be changed, and returns its entity. */
  public Payment payment(String paymentId) {
    Payment entity = payments.lock(paymentId);
    stored.rows.set(stored.rows.indexOf(row(paymentId)), entity);
    lockedRows.add(entity);
    return entity;
  }

  private Payment requireLocked(Payment payment) {
    if (!lockedRows.contains(payment)) {
      throw new IllegalArgumentException(
          "payment %s was not locked through receipt %s".formatted(payment.id(), id()));
    }
    return payment;
  }

  /**
   * Applies an unapplied payment to an order.
   *
   * @param isShort whether the refunds and disputes so far have taken money that the order then
   *     never gets; see {@link ReceiptPart#dueAgainUntil}
   */
  public void apply(
      Payment payment, String orderId, boolean isShort, Decision decision, Instant now) {
    Payment applied = requireLocked(payment);
    Instant dueAgainUntil = isShort ? current().lastReversedAt(payment.id()).orElseThrow() : null;
    if (payments.hasReference(orderId, payment.providerRef())) {
      // Two providers can use the same reference, but an order has each reference once.
      applied = addRenamedCopy(payment, orderId, now);
      payment.dismissFor(applied, decision, now);
    } else {
      payment.applyTo(orderId, decision, now);
    }
    applied.setDueAgainUntil(dueAgainUntil);
  }

  /** Takes a payment from its order, which becomes its intended one. */
  public void unapply(Payment payment, String reason) {
    requireLocked(payment).unapply(reason);
  }

  /** Notes why the order that an unapplied payment names does not take it. */
  public void reject(Payment payment, ProblemType problem) {
    requireLocked(payment).reject(problem);
  }

  /**
   * Ends a payment without an order: as refunded, dismissed or split.
   *
   * @throws IllegalStateException if {@link Payment#rejectionOf} does not allow the action
   */
  public void end(Payment payment, ResolutionAction action, Decision decision) {
    requireLocked(payment).end(action, decision, StoredInstant.now());
  }

  /**
   * Dismisses an unapplied payment because another row holds its money.
   *
   * @param replacement may belong to another receipt; null leaves it unnamed
   */
  public void dismissFor(Payment payment, Payment replacement, Decision decision) {
    requireLocked(payment).dismissFor(replacement, decision, StoredInstant.now());
  }

  /** Makes a refunded payment unapplied again. An unapplied one stays so. */
  public void reopen(Payment payment) {
    requireLocked(payment).reopen();
  }

  /** Makes a payment unapplied, with a new amount. No order or other row may have its money. */
  public void recordAgain(Payment payment, long amountMinor) {
    requireLocked(payment).recordAgain(amountMinor);
  }

  /** Notes that no provider has reported or holds the money, so that it can be dismissed. */
  public void markUnconfirmed(Payment payment) {
    requireLocked(payment).setConfirmation(PaymentConfirmation.OPEN);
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
   * Joins two rows that are the same money.
   *
   * @param duplicate is dismissed; it must pay no order
   * @param keptMinor the new amount of the row that stays; any more of the duplicate stays
   *     unapplied
   */
  public void merge(Payment kept, Payment duplicate, long keptMinor, Decision decision) {
    requireLocked(kept);
    if (duplicate.status() == Payment.Status.REFUNDED) {
      reopen(duplicate);
    }
    // If the kept row has come from another receipt, later reports still name the duplicate's
    // reference. The duplicate then points to the kept row, so that they find the money.
    boolean needsPointer = absorbedIds.contains(kept.id()) && !kept.isSplit();
    dismissFor(duplicate, needsPointer ? kept : null, decision);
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

  /** Adds a provider's further report under a reference of this receipt, as unapplied. */
  public Payment addFurtherReport(PaymentFact report, Arrival arrival) {
    Payment row = Payment.furtherReport(id(), report, arrival.door());
    return insert(row, payments.soleTenant(report.provider()), arrival.rawEvent());
  }

  /** Adds an unapplied share of one of this receipt's payments. The order's id may be null. */
  public Payment addShare(Payment original, String orderId, long amountMinor, String reason) {
    Payment share =
        requireLocked(original).newShare(stored.rows.get(0), orderId, amountMinor, reason);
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
  private Payment addRenamedCopy(Payment original, String orderId, Instant now) {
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
    lockedRows.add(row);
    return row;
  }

  /** Takes over all rows of another receipt. From then on they change only through this one. */
  public void absorb(LockedReceipt other) {
    lockedRows.addAll(other.lockedRows);
    if (other.id().equals(id())) {
      // It is this receipt. It was loaded twice if release 1.1.0 has left one of its rows unlinked.
      return;
    }
    stored.rows.addAll(other.stored.rows);
    stored.reversals.putAll(other.stored.reversals);
    stored.requests.putAll(other.stored.requests);
    stored.pendingRefunds.addAll(other.stored.pendingRefunds);
    other.stored.rows.forEach(row -> absorbedIds.add(row.id()));
    linkRows();
    lastBooked = current();
  }

  /** Stores the receipt's id in those of its further rows that lack it. */
  public void linkRows() {
    for (Payment row : rows()) {
      if (!row.id().equals(id()) && !id().equals(row.receiptId())) {
        payment(row.id()).setReceiptId(id());
      }
    }
  }

  /**
   * Stores the shares that the refunds and disputes have in this version of the receipt.
   *
   * @return the reversals that have changed, each with the amounts that its orders include so far
   */
  public List<Reversal> saveShares(Receipt assigned) {
    payments.flush();
    List<Reversal> changed = assigned.unbookedReversals();
    changed.forEach(reversal -> reversals.saveShares(assigned, reversal));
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
        end(payment(part.id()), ResolutionAction.REFUND, decision);
      } else if (row.status() == Payment.Status.REFUNDED
          && part.use() == ReceiptPart.Use.UNALLOCATED
          && !receipt.isReturned(part)) {
        reopen(payment(part.id()));
        reopened.add(row);
      }
    }
    return reopened;
  }
}
