package org.justonce.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** The SQL of Apache Derby. */
class DerbyDialect extends PlainDialect {

  @Override
  public String kind() {
    return "derby";
  }

  /**
   * The purge reads uncommitted rows. So it waits for no request, and sees the new expiry of a
   * record that a request is just claiming again.
   */
  @Override
  String purgeLockClause() {
    return " WITH UR";
  }

  @Override
  public Map<String, String> schemaPlaceholders() {
    return Map.ofEntries(
        Map.entry("only_derby", ""),
        Map.entry("only_postgresql", "--"),
        Map.entry("timestamp", "TIMESTAMP"),
        Map.entry("binary", "BLOB"),
        Map.entry("text", "CLOB"),
        Map.entry("where_leased", ""),
        Map.entry("where_parked", ""),
        Map.entry("where_resolved", ""),
        Map.entry("where_settled", ""),
        Map.entry("vacuumed_often", ""),
        Map.entry("not_checked_yet", ""));
  }

  @Override
  public boolean isRemote() {
    return false;
  }

  @Override
  public String now() {
    return "CURRENT_TIMESTAMP";
  }

  @Override
  public String nowPlus(Duration duration) {
    return "{fn TIMESTAMPADD(SQL_TSI_SECOND, " + duration.toSeconds() + ", CURRENT_TIMESTAMP)}";
  }

  @Override
  public String nowPlusSeconds() {
    return "{fn TIMESTAMPADD(SQL_TSI_SECOND, ?, CURRENT_TIMESTAMP)}";
  }

  @Override
  public String withoutWaiting() {
    return " WITH UR";
  }

  /** Without the isolation a lock would end with the query. */
  @Override
  public String locking() {
    return " FOR UPDATE WITH RS";
  }

  @Override
  public String ofOneMoment() {
    return " WITH RR";
  }

  @Override
  public boolean hasSnapshots() {
    return false;
  }

  /** Its optimizer leaves out the sort only when one table alone decides the order. */
  @Override
  public boolean sortsBeforeLimit() {
    return true;
  }

  /**
   * Derby cannot skip locked rows, so the statement waits. That is short, because Derby serves a
   * single node, and no paused or lost node can hold the lock.
   */
  @Override
  public String unlocked(String table, String key, String condition) {
    return condition;
  }

  /**
   * Derby serves one JVM, in which the set of running keys has already turned twins away, so no
   * claim waits here.
   */
  @Override
  public Claim claimByInsert(Connection connection, String insert, Duration wait, Object... values)
      throws SQLException {
    return !isCommitted(connection, insert, values)
            && insertIfAbsent(connection, insert, values) == 1
        ? Claim.WON
        : Claim.LOST;
  }

  @Override
  public Claim claimByUpdate(Connection connection, String update, Duration wait, Object... values)
      throws SQLException {
    try (var statement = connection.prepareStatement(update)) {
      return bind(statement, values).executeUpdate() == 1 ? Claim.WON : Claim.LOST;
    }
  }

  /** Derby cannot search in a BLOB. */
  @Override
  public String mayContain(String column) {
    return "LENGTH(" + column + ") >= LENGTH(CAST(? AS VARCHAR(255) FOR BIT DATA))";
  }
}
