package org.justonce.order.receipt;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.order.authorization.AuthorizationStore;
import org.justonce.order.receipt.OrderReceipts.UnmatchedReversal;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact.State;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlQuery;

/**
 * Loads a receipt in a fixed number of queries, however many parts it has, and stores its links.
 *
 * <p>Transaction: the caller's, whose entities must be flushed. Reads wait for no lock, so a caller
 * that decides by a receipt has locked it.
 */
public record ReceiptStore(Database database) {

  /**
   * The rows that make up a receipt, and the orders that they concern.
   *
   * @param paymentIds the receipt's own id comes first; empty for an unknown payment
   */
  public record Members(List<String> paymentIds, List<String> orderIds) {}

  public Members membersOf(String paymentId) {
    List<PaymentRow> rows = rowsOf(paymentId);
    return new Members(
        rows.stream().map(PaymentRow::id).toList(),
        rows.stream()
            .map(row -> row.orderId() == null ? row.claimedOrderId() : row.orderId())
            .filter(Identifiers::isWellFormed)
            .toList());
  }

  /** Locks the first row of the payment's receipt, and returns the ids of all its rows. */
  public List<String> lockMembersOf(String paymentId) {
    String receiptId = rowsOf(paymentId).get(0).id();
    database.lock(new SqlQuery<>("SELECT id FROM payment WHERE id = ?", row -> true), receiptId);
    List<String> paymentIds = membersOf(paymentId).paymentIds();
    // A concurrent merge may have moved the payment to another receipt.
    return paymentIds.get(0).equals(receiptId) ? paymentIds : lockMembersOf(paymentId);
  }

  /** All rows of the payment's receipt, beginning with the first. */
  private List<PaymentRow> rowsOf(String paymentId) {
    List<PaymentRow> rows = new ArrayList<>();
    for (PaymentRow row : PaymentRow.where(database, "id = ?", paymentId)) {
      PaymentRow first = firstRowOf(row);
      rows.add(first);
      rows.addAll(PaymentRow.where(database, "receipt_id = ?", first.id()));
      rows.addAll(LegacyLinks.derivedFrom(database, first));
      // Release 1.1.0 may have derived the row from one that is not the first.
      if (rows.stream().noneMatch(other -> other.id().equals(paymentId))) {
        rows.add(row);
      }
    }
    return rows;
  }

  private PaymentRow firstRowOf(PaymentRow row) {
    List<PaymentRow> origin =
        row.receiptId() == null
            ? LegacyLinks.originOf(database, row)
            : PaymentRow.where(database, "id = ?", row.receiptId());
    return origin.isEmpty() ? row : firstRowOf(origin.get(0));
  }

  /** Loads the receipt of a payment, which must exist and be readable. */
  public Receipt of(String paymentId) {
    List<PaymentRow> rows = rowsOf(paymentId);
    PaymentRow first = rows.get(0);
    Claim claim = currentClaim(first);
    List<ReceiptPart> parts =
        rows.stream()
            .filter(row -> row.use() != null)
            .map(row -> row.asPartOf(first, row.claim() == first.claim() ? claim : row.claim()))
            .toList();
    ReversalReader reader = new ReversalReader(database, rows);
    return new Receipt(
        first.id(),
        first.provider(),
        first.storedRef(),
        first.currency(),
        parts,
        reader.reversals(parts),
        reader.requests(),
        reader.pendingAtProvider());
  }

  /**
   * A claim may name another order's hold, and a node of 1.1.0 may have booked a hold's capture.
   */
  private Claim currentClaim(PaymentRow row) {
    if (row.claim() == Claim.HELD && AuthorizationStore.hasCapture(database, row.orderId())) {
      return Claim.OPEN;
    }
    PaymentFact payment =
        new PaymentFact(row.provider(), row.storedRef(), null, row.amountMinor(), row.currency());
    return row.claim() == Claim.OPEN && AuthorizationStore.isUncaptured(database, payment)
        ? Claim.HELD
        : row.claim();
  }

