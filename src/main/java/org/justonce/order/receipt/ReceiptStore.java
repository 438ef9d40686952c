package org.justonce.order.receipt;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.application.json.Nfc;
import org.justonce.order.authorization.AuthorizationStore;
import org.justonce.order.receipt.OrderReceipts.UnmatchedReversal;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact.State;
import org.justonce.order.value.RefundStatus;
import org.justonce.order.value.ReportedRefund;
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

  private record Share(String partId, String orderId, long amountMinor) {}

  public Members membersOf(String paymentId) {
    List<PaymentRow> rows = rowsOf(paymentId);
    return new Members(
        rows.stream().map(PaymentRow::id).toList(),
        rows.stream()
            .map(row -> row.orderId() == null ? row.claimedOrderId() : row.orderId())
            .filter(Identifiers::isWellFormed)
            .toList());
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
    Map<String, String> legacyIds = LegacyLinks.idsByReference(rows);
    Claim claim = currentClaim(first);
    List<ReceiptPart> parts =
        rows.stream()
            .filter(row -> row.use() != null)
            .map(row -> row.asPartOf(first, row.claim() == first.claim() ? claim : row.claim()))
            .toList();
    List<RequestedRefund> requests =
        readOfRows(
            rows,
            "id, provider_ref, payment_id, amount_minor, status, first_tried_at, back_ref FROM refund",
            row ->
                new RequestedRefund(
                    row.getString("id"),
                    paymentIdOf(row, legacyIds),
                    row.getLong("amount_minor"),
                    row.getString("status").equals("PENDING"),
                    row.getTimestamp("first_tried_at") != null,
                    Nfc.normalize(row.getString("back_ref"))));
    List<ReportedRefund> pending =
        database.readWithoutWaiting(
            """
            SELECT back_ref, refund_id, amount_minor FROM pending_refund p WHERE provider = ? AND provider_ref IN (%s)
              AND NOT EXISTS (SELECT 1 FROM money_back b WHERE b.provider = p.provider AND b.kind = 'REFUND' AND b.back_ref = p.back_ref)"""
                .formatted(placeholders(legacyIds.size())),
            row ->
                new ReportedRefund(
                    row.getString(1), row.getString(2), row.getLong(3), RefundStatus.PENDING),
            Stream.concat(Stream.of(first.provider()), legacyIds.keySet().stream()).toArray());
    return new Receipt(
        first.id(),
        first.provider(),
        first.storedRef(),
        first.currency(),
        parts,
        reversalsOf(rows, parts, legacyIds),
        requests,
        pending.stream().distinct().toList());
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

  private List<Reversal> reversalsOf(
      List<PaymentRow> rows, List<ReceiptPart> parts, Map<String, String> legacyIds) {
    Map<String, List<Share>> divided = new HashMap<>();
    if (rows.size() > 1) {
      database
          .readWithoutWaiting(
              "SELECT reversal_id, payment_id, order_id, amount_minor FROM reversal_share WHERE payment_id IN (%s)"
                  .formatted(placeholders(rows.size())),
              row ->
                  Map.entry(
                      row.getString(1),
                      new Share(row.getString(2), row.getString(3), row.getLong(4))),
              rows.stream().map(PaymentRow::id).toArray())
          .forEach(
              share ->
                  divided
                      .computeIfAbsent(share.getKey(), id -> new ArrayList<>())
                      .add(share.getValue()));
    }
    return readOfRows(
        rows,
        """
        id, state, back_ref, refund_id, named_order_id, amount_minor, currency, told_at, provider_ref, payment_id, order_id,
          unassigned_minor, linked_as, CASE WHEN %s THEN 0 ELSE 1 END AS is_linked FROM money_back"""
            .formatted(LegacyLinks.IS_UNLINKED),
        row ->
            reversal(
                row,
                parts,
                row.getObject("unassigned_minor") == null
                    ? List.of(
                        new Share(
                            paymentIdOf(row, legacyIds),
                            row.getString("order_id"),
                            row.getLong("amount_minor")))
                    : divided.getOrDefault(row.getString("id"), List.of())));
  }

  /** A share lapses when its row no longer holds money, and all do when they exceed the amount. */
  private static Reversal reversal(ResultSet row, List<ReceiptPart> parts, List<Share> stored)
      throws SQLException {
    String currency = row.getString("currency");
    long amountMinor = row.getLong("amount_minor");
    boolean fitsAmount = Receipt.sum(stored, Share::amountMinor) <= amountMinor;
    Map<String, Long> shares =
        stored.stream()
            .filter(
                share ->
                    fitsAmount
                        && parts.stream()
                            .anyMatch(
                                part ->
                                    part.id().equals(share.partId())
                                        && part.currency().equals(currency)))
            .collect(Collectors.toMap(Share::partId, Share::amountMinor));
    return new Reversal(
        row.getString("id"),
        State.valueOf(row.getString("state")),
        Nfc.normalize(row.getString("back_ref")),
        row.getString("refund_id"),
        row.getString("named_order_id"),
        amountMinor,
        currency,
        row.getTimestamp("told_at").toInstant(),
        shares,
        stored.stream()
            .filter(share -> share.orderId() != null)
            .collect(Collectors.toMap(Share::orderId, Share::amountMinor, Long::sum)),
        row.getObject("unassigned_minor") != null
            && !String.valueOf(row.getString("linked_as")).startsWith(row.getString("state")),
        row.getInt("is_linked") == 1 && shares.size() == stored.size());
  }

  /** Reads the refunds or reversals of payment rows: by id, or by reference if they have none. */
  private <T> List<T> readOfRows(
      List<PaymentRow> rows, String columnsAndTable, SqlQuery.RowReader<T> reader) {
    Set<String> references = LegacyLinks.idsByReference(rows).keySet();
    List<Object> values = new ArrayList<>(rows.stream().map(PaymentRow::id).toList());
    values.add(rows.get(0).provider());
    values.addAll(references);
    // COALESCE keeps the database off the index of payment_id, which is all null after an upgrade.
    return database.readWithoutWaiting(
        """
        SELECT %1$s WHERE payment_id IN (%2$s)
        UNION ALL SELECT %1$s WHERE provider = ? AND provider_ref IN (%3$s) AND COALESCE(payment_id, '') = '' ORDER BY 1"""
            .formatted(columnsAndTable, placeholders(rows.size()), placeholders(references.size())),
        reader,
        values.toArray());
  }

  private static String paymentIdOf(ResultSet row, Map<String, String> legacyIds)
      throws SQLException {
    String id = row.getString("payment_id");
    return id == null ? legacyIds.get(row.getString("provider_ref")) : id;
  }

  private static String placeholders(int count) {
    return String.join(", ", Collections.nCopies(count, "?"));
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
        "SELECT COALESCE(b.payment_id, p.id) FROM money_back b, payment p WHERE b.id = ? AND "
            + LegacyLinks.joins("p", "b");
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
    boolean isDivided = onlyPart.isEmpty() && !receipt.partsIn(reversal.currency()).isEmpty();
    database.execute(
        """
        UPDATE money_back SET payment_id = ?, order_id = ?, unassigned_minor = ?,
          provider_ref = CASE WHEN provider = ? THEN CAST(? AS VARCHAR(255)) ELSE provider_ref END WHERE id = ?""",
        onlyPart.map(ReceiptPart::id).orElse(receipt.id()),
        onlyPart.map(ReceiptPart::orderId).orElse(null),
        isDivided ? reversal.unassignedMinor() : null,
        receipt.provider(),
        onlyPart.map(ReceiptPart::bookedRef).orElse(receipt.providerRef()),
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
