package org.justonce.payment.receipt;

import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.justonce.container.NodeSingleton;
import org.justonce.dialect.SqlQuery;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.OrderReceipts.Allocation;
import org.justonce.payment.receipt.OrderReceipts.UnmatchedReversal;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;

/**
 * Loads and locks receipts, in a fixed number of queries however many parts they have.
 *
 * <p>Transaction: the caller's. Its pending changes are written first. Reads wait for no lock, so a
 * decision needs {@link #lock}.
 */
@NodeSingleton
public record ReceiptStore(
    PaymentStore payments, PaymentReversalStore reversals, Database database) {

  /** What must be locked to change a payment's receipt: its orders, and then its first row. */
  public record LockTargets(String paymentId, String receiptId, List<String> orderIds) {}

  @Inject
  public ReceiptStore {}

  /** Loads the receipt of a payment, which must exist. */
  public Receipt read(String paymentId) {
    payments.flush();
    List<Payment> rows = new ReceiptRows(database).of(paymentId);
    return new StoredReceipt(new ReceiptReader(database, rows)).toReceipt();
  }

  /**
   * Finds the lock targets, in one query once the rows are linked; empty for an unknown payment.
   */
  public Optional<LockTargets> lockTargetsOf(String paymentId) {
    if (!Identifiers.isWellFormed(paymentId)) {
      return Optional.empty();
    }
    payments.flush();
    String select =
        "SELECT COALESCE(p.receipt_id, p.id), COALESCE(r.order_id, r.claimed_order_id, '') FROM payment p, payment r WHERE p.id = ? AND r.%s = COALESCE(p.receipt_id, p.id)";
    // An empty receipt id stands for a further row that release 1.1.0 has left unlinked.
    String unlinked =
        "SELECT '', '' FROM payment p, payment r WHERE p.id = ? AND r.receipt_id IS NULL AND r.shared_ref = COALESCE(p.shared_ref, p.provider_ref)";
    List<Map.Entry<String, String>> found =
        database.readWithoutWaiting(
            String.join(
                " UNION ALL ", select.formatted("id"), select.formatted("receipt_id"), unlinked),
            row -> Map.entry(row.getString(1), row.getString(2)),
            paymentId,
            paymentId,
            paymentId);
    if (found.stream().anyMatch(row -> row.getKey().isEmpty())) {
      List<Payment> rows = new ReceiptRows(database).of(paymentId);
      return Optional.of(
          new LockTargets(
              paymentId,
              rows.get(0).id(),
              rows.stream()
                  .map(Payment::relatedOrderId)
                  .filter(Identifiers::isWellFormed)
                  .toList()));
    }
    List<String> orderIds =
        found.stream().map(Map.Entry::getValue).filter(Identifiers::isWellFormed).toList();
    return found.stream()
        .findFirst()
        .map(any -> new LockTargets(paymentId, any.getKey(), orderIds));
  }

  /** Locks the receipt's first row, and loads the receipt. The caller has locked the orders. */
  public LockedReceipt lock(LockTargets targets) {
    payments.lock(targets.receiptId());
    List<Payment> current = new ReceiptRows(database).of(targets.paymentId());
    if (!current.get(0).id().equals(targets.receiptId())) {
      // A concurrent merge has moved the payment to another receipt, or 1.1.0 has left it unlinked.
      return lock(new LockTargets(targets.paymentId(), current.get(0).id(), targets.orderIds()));
    }
    StoredReceipt stored = new StoredReceipt(new ReceiptReader(database, current));
    LockedReceipt receipt = new LockedReceipt(this, stored);
    // A report that has not seen this payment yet can change an unlinked reversal without the
    // receipt's lock. So those rows are locked, and read again.
    List<String> unlinkedIds =
        stored.reversals.values().stream()
            .filter(reversal -> !reversal.isSaved())
            .map(Reversal::id)
            .toList();
    if (!unlinkedIds.isEmpty()) {
      unlinkedIds.forEach(
          id ->
              database.lock(
                  new SqlQuery<>("SELECT id FROM money_back WHERE id = ?", row -> true), id));
      receipt.reversals().reload();
    }
    return receipt;
  }

  /** Loads the money behind an order. The receipts that are given are not loaded again. */
  public OrderReceipts ofOrder(String orderId, Receipt... loaded) {
    payments.flush();
    Map<String, Receipt> byPartId = new HashMap<>();
    Consumer<Receipt> remember =
        receipt -> receipt.parts().forEach(part -> byPartId.put(part.id(), receipt));
    List.of(loaded).forEach(remember);
    List<Allocation> allocations = new ArrayList<>();
    for (Payment row : new ReceiptRows(database).where("order_id = ?", orderId)) {
      Receipt receipt = byPartId.containsKey(row.id()) ? byPartId.get(row.id()) : read(row.id());
      remember.accept(receipt);
      receipt.part(row.id()).ifPresent(part -> allocations.add(new Allocation(receipt, part)));
    }
    String sql =
        "SELECT id, provider, state, amount_minor FROM money_back WHERE order_id = ? AND state NOT IN ('FAILED', 'WON')";
    List<UnmatchedReversal> unmatched =
        new ArrayList<>(database.readWithoutWaiting(sql, UnmatchedReversal::read, orderId));
    allocations.forEach(
        each -> unmatched.removeIf(other -> each.receipt().reversal(other.id()).isPresent()));
    return new OrderReceipts(allocations, unmatched);
  }

  /** The id of the row with the fact's provider and reference. It loads no entity. */
  public Optional<String> paymentIdOf(PaymentFact fact) {
    return ReferenceLinks.paymentIdOf(database, fact.provider(), fact.providerRef());
  }

  /** The id of a payment row of the reversal's receipt; empty if either is unknown. */
  public Optional<String> paymentOfReversal(String reversalId) {
    String sql =
        "SELECT %s FROM money_back b WHERE b.id = ?"
            .formatted(ReferenceLinks.ofPayment("pay.id", "b"));
    return Identifiers.isWellFormed(reversalId)
        ? database.readWithoutWaiting(sql, row -> row.getString(1), reversalId).stream()
            .filter(Objects::nonNull)
            .findFirst()
        : Optional.empty();
  }

  /** Whether the report repeats this row, and all of its money is in the books. */
  public boolean isBookedAs(Payment row, PaymentFact report) {
    return row.isRepeatedBy(report)
        && (!row.isReplacedAsUnconfirmed() || unconfirmedMinor(row) >= report.amountMinor());
  }

  /** The unconfirmed money of a row's receipt, such as the shares that are left of its split. */
  public long unconfirmedMinor(Payment row) {
    payments.flush();
    return new ReceiptRows(database)
        .of(row.id()).stream()
            .filter(each -> each.holdsMoney() && each.isUnconfirmed())
            .mapToLong(Payment::amountMinor)
            .sum();
  }

  /**
   * Whether a provider's report is recorded already: as the row that has its reference, or as a
   * further report.
   */
  public boolean isRecorded(Payment withReference, PaymentFact report) {
    if (isBookedAs(withReference, report)) {
      return true;
    }
    payments.flush();
    return new ReceiptRows(database)
        .of(withReference.id()).stream()
            .filter(
                row ->
                    row.hasGeneratedRef()
                        && row.channel() != Door.OPERATOR
                        && row.reportedRef().equals(report.providerRef()))
            .anyMatch(row -> payments.find(row.id()).orElseThrow().isRepeatedBy(report));
  }
}
