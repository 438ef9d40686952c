package org.justonce.payment;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.justonce.platform.Database;
import org.justonce.sql.ListQuery;

/**
 * The tables of payments, and of refunds and disputes. The column {@code journaled_as} of each row
 * has a fingerprint of the row as it was last journaled. So a job can find the rows that the
 * journal lacks.
 */
public enum JournalMarks {
  PAYMENT("status || COALESCE(order_id, '')"),
  MONEY_BACK(
      "state || COALESCE(order_id, '') || provider || back_ref || CAST(amount_minor AS CHAR(20))");

  private final String fingerprintSql;

  JournalMarks(String fingerprintSql) {
    this.fingerprintSql = fingerprintSql;
  }

  /** The {@code journaled_as} of a payment row that is applied to this order. */
  public static String appliedTo(String orderId) {
    return "APPLIED" + orderId;
  }

  /** Selects the rows that the journal has not seen as they are. It matches a partial index. */
  public String unjournaledCondition() {
    return "amount_minor IS NOT NULL AND NULLIF(" + fingerprintSql + ", journaled_as) IS NOT NULL";
  }

  public List<String> findUnjournaled(Database database, String afterId, int limit) {
    return new ListQuery("SELECT id FROM " + table())
        .and(unjournaledCondition())
        // PostgreSQL 17 drops IS NOT NULL for a NOT NULL column, and then no longer matches the
        // partial index. This comparison is always true, and implies the dropped condition.
        .and(this == MONEY_BACK ? "amount_minor >= 0" : null)
        .orderBy("id")
        .after(afterId)
        .rows(database, row -> row.getString(1), limit);
  }

  /** Marks and locks those of the rows that meet the condition, and returns their ids. */
  public List<String> mark(Database database, List<String> ids, String condition) {
    if (ids.isEmpty()) {
      return List.of();
    }
    int[] changedRows =
        database.executeBatch(
            "UPDATE %s SET journaled_as = %s WHERE id = ? AND %s"
                .formatted(table(), fingerprintSql, condition),
            ids.stream().map(id -> new Object[] {id}).toList());
    return IntStream.range(0, ids.size())
        .filter(i -> changedRows[i] != 0)
        .mapToObj(ids::get)
        .toList();
  }

  private String table() {
    return name().toLowerCase(Locale.ROOT);
  }
}
