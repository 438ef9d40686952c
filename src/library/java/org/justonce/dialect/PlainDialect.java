package org.justonce.dialect;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.justonce.platform.SqlChange;

/** The shared SQL of databases that lack ON CONFLICT and data-modifying subqueries. */
abstract class PlainDialect extends SqlDialect {

  /** Stays well below the 5000 row locks at which Derby would lock the whole table. */
  private static final int MAX_PURGE_BATCH = 500;

  /** The locking clause of the query that selects the rows to purge. */
  String purgeLockClause() {
    return " FOR UPDATE SKIP LOCKED";
  }

  @Override
  public Map<String, String> schemaPlaceholders() {
    throw new IllegalStateException(
        "The Justonce application runs on PostgreSQL or Derby. Only its library supports "
            + kind());
  }

  @Override
  public OptionalLong estimatedRows(Connection connection, String table) {
    return OptionalLong.empty();
  }

  /** A duplicate rolls back the statement alone, not the transaction. */
  @Override
  public int insertIfAbsent(Connection connection, String insert, Object... values)
      throws SQLException {
    try {
      return update(connection, insert, values);
    } catch (SQLException e) {
      if (DUPLICATE_KEY.equals(stateOf(e))) {
        return 0;
      }
      throw e;
    }
  }

  @Override
  public PurgedBatch purge(Connection connection, PurgeRule rule, Timestamp from, int limit)
      throws SQLException {
    int rows = Math.min(limit, MAX_PURGE_BATCH);
    String expiredCondition = rule.whereOver(now(), nowPlus(rule.age().negated()));
    String select =
        "SELECT %s, %s FROM %s WHERE %s%s ORDER BY %2$s%s"
            .formatted(
                String.join(", ", rule.key()),
                rule.due(),
                rule.table(),
                expiredCondition,
                from == null ? "" : " AND " + rule.due() + " >= ?",
                firstRows(rows) + purgeLockClause());
    String delete =
        "DELETE FROM %s WHERE %s = ? AND %s"
            .formatted(rule.table(), String.join(" = ? AND ", rule.key()), expiredCondition);
    try (var selection = connection.prepareStatement(select);
        var deletion = connection.prepareStatement(delete)) {
      int found = 0;
      Timestamp lastDueAt = null;
      ResultSet row = bind(selection, from == null ? NOTHING : new Object[] {from}).executeQuery();
      while (row.next()) {
        for (int i = 1; i <= rule.key().size(); i++) {
          deletion.setObject(i, row.getObject(i));
        }
        deletion.addBatch();
        lastDueAt = row.getTimestamp(rule.key().size() + 1);
        found++;
      }
      int deleted =
          IntStream.of(deletion.executeBatch())
              .map(count -> count == Statement.SUCCESS_NO_INFO ? 1 : count)
              .sum();
      return new PurgedBatch(deleted, found == rows && deleted > 0, lastDueAt);
    }
  }

  /** An insert or update that competes for one row, and wins if it changes that row. */
  interface ClaimStatement {
    int changedRows() throws SQLException;
  }

  /** Runs the statement. A lock failure means that a concurrent transaction holds the row. */
  static Claim runClaim(ClaimStatement claim) throws SQLException {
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

  static List<Long> queryLongs(Connection connection, String query, Object... values)
      throws SQLException {
    return new SqlQuery<>(query, row -> row.getLong(1)).on(connection, values);
  }

  /**
   * Updates the rows that nobody has locked, one by one: a subquery would wait or scan.
   *
   * @param rows for each row, the bind values of the assignments, then those of the condition
   */
  static int[] lockAndUpdate(
      Connection connection,
      String table,
      String assignments,
      String condition,
      List<Object[]> rows)
      throws SQLException {
    int assignmentParameters = (int) assignments.chars().filter(c -> c == '?').count();
    String lock = "SELECT 1 FROM %s WHERE %s FOR UPDATE SKIP LOCKED".formatted(table, condition);
    int[] changed = new int[rows.size()];
    for (int i = 0; i < changed.length; i++) {
      Object[] values = rows.get(i);
      if (!queryLongs(
              connection, lock, Arrays.copyOfRange(values, assignmentParameters, values.length))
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

  /**
   * Reads the INSERT's key without a lock, so that two retries of finished work do not conflict.
   */
  static boolean isCommitted(Connection connection, String insert, Object... values)
      throws SQLException {
    Optional<SqlChange> keyQuery = ClaimedTable.selectByKeyOf(insert, values);
    return keyQuery.isPresent() && exists(connection, keyQuery.get(), "");
  }

  static boolean exists(Connection connection, SqlChange query, String lockClause)
      throws SQLException {
    return !queryLongs(connection, query.sql() + lockClause, query.values().toArray()).isEmpty();
  }
}
