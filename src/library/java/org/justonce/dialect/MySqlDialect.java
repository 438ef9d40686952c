package org.justonce.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.justonce.platform.SqlChange;
import org.justonce.text.Sha256;

/**
 * The SQL of MariaDB and MySQL, on InnoDB at read committed.
 *
 * <p>An INSERT that waits for another transaction inherits a gap lock when that transaction rolls
 * back. That blocks other keys, and two such inserts deadlock [1]. So no insert of a key waits: a
 * locking read waits before it, and a named lock keeps other inserts of the key out in between.
 *
 * <p>Source: [1] MySQL reference manual, "Locks Set by Different SQL Statements in InnoDB".
 */
final class MySqlDialect extends PlainDialect {

  private final String kind;

  MySqlDialect(String kind) {
    this.kind = kind;
  }

  @Override
  public String kind() {
    return kind;
  }

  @Override
  public boolean isRemote() {
    return true;
  }

  @Override
  public String now() {
    return "CURRENT_TIMESTAMP(6)";
  }

  @Override
  public String nowPlus(Duration duration) {
    return now() + " + INTERVAL " + duration.toMillis() + "000 MICROSECOND";
  }

  @Override
  public String nowPlusSeconds() {
    return now() + " + INTERVAL ? SECOND";
  }

  @Override
  public String exact(String query) {
    return query.replace("CURRENT_TIMESTAMP", now());
  }

  @Override
  public String askTime() {
    return "SELECT " + now();
  }

  @Override
  public String firstRows(int limit) {
    return " LIMIT " + limit;
  }

  @Override
  public boolean sortsBeforeLimit() {
    return true;
  }

  /** MySQL and MariaDB cannot skip a locked row in an UPDATE. */
  @Override
  public String unlocked(String table, String key, String condition) {
    return condition;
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

  @Override
  public int insertIfAbsent(Connection connection, String insert, Object... values)
      throws SQLException {
    return insertUnderNamedLock(connection, true, insert, values);
  }

  /** Competes for a key by inserting it. A wait below InnoDB's minimum of 1 s means no wait. */
  @Override
  public Claim claimByInsert(Connection connection, String insert, Duration wait, Object... values)
      throws SQLException {
    if (isCommitted(connection, insert, values)) {
      return Claim.LOST;
    }
    return wait.toSeconds() == 0
        ? runClaim(() -> insertUnderNamedLock(connection, false, insert, values))
        : claimWithTimeout(
            wait, connection, () -> insertUnderNamedLock(connection, true, insert, values));
  }

  private int insertUnderNamedLock(
      Connection connection, boolean waitsForLocks, String insert, Object... values)
      throws SQLException {
    Optional<SqlChange> keyQuery = ClaimedTable.selectByKeyOf(insert, values);
    if (keyQuery.isEmpty()) {
      return super.insertIfAbsent(connection, insert, values);
    }
    String lockName = Sha256.hex(connection.getCatalog() + keyQuery.get());
    if (queryLongs(
                connection,
                "SELECT GET_LOCK(?, %s)"
                    .formatted(waitsForLocks ? "@@innodb_lock_wait_timeout" : "0"),
                lockName)
            .get(0)
        != 1) {
      throw new SQLException("Another transaction is inserting this key", LOCK_NOT_AVAILABLE);
    }
    try {
      // A shared lock stays in the index that covers the query.
      String waitingLock =
          ClaimedTable.leavesWinnerUnlocked(insert) ? " LOCK IN SHARE MODE" : " FOR UPDATE";
      return exists(connection, keyQuery.get(), waitsForLocks ? waitingLock : " FOR UPDATE NOWAIT")
          ? 0
          : super.insertIfAbsent(connection, insert, values);
    } finally {
      queryLongs(connection, "SELECT RELEASE_LOCK(?)", lockName);
    }
  }

  @Override
  public Claim claimByUpdate(Connection connection, String update, Duration wait, Object... values)
      throws SQLException {
    return claimWithTimeout(wait, connection, () -> update(connection, update, values));
  }

  private static Claim claimWithTimeout(Duration wait, Connection connection, ClaimStatement claim)
      throws SQLException {
    long previousTimeoutSeconds =
        queryLongs(connection, "SELECT @@innodb_lock_wait_timeout").get(0);
    update(connection, "SET innodb_lock_wait_timeout = " + Math.max(1, wait.toSeconds()));
    try {
      return runClaim(claim);
    } finally {
      update(connection, "SET innodb_lock_wait_timeout = " + previousTimeoutSeconds);
    }
  }
}
