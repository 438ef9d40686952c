package org.justonce.dialect;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Claims a row on PostgreSQL by inserting or updating it. The result is WON if the row changed,
 * LOST if not, and HELD if a concurrent transaction still locks the row after a short wait.
 */
final class PostgresClaims {

  /** The sessions' normal {@code lock_timeout}, read during the first claim. */
  private volatile String lockTimeout;

  /** Runs an INSERT ... ON CONFLICT DO NOTHING. Only a timeout on a row lock counts as held. */
  Claim byInsert(Connection connection, String insert, Duration wait, Object... values)
      throws SQLException {
    try (var statement = connection.prepareStatement(withLockTimeout(connection, insert, wait))) {
      return execute(SqlDialect.bind(statement, values));
    } catch (SQLException e) {
      if (isTimeout(e) && PostgresErrorContext.mayNameARow(e)) {
        return Claim.HELD;
      }
      throw e;
    }
  }

  /** Any lock timeout means that the row is held: with several waiters, the error names no row. */
  Claim byUpdate(Connection connection, String update, Duration wait, Object... values)
      throws SQLException {
    try (var statement = connection.prepareStatement(withLockTimeout(connection, update, wait))) {
      return execute(SqlDialect.bind(statement, values));
    } catch (SQLException e) {
      if (isTimeout(e)) {
        return Claim.HELD;
      }
      throw e;
    }
  }

  /**
   * Wraps the SQL in statements that set and restore the lock timeout, all in one round trip. The
   * old value is spelled out, because DEFAULT would not restore a value that the session has set.
   */
  private String withLockTimeout(Connection connection, String sql, Duration wait)
      throws SQLException {
    return "SET LOCAL lock_timeout = "
        + wait.toMillis()
        + "; "
        + sql
        + "; SET LOCAL lock_timeout = '"
        + lockTimeout(connection)
        + "'";
  }

  /** Runs the statements, and reads the update count of the second, which is the claim. */
  private static Claim execute(PreparedStatement statement) throws SQLException {
    statement.execute();
    statement.getMoreResults();
    Claim claim = statement.getUpdateCount() == 1 ? Claim.WON : Claim.LOST;
    // Open Liberty caches no statement with an unread result, so each claim would be planned anew.
    statement.getMoreResults();
    return claim;
  }

  private String lockTimeout(Connection connection) throws SQLException {
    if (lockTimeout == null) {
      try (var statement = connection.createStatement();
          ResultSet row = statement.executeQuery("SHOW lock_timeout")) {
        row.next();
        lockTimeout = row.getString(1);
      }
    }
    return lockTimeout;
  }

  private static boolean isTimeout(SQLException failure) {
    return SqlDialect.LOCK_NOT_AVAILABLE.equals(failure.getSQLState());
  }
}
