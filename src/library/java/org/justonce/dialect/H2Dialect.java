package org.justonce.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.justonce.platform.SqlChange;

/** The SQL dialect of H2 2.2 and later, where CURRENT_TIMESTAMP is fixed within a transaction. */
final class H2Dialect extends PlainDialect {

  @Override
  public String kind() {
    return "h2";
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
    return "DATEADD(MILLISECOND, " + duration.toMillis() + ", CURRENT_TIMESTAMP)";
  }

  @Override
  public String nowPlusSeconds() {
    return "DATEADD(SECOND, ?, CURRENT_TIMESTAMP)";
  }

  @Override
  public boolean sortsBeforeLimit() {
    return true;
  }

  /** Locks the row first, since H2's INSERT does not reliably wait for its update or deletion. */
  @Override
  public int insertIfAbsent(Connection connection, String insert, Object... values)
      throws SQLException {
    Optional<SqlChange> keyQuery = ClaimedTable.selectByKeyOf(insert, values);
    return keyQuery.isPresent()
            && !ClaimedTable.leavesWinnerUnlocked(insert)
            && exists(connection, keyQuery.get(), " FOR UPDATE")
        ? 0
        : super.insertIfAbsent(connection, insert, values);
  }

  @Override
  public Claim claimByInsert(
      Connection connection, String insert, Duration lockTimeout, Object... values)
      throws SQLException {
    return isCommitted(connection, insert, values)
        ? Claim.LOST
        : claimWithTimeout(
            lockTimeout, connection, () -> insertIfAbsent(connection, insert, values));
  }

  @Override
  public Claim claimByUpdate(
      Connection connection, String update, Duration lockTimeout, Object... values)
      throws SQLException {
    return claimWithTimeout(lockTimeout, connection, () -> update(connection, update, values));
  }

  /** Runs a claim (a write that competes for one row) under a temporary lock timeout. */
  private static Claim claimWithTimeout(
      Duration lockTimeout, Connection connection, ClaimStatement claim) throws SQLException {
    long previousTimeoutMs = queryLongs(connection, "SELECT LOCK_TIMEOUT()").get(0);
    update(connection, "SET LOCK_TIMEOUT " + lockTimeout.toMillis());
    try {
      return runClaim(claim);
    } finally {
      update(connection, "SET LOCK_TIMEOUT " + previousTimeoutMs);
    }
  }

  @Override
  public int[] updateUnlocked(
      Connection connection,
      String table,
      String key,
      String assignments,
      String condition,
      List<Object[]> rows)
      throws SQLException {
    return lockAndUpdate(connection, table, assignments, condition, rows);
  }
}
