package org.justonce.platform;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

/** Claims on PostgreSQL: statements that wait for a rival for a short time only. */
final class PostgresClaims {

  /** What the sessions of this server have; known with the first claim. */
  private volatile String lockTimeout;

  /** As {@link Database#claimByInsert}, for an insert that does nothing on a conflict. */
  Claim byInsert(Connection connection, String insert, Duration wait, Object... values)
      throws SQLException {
    try (var statement = connection.prepareStatement(limited(connection, insert, wait))) {
      return outcome(SqlDialect.bind(statement, values));
    } catch (SQLException e) {
      if (isTimeout(e) && PostgresErrorContext.mayNameARow(e)) {
        return Claim.HELD;
      }
      throw e;
    }
  }

  /** Where others wait already the row is not named, so any wait counts as one for the row. */
  Claim byUpdate(Connection connection, String update, Duration wait, Object... values)
      throws SQLException {
    try (var statement = connection.prepareStatement(limited(connection, update, wait))) {
      return outcome(SqlDialect.bind(statement, values));
    } catch (SQLException e) {
      if (isTimeout(e)) {
        return Claim.HELD;
      }
      throw e;
    }
  }

  /**
   * One round trip: the driver sends the statements together. The last one names the time, since a
   * session that has set its own does not get that back by DEFAULT.
   */
  private String limited(Connection connection, String sql, Duration wait) throws SQLException {
    return "SET LOCAL lock_timeout = "
        + wait.toMillis()
        + "; "
        + sql
        + "; SET LOCAL lock_timeout = '"
        + lockTimeout(connection)
        + "'";
  }

  /** Runs the statements, and stays at the result of the claim. */
  private static Claim outcome(PreparedStatement limited) throws SQLException {
    limited.execute();
    limited.getMoreResults();
    return limited.getUpdateCount() == 1 ? Claim.WON : Claim.LOST;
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
