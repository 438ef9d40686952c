package org.justonce.accounting.journal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.justonce.dialect.SqlQuery;
import org.justonce.payment.hold.AuthorizationStatus;
import org.justonce.payment.hold.AuthorizationView;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.platform.Database;

/**
 * The part of an order's write-off that has no journal entry yet.
 *
 * @param changes of the uncaptured rest of its hold, and of bad debt; none of them is zero
 * @param isFirst whether the journal has no write-off of the order yet
 */
record WriteOffDifference(String orderId, List<Change> changes, boolean isFirst) {

  /** One statement reads both sides, so they agree even if another transaction changes them. */
  private static final String SELECT =
      """
      SELECT id, tenant, reference, currency, status, total_minor, paid_minor, lost_minor, written_off_minor, authorization_json,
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
        .filter(difference -> !difference.changes.isEmpty())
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
    long beforeMinor = row.getLong("journaled_minor");
    long afterMinor = balance.writtenOffMinor();
    // The uncaptured rest is written off first, and taken back last.
    long restMinor = uncapturedMinor(row.getString("authorization_json"));
    long ofRestMinor = Math.min(afterMinor, restMinor) - Math.min(beforeMinor, restMinor);
    Stream<Change> changes =
        Stream.of(
            new Change(EntryKind.WRITE_OFF, position, ofRestMinor, true),
            new Change(EntryKind.WRITE_OFF, position, afterMinor - beforeMinor - ofRestMinor));
    return new WriteOffDifference(
        id,
        changes.filter(change -> change.amountMinor() != 0).toList(),
        row.getObject("journaled_minor") == null);
  }

  private static long uncapturedMinor(String holdJson) {
    AuthorizationView hold = holdJson == null ? null : AuthorizationView.parse(holdJson);
    return hold == null
            || hold.status() != AuthorizationStatus.CAPTURED
            || hold.captureMinor() == null
        ? 0
        : Math.max(0, hold.amountMinor() - hold.captureMinor());
  }
}
