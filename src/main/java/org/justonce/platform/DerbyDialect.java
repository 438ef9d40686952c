package org.justonce.platform;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** The SQL of Apache Derby. */
class DerbyDialect extends SqlDialect {

  /** Far from the 5000 row locks at which Derby would lock the whole table. */
  private static final int LARGEST_BATCH = 500;

  @Override
  OptionalLong estimatedRows(Connection connection, String table) {
    return OptionalLong.empty();
  }

  @Override
  public Map<String, String> schemaPlaceholders() {
    return Map.of(
        "timestamp",
        "TIMESTAMP",
        "binary",
        "BLOB",
        "text",
        "CLOB",
        "where_leased",
        "",
        "where_parked",
        "",
        "where_resolved",
        "",
        "where_settled",
        "",
        "vacuumed_often",
        "",
        "not_checked_yet",
        "");
  }

  @Override
  public boolean isRemote() {
    return false;
  }

  @Override
  String now() {
    return "CURRENT_TIMESTAMP";
  }

  @Override
  String nowPlus(Duration duration) {
    return "{fn TIMESTAMPADD(SQL_TSI_SECOND, " + duration.toSeconds() + ", CURRENT_TIMESTAMP)}";
  }

  @Override
  String nowPlusSeconds() {
    return "{fn TIMESTAMPADD(SQL_TSI_SECOND, ?, CURRENT_TIMESTAMP)}";
  }

  @Override
  String withoutWaiting() {
    return " WITH UR";
  }

  /** Without the isolation a lock would end with the query. */
  @Override
  String locking() {
    return " FOR UPDATE WITH RS";
  }

  @Override
  String ofOneMoment() {
    return " WITH RR";
  }

  @Override
  boolean hasSnapshots() {
    return false;
  }

  /** Its optimizer leaves out the sort only when one table alone decides the order. */
  @Override
  boolean sortsBeforeLimit() {
    return true;
  }

  /** Derby cannot pass over a row; it serves one JVM, and those that lock one there end soon. */
  @Override
  String unlocked(String table, String key, String condition) {
    return condition;
  }

  /** Derby has no ON CONFLICT; a duplicate rolls back the statement alone, not the transaction. */
  @Override
  int insertIfAbsent(Connection connection, String insert, Object... values) throws SQLException {
    try (var statement = connection.prepareStatement(insert)) {
      return bind(statement, values).executeUpdate();
    } catch (SQLException e) {
      if (DUPLICATE_KEY.equals(e.getSQLState())) {
        return 0;
      }
      throw e;
    }
  }

  /**
   * Derby serves one JVM, in which the set of running keys has already turned twins away, so no
   * claim waits here.
   */
  @Override
  Claim claimByInsert(Connection connection, String insert, Duration wait, Object... values)
      throws SQLException {
    return insertIfAbsent(connection, insert, values) == 1 ? Claim.WON : Claim.LOST;
  }

  @Override
  Claim claimByUpdate(Connection connection, String update, Duration wait, Object... values)
      throws SQLException {
    try (var statement = connection.prepareStatement(update)) {
      return bind(statement, values).executeUpdate() == 1 ? Claim.WON : Claim.LOST;
    }
  }

  /**
   * The rows are chosen without locks, so that one that is being taken over shows what it will be,
   * and nobody is waited for.
   */
  @Override
  PurgedBatch purge(Connection connection, PurgeRule rule, Timestamp from, int limit)
      throws SQLException {
    int rows = Math.min(limit, LARGEST_BATCH);
    String over = rule.whereOver(now(), nowPlus(rule.age().negated()));
    String select =
        "SELECT %s, %s FROM %s WHERE %s%s ORDER BY %2$s FETCH FIRST %d ROWS ONLY WITH UR"
            .formatted(
                String.join(", ", rule.key()),
                rule.due(),
                rule.table(),
                over,
                from == null ? "" : " AND " + rule.due() + " >= ?",
                rows);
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
      int deleted = IntStream.of(deletion.executeBatch()).sum();
      return new PurgedBatch(deleted, found == rows && deleted > 0, last);
    }
  }
}
