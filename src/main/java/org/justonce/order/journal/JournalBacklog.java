package org.justonce.order.journal;

import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.justonce.application.BusinessTime;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Door;
import org.justonce.order.value.PaymentFact;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;
import org.justonce.platform.StoredInstant;

/**
 * Finds the money that the journal has not seen: what is older than it, and what nodes of release
 * 1.1.0 write during an upgrade. Transaction: the caller's.
 */
public record JournalBacklog(Database database) {

  /** The payments that pay one order in full, and are the only row of their receipt. */
  private static final String PLAIN_PAYMENTS =
      """
      SELECT p.id, p.provider, p.provider_ref, p.order_id, p.amount_minor, p.currency, p.door, p.recorded_at,
      o.tenant, o.reference FROM payment p JOIN customer_order o ON o.id = p.order_id
      WHERE p.id IN (%s) AND p.receipt_id IS NULL AND p.shared_ref IS NULL
      AND o.status = 'PAID' AND o.paid_minor IS NULL AND o.written_off_minor IS NULL AND o.total_minor = p.amount_minor
      AND (SELECT MAX(e.id) FROM payment e WHERE e.settled_as = p.id) IS NULL""";

  /** A hold's release is reported close to the hold's end, so only recent refunds can vanish. */
  private static final String DELETED_REFUNDS =
      """
      SELECT DISTINCT e.source_id FROM journal_entry e
      WHERE e.entry_number >= (SELECT MIN(first_number) FROM journal_day WHERE booking_day >= ?)
      AND (kind <> 'PAYMENT' OR order_id IS NULL) AND e.kind = 'REFUND' AND e.order_id IS NULL
      AND e.reversal_ref IS NOT NULL AND (SELECT b.id FROM money_back b WHERE b.id = e.source_id) IS NULL
      AND (SELECT SUM(s.amount_minor) FROM journal_entry s WHERE s.source_id = e.source_id) <> 0""";

  private record PlainPayment(String id, SqlChange entry) {}

  /** Returns the next ids in ascending order; {@code afterId} is null for the first ones. */
  public List<String> find(SourceTable table, String afterId, int limit) {
    return table.findUnjournaled(database, afterId, limit);
  }

  /** Finds the refunds that a node of 1.1.0 has deleted, because they only released a hold. */
  public List<String> findDeletedRefunds() {
    return database.readWithoutWaiting(
        DELETED_REFUNDS, row -> row.getString(1), Date.valueOf(BusinessTime.today().minusDays(1)));
  }

  /** No row is left that would keep two nodes from both reversing it, so this locks the head. */
  public void recordDeletedRefund(String refundId) {
    JournalHead.lock(database);
    // On Derby, the deletion may not have been committed when it was found.
    if (database.read("SELECT 1 FROM money_back WHERE id = ?", row -> true, refundId).isEmpty()) {
      new Journal(database).recordDeletedReversal(refundId, Arrival.byNobody());
    }
  }

  /**
   * Records those of the payments that are plain and new to the journal, and returns the others.
   * This takes three statements, where loading each receipt would take hours in a large shop.
   */
  public List<String> recordPlainPayments(List<String> paymentIds) {
    List<PlainPayment> plain =
        database.readWithoutWaiting(
            PLAIN_PAYMENTS.formatted(Journal.placeholders(paymentIds.size())) + " ORDER BY p.id",
            JournalBacklog::plainPayment,
            paymentIds.toArray());
    // Release 1.1.0 cannot change a paid order's payment, and this release would have marked it.
    Set<String> markedIds =
        Set.copyOf(
            SourceTable.PAYMENT.mark(
                database, plain.stream().map(PlainPayment::id).toList(), "journaled_as IS NULL"));
    new Journal(database)
        .append(
            plain.stream()
                .filter(each -> markedIds.contains(each.id()))
                .map(PlainPayment::entry)
                .toList());
    return paymentIds.stream().filter(id -> !markedIds.contains(id)).toList();
  }

  private static PlainPayment plainPayment(ResultSet row) throws SQLException {
    PaymentFact payment =
        new PaymentFact(
            row.getString("provider"),
            row.getString("provider_ref"),
            row.getString("order_id"),
            row.getLong("amount_minor"),
            row.getString("currency"));
    return new PlainPayment(
        row.getString("id"),
        Journal.paymentEntry(
            row.getString("id"),
            payment,
            row.getString("tenant"),
            row.getString("reference"),
            new Arrival(Door.valueOf(row.getString("door")), null, null),
            StoredInstant.of(row.getTimestamp("recorded_at"))));
  }
}