  /** Loads the money behind an order. The receipts that are given are not loaded again. */
  public OrderReceipts ofOrder(String orderId, Receipt... loaded) {
    List<OrderReceipts.Allocation> allocations = new ArrayList<>();
    for (PaymentRow row : PaymentRow.where(database, "order_id = ?", orderId)) {
      Receipt receipt =
          Stream.of(loaded)
              .filter(known -> known.part(row.id()).isPresent())
              .findFirst()
              .orElseGet(() -> of(row.id()));
      receipt
          .part(row.id())
          .ifPresent(part -> allocations.add(new OrderReceipts.Allocation(receipt, part)));
    }
    List<UnmatchedReversal> onOrder =
        database.readWithoutWaiting(
            "SELECT id, provider, state, amount_minor FROM money_back WHERE order_id = ? AND state NOT IN ('FAILED', 'WON')",
            row ->
                new UnmatchedReversal(
                    row.getString(1),
                    row.getString(2),
                    State.valueOf(row.getString(3)),
                    row.getLong(4)),
            orderId);
    return new OrderReceipts(
        allocations,
        onOrder.stream()
            .filter(
                reversal ->
                    allocations.stream()
                        .allMatch(each -> each.receipt().reversal(reversal.id()).isEmpty()))
            .toList());
  }

  /** The id of a payment row of the reversal's receipt; empty if either is unknown. */
  public Optional<String> paymentOfReversal(String reversalId) {
    String sql =
        "SELECT COALESCE(b.payment_id, p.id) FROM money_back b LEFT JOIN payment p ON %s WHERE b.id = ? AND COALESCE(b.payment_id, p.id) IS NOT NULL"
            .formatted(LegacyLinks.joins("p", "b"));
    return Identifiers.isWellFormed(reversalId)
        ? database.readWithoutWaiting(sql, row -> row.getString(1), reversalId).stream().findFirst()
        : Optional.empty();
  }

  /** Stores a reversal's shares. One that lies on a single part is stored as in release 1.1.0. */
  public void save(Receipt receipt, Reversal reversal) {
    Optional<ReceiptPart> onlyPart =
        receipt.parts().stream()
            .filter(part -> reversal.shareOf(part) == reversal.amountMinor())
            .findFirst();
    // The first row of a split is no part, so it can keep a reversal that concerns none.
    boolean concernsNoPart =
        !reversal.takesMoney()
            && reversal.shares().isEmpty()
            && receipt.part(receipt.id()).isEmpty();
    boolean isDivided =
        onlyPart.isEmpty() && !concernsNoPart && !receipt.partsIn(reversal.currency()).isEmpty();
    database.execute(
        """
        UPDATE money_back SET payment_id = ?, order_id = ?, unassigned_minor = ?,
          provider_ref = CASE WHEN provider = ? THEN CAST(? AS VARCHAR(255)) ELSE provider_ref END WHERE id = ?""",
        onlyPart.map(ReceiptPart::id).orElse(receipt.id()),
        onlyPart.map(ReceiptPart::orderId).orElse(null),
        isDivided ? reversal.unassignedMinor() : null,
        receipt.provider(),
        onlyPart
            .map(ReceiptPart::bookedRef)
            .orElseGet(() -> LegacyLinks.dividedRef(receipt, reversal)),
        reversal.id());
    database.execute(
        "UPDATE money_back SET linked_as = " + LegacyLinks.LINKED_AS + " WHERE id = ?",
        reversal.id());
    database.execute("DELETE FROM reversal_share WHERE reversal_id = ?", reversal.id());
    for (ReceiptPart part : receipt.parts()) {
      if (isDivided && reversal.shareOf(part) > 0) {
        database.execute(
            "INSERT INTO reversal_share (reversal_id, payment_id, order_id, amount_minor) VALUES (?, ?, ?, ?)",
            reversal.id(),
            part.id(),
            part.orderId(),
            reversal.shareOf(part));
      }
    }
  }

  /** Deletes a reversal that has no shares. */
  public void delete(Reversal reversal) {
    database.execute("DELETE FROM money_back WHERE id = ?", reversal.id());
    if (reversal.isRefund()) {
      deletePendingRefund(reversal.provider(), reversal.reference());
    }
  }

  /** Forgets that a refund is pending, if its result will not be booked under this provider. */
  public void deletePendingRefund(String provider, String refundRef) {
    database.execute(
        "DELETE FROM pending_refund WHERE provider = ? AND back_ref = ?", provider, refundRef);
  }

  /** Links the rows and refund requests of a payment's receipt by id, into the given receipt. */
  public void link(String paymentId, String receiptId) {
    for (RequestedRefund request : of(paymentId).requests()) {
      database.execute(
          "UPDATE refund SET payment_id = ? WHERE id = ?", request.partId(), request.id());
    }
    for (PaymentRow row : rowsOf(paymentId)) {
      if (!receiptId.equals(row.id()) && !receiptId.equals(row.receiptId())) {
        database.execute("UPDATE payment SET receipt_id = ? WHERE id = ?", receiptId, row.id());
      }
    }
  }
}
