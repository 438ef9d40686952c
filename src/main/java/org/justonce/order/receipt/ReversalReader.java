package org.justonce.order.receipt;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.justonce.application.json.Nfc;
import org.justonce.order.value.PaymentReversalFact.State;
import org.justonce.order.value.RefundStatus;
import org.justonce.order.value.ReportedRefund;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;

/**
 * Reads the refunds and disputes of one receipt: those requested, pending and reported.
 *
 * @param rows the receipt's payment rows, beginning with the first
 * @param legacyIds the rows' ids by reference, for refunds and disputes that are not linked by id
 */
record ReversalReader(Database database, List<PaymentRow> rows, Map<String, String> legacyIds) {

  private record Share(String partId, String orderId, long amountMinor) {}

  ReversalReader(Database database, List<PaymentRow> rows) {
    this(database, rows, LegacyLinks.idsByReference(rows));
  }

  List<RequestedRefund> requests() {
    return readOfRows(
        "id, provider_ref, payment_id, amount_minor, asked_at, status, first_tried_at, back_ref, asked_by FROM refund",
        row ->
            new RequestedRefund(
                row.getString("id"),
                paymentIdOf(row),
                row.getLong("amount_minor"),
                row.getTimestamp("asked_at").toInstant(),
                row.getString("status").equals("PENDING"),
                row.getTimestamp("first_tried_at") != null,
                Nfc.normalize(row.getString("back_ref")),
                row.getString("asked_by")));
  }

  List<Receipt.PendingRefund> pendingAtProvider() {
    List<Object> values = new ArrayList<>(List.of(rows.get(0).provider()));
    values.addAll(legacyIds.keySet());
    rows.forEach(row -> values.add(row.id()));
    return database.readWithoutWaiting(
        """
            SELECT p.back_ref, p.refund_id, p.amount_minor, p.provider_ref, COALESCE(b.state, 'PENDING') FROM pending_refund p
            LEFT JOIN money_back b ON b.provider = p.provider AND b.kind = 'REFUND' AND b.back_ref = p.back_ref
            WHERE p.provider = ? AND p.provider_ref IN (%s) AND (b.id IS NULL OR (b.state = 'DONE' AND b.payment_id NOT IN (%s)))"""
            .formatted(placeholders(legacyIds.size()), placeholders(rows.size())),
        row ->
            new Receipt.PendingRefund(
                new ReportedRefund(
                    row.getString(1),
                    row.getString(2),
                    row.getLong(3),
                    RefundStatus.valueOf(row.getString(5))),
                legacyIds.get(row.getString(4))),
        values.toArray());
  }

  List<Reversal> reversals(List<ReceiptPart> parts) {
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
        """
        id, state, provider, back_ref, refund_id, named_order_id, amount_minor, currency, told_at, provider_ref, payment_id, order_id,
          reason, unassigned_minor, linked_as, CASE WHEN %s THEN 0 ELSE 1 END AS is_linked FROM money_back"""
            .formatted(LegacyLinks.IS_UNLINKED),
        row ->
            reversal(
                row,
                parts,
                row.getObject("unassigned_minor") == null
                    ? List.of(
                        new Share(
                            paymentIdOf(row),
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
    State state = State.valueOf(row.getString("state"));
    return new Reversal(
        row.getString("id"),
        state,
        state.isUndecided(row.getString("reason")),
        row.getString("provider"),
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
  private <T> List<T> readOfRows(String columnsAndTable, SqlQuery.RowReader<T> reader) {
    Set<String> references = legacyIds.keySet();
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

  private String paymentIdOf(ResultSet row) throws SQLException {
    String id = row.getString("payment_id");
    return id == null ? legacyIds.get(row.getString("provider_ref")) : id;
  }

  private static String placeholders(int count) {
    return String.join(", ", Collections.nCopies(count, "?"));
  }
}
