package org.justonce.accounting.journal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;

/**
 * The part of an order's write-off that has no journal entry yet.
 *
 * @param isFirst whether the journal has no write-off of the order yet
 */
record WriteOffDifference(Change change, boolean isFirst) {

  /** One statement reads both sides, so they agree even if another transaction changes them. */
  private static final String SELECT =
      """
      SELECT id, tenant, reference, currency, status, total_minor, paid_minor, lost_minor, written_off_minor,
      (SELECT SUM(e.amount_minor) FROM journal_entry e WHERE e.source_id = o.id) AS journaled_minor
      FROM customer_order o WHERE id IN (%s) ORDER BY id""";

  /**
   * Returns the differences that are not zero, and locks their orders. The caller has locked the
   * orders that it has changed, but another order may have a write-off from before the journal.
   */
  static List<WriteOffDifference> lockAndRead(Database database, List<String> orderIds) {
    List<String> differingIds =
        read(database, orderIds).stream().map(WriteOffDifference::orderId).toList();
    SqlQuery<Boolean> order =
        new SqlQuery<>("SELECT id FROM customer_order WHERE id = ?", row -> true);
    differingIds.forEach(id -> database.lock(order, id));
    return read(database, differingIds);
  }

  private static List<WriteOffDifference> read(Database database, List<String> orderIds) {
    if (orderIds.isEmpty()) {
      return List.of();
    }
    String sql = SELECT.formatted(Journal.placeholders(orderIds.size()));
    return database.readWithoutWaiting(sql, WriteOffDifference::of, orderIds.toArray()).stream()
        .filter(difference -> difference.change.amountMinor() != 0)
        .toList();
  }

  private static WriteOffDifference of(ResultSet row) throws SQLException {
    OrderBalance balance =
        OrderBalance.ofColumns(
            row.getString("status").equals("PAID"),
            row.getLong("total_minor"),
            row.getObject("paid_minor", Long.class),
            0,
            0,
            row.getLong("lost_minor"),
            row.getObject("written_off_minor", Long.class));
    String id = row.getString("id");
    String currency = row.getString("currency");
    String tenant = row.getString("tenant");
    String reference = row.getString("reference");
    Position position =
        new Position(
            EntryKind.WRITE_OFF, id, currency, null, null, null, null, tenant, id, reference);
    long differenceMinor = balance.writtenOffMinor() - row.getLong("journaled_minor");
    return new WriteOffDifference(
        new Change(EntryKind.WRITE_OFF, position, differenceMinor),
        row.getObject("journaled_minor") == null);
  }

  String orderId() {
    return change.position().orderId();
  }
}
