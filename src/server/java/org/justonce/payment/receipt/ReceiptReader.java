package org.justonce.payment.receipt;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.justonce.dialect.SqlQuery;
import org.justonce.node.json.Nfc;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.hold.AuthorizationStore;
import org.justonce.payment.reversal.PaymentReversalFact.State;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.Database;

/**
 * Reads a receipt's refunds and disputes, in a fixed number of queries that wait for no lock. The
 * table {@code refund} has our requests, {@code pending_refund} the refunds that a provider has
 * begun, and {@code money_back} the refunds and disputes that have moved money ("reversals").
 *
 * @param rows the receipt's payment rows, beginning with the first
 */
record ReceiptReader(Database database, List<Payment> rows) {

  private record Share(String reversalId, String partId, String orderId, long amountMinor) {}

  /**
   * The first row's confirmation as of now. A shop may report a card payment that is only a hold
   * (HELD). The row does not change when that hold is reported later, or is captured.
   */
  PaymentConfirmation currentConfirmation() {
    Payment first = rows.get(0);
    if (!first.isUnconfirmed()) {
      return first.confirmation();
    }
    boolean isHeld =
        first.confirmation() == PaymentConfirmation.HELD
            ? !AuthorizationStore.hasCapture(database, first.orderId())
            : AuthorizationStore.isUncaptured(database, first.factFor(null));
    return isHeld ? PaymentConfirmation.HELD : PaymentConfirmation.OPEN;
  }

  List<RequestedRefund> requests() {
    return readOfRows(
        "id, amount_minor, asked_at, status, first_tried_at, back_ref, asked_by, sent_by, reversal_id",
        "refund t WHERE",
        row ->
            new RequestedRefund(
                row.getString("id"),
                paymentIdOf(row),
                row.getString("provider"),
                row.getLong("amount_minor"),
                row.getTimestamp("asked_at").toInstant(),
                row.getString("status").equals("PENDING"),
                row.getTimestamp("first_tried_at") != null,
                Nfc.normalize(row.getString("back_ref")),
                row.getString("asked_by"),
                row.getString("sent_by"),
                row.getString("reversal_id")));
  }

  /**
   * Reads the refunds that the provider has begun. Their rows stay for good, so a join leaves out
   * those that have failed. {@link StoredReceipt} then drops those that have succeeded on this
   * receipt. One that a restore has left on another receipt remains, because its money is gone.
   */
  List<Receipt.PendingRefund> pendingRefunds() {
    return readOfRows(
        "t.back_ref, t.refund_id, t.amount_minor, COALESCE(b.state, 'PENDING') AS state",
        """
        pending_refund t LEFT JOIN money_back b ON b.provider = t.provider AND b.kind = 'REFUND' AND b.back_ref = t.back_ref
        WHERE (b.id IS NULL OR (b.state = 'DONE' AND b.payment_id IS NOT NULL)) AND""",
        row ->
            new Receipt.PendingRefund(
                new ReportedRefund(
                    Nfc.normalize(row.getString("back_ref")),
                    row.getString("refund_id"),
                    row.getLong("amount_minor"),
                    RefundStatus.valueOf(row.getString("state"))),
                row.getString("provider"),
                paymentIdOf(row)));
  }

  List<Reversal> reversals() {
    List<Share> shares =
        rows.size() == 1
            ? List.of()
            : database.readWithoutWaiting(
                "SELECT reversal_id, payment_id, order_id, amount_minor FROM reversal_share WHERE payment_id IN (%s)"
                    .formatted(placeholders(rows.size())),
                row ->
                    new Share(row.getString(1), row.getString(2), row.getString(3), row.getLong(4)),
                rows.stream().map(Payment::id).toArray());
    String columns =
        """
        id, state, back_ref, refund_id, named_order_id, amount_minor, currency, told_at, order_id, reason,
        unassigned_minor, CASE WHEN %s THEN 0 ELSE 1 END AS is_linked"""
            .formatted(ReferenceLinks.IS_UNLINKED);
    return readOfRows(columns, "money_back t WHERE", row -> reversal(row, shares));
  }

  private Reversal reversal(ResultSet row, List<Share> allShares) throws SQLException {
    String id = row.getString("id");
    long amountMinor = row.getLong("amount_minor");
    // Only a reversal that is divided among several rows has this column, and stored shares.
    boolean isDivided = row.getObject("unassigned_minor") != null;
    List<Share> shares =
        isDivided
            ? allShares.stream().filter(share -> share.reversalId().equals(id)).toList()
            : List.of(new Share(id, paymentIdOf(row), row.getString("order_id"), amountMinor));
    State state = State.valueOf(row.getString("state"));
    return new Reversal(
        id,
        state,
        state.isUndecided(row.getString("reason")),
        row.getString("provider"),
        Nfc.normalize(row.getString("back_ref")),
        row.getString("refund_id"),
        row.getString("named_order_id"),
        amountMinor,
        row.getString("currency"),
        row.getTimestamp("told_at").toInstant(),
        shares.stream().collect(Collectors.toMap(Share::partId, Share::amountMinor)),
        shares.stream()
            .filter(share -> share.orderId() != null)
            .collect(Collectors.toMap(Share::orderId, Share::amountMinor, Long::sum)),
        isDivided,
        row.getInt("is_linked") == 1);
  }

  /**
   * Reads the rows of the table t that have the id of a payment row, or else no id and its provider
   * and reference.
   */
  private <T> List<T> readOfRows(String columns, String fromWhere, SqlQuery.RowReader<T> reader) {
    String select =
        "SELECT t.payment_id, t.provider, t.provider_ref, %s FROM %s "
            .formatted(columns, fromWhere);
    StringBuilder sql =
        new StringBuilder(select + "t.payment_id IN (%s)".formatted(placeholders(rows.size())));
    List<Object> values = new ArrayList<>(rows.stream().map(Payment::id).toList());
    Map<String, List<String>> references = new TreeMap<>();
    for (Payment row : rows.stream().filter(Payment::isReadable).toList()) {
      references.putIfAbsent(row.provider(), new ArrayList<>());
      references.get(row.provider()).addAll(Nfc.storedForms(row.providerRef()));
    }
    references.forEach(
        (provider, ofProvider) -> {
          // The same condition as in ReferenceLinks.joins, which explains the COALESCE.
          sql.append(
              " UNION ALL %st.provider = ? AND t.provider_ref IN (%s) AND COALESCE(t.payment_id, '') = ''"
                  .formatted(select, placeholders(ofProvider.size())));
          values.add(provider);
          values.addAll(ofProvider);
        });
    return database.readWithoutWaiting(sql.toString(), reader, values.toArray());
  }

  /** A row without an id belongs to the payment row that holds the money of its reference. */
  private String paymentIdOf(ResultSet row) throws SQLException {
    String id = row.getString("payment_id");
    for (Payment payment : id == null ? rows : List.<Payment>of()) {
      if (payment.provider().equals(row.getString("provider"))
          && Nfc.storedForms(payment.providerRef()).contains(row.getString("provider_ref"))) {
        return Objects.requireNonNullElse(payment.settledAsId(), payment.id());
      }
    }
    return id;
  }

  private static String placeholders(int count) {
    return String.join(", ", Collections.nCopies(count, "?"));
  }
}
