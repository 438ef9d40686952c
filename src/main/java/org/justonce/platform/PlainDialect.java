package org.justonce.platform;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** A database without ON CONFLICT, and without changes inside a query. */
abstract class PlainDialect extends SqlDialect {

  /** Far from the 5000 row locks at which Derby would lock the whole table. */
  private static final int LARGEST_BATCH = 500;

  /** SQL for the end of the query that chooses the rows of a purge. */
  String choosingForPurge() {
    return " FOR UPDATE SKIP LOCKED";
  }

  @Override
  public Map<String, String> schemaPlaceholders() {
    throw new IllegalStateException(
        "The Justonce application runs on PostgreSQL or Derby. Only its library supports "
            + kind());
  }

  @Override
  OptionalLong estimatedRows(Connection connection, String table) {
    return OptionalLong.empty();
  }

  /** A duplicate rolls back the statement alone, not the transaction. */
  @Override
  int insertIfAbsent(Connection connection, String insert, Object... values) throws SQLException {
    try (var statement = connection.prepareStatement(insert)) {
      return bind(statement, values).executeUpdate();
    } catch (SQLException e) {
      if (DUPLICATE_KEY.equals(stateOf(e))) {
        return 0;
      }
      throw e;
    }
  }

  @Override
  PurgedBatch purge(Connection connection, PurgeRule rule, Timestamp from, int limit)
      throws SQLException {
    int rows = Math.min(limit, LARGEST_BATCH);
    String over = rule.whereOver(now(), nowPlus(rule.age().negated()));
    String select =
        "SELECT %s, %s FROM %s WHERE %s%s ORDER BY %2$s%s"
            .formatted(
                String.join(", ", rule.key()),
                rule.due(),
                rule.table(),
                over,
                from == null ? "" : " AND " + rule.due() + " >= ?",
                firstRows(rows) + choosingForPurge());
    String delete =
        "DELETE FROM %s WHERE %s = ? AND %s"
            .formatted(rule.table(), String.join(" = ? AND ", rule.key()), over);
    try (var chosen = connection.prepareStatement(select);
        var deletion = connection.prepareStatement(delete)) {
      int found = 0;
      Timestamp last = null;
      ResultSet row = bind(chosen, from == null ? NOTHING : new Object[] {from}).executeQuery();
      while (row.next()) {
        for (int i = 1; i <= rule.key().size(); i++) {
          deletion.setObject(i, row.getObject(i));
        }
        deletion.addBatch();
        last = row.getTimestamp(rule.key().size() + 1);
        found++;
      }
      int deleted =
          IntStream.of(deletion.executeBatch())
              .map(count -> count == Statement.SUCCESS_NO_INFO ? 1 : count)
              .sum();
      return new PurgedBatch(deleted, found == rows && deleted > 0, last);
    }
  }

  /** A statement that claims one row. */
  interface Claiming {
    int changedRows() throws SQLException;
  }

  /** A lock that is not to be had is a rival's. */
  static Claim outcome(Claiming claim) throws SQLException {
    try {
      return claim.changedRows() == 1 ? Claim.WON : Claim.LOST;
    } catch (SQLException e) {
      if (SqlFailures.classify(e) == StoreFailure.BUSY) {
        return Claim.HELD;
      }
      throw e;
    }
  }

  static int update(Connection connection, String change, Object... values) throws SQLException {
    try (var statement = connection.prepareStatement(change)) {
      return bind(statement, values).executeUpdate();
    }
  }

  static List<Long> numbers(Connection connection, String query, Object... values)
      throws SQLException {
    return new SqlQuery<>(query, row -> row.getLong(1)).on(connection, values);
  }

  /** As {@link #updateUnlocked}, where a subquery would wait, or read the whole table. */
  static int[] lockAndUpdate(
      Connection connection,
      String table,
      String assignments,
      String condition,
      List<Object[]> rows)
      throws SQLException {
    int assigned = (int) assignments.chars().filter(c -> c == '?').count();
    String lock = "SELECT 1 FROM %s WHERE %s FOR UPDATE SKIP LOCKED".formatted(table, condition);
    int[] changed = new int[rows.size()];
    for (int i = 0; i < changed.length; i++) {
      Object[] values = rows.get(i);
      if (!numbers(connection, lock, Arrays.copyOfRange(values, assigned, values.length))
          .isEmpty()) {
        changed[i] =
            update(
                connection,
                "UPDATE %s SET %s WHERE %s".formatted(table, assignments, condition),
                values);
      }
    }
    return changed;
  }

  static boolean exists(Connection connection, SqlChange row, String locking) throws SQLException {
    return !numbers(connection, row.sql() + locking, row.values().toArray()).isEmpty();
  }
}
