package org.justonce.node.schema;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.justonce.dialect.SqlDialect;

/**
 * Checks at startup that the database is usable. In particular, each connection must keep its own
 * PostgreSQL session, which holds timeouts, prepared statements and the migration lock.
 */
final class SessionCheck {

  private static final int PID_COMPARISONS = 5;

  private SessionCheck() {}

  /**
   * Throws {@link IllegalStateException} if connections share or switch sessions, or if {@link
   * DatabaseEncoding#check} or {@link MissingPrivilege#requireSchema} fails. Warns of a {@link
   * DistributedEngine}.
   */
  static void verify(DataSource dataSource) throws SQLException {
    try (Connection first = dataSource.getConnection()) {
      DatabaseEncoding.check(first);
      if (SqlDialect.of(first).isRemote()) { // The database is PostgreSQL, not the embedded Derby.
        DistributedEngine.warnIfUsed(first);
        MissingPrivilege.requireSchema(first);
        requireDedicatedSession(first, dataSource);
      }
    }
  }

  private static void requireDedicatedSession(Connection first, DataSource dataSource)
      throws SQLException {
    try (Connection second = dataSource.getConnection()) {
      int firstPid = backendPid(first);
      for (int i = 0; i < PID_COMPARISONS; i++) {
        if (backendPid(second) == firstPid || backendPid(first) != firstPid) {
          throw new IllegalStateException(
              "A pooler in front of PostgreSQL shares sessions between connections. Set pool_mode = session in PgBouncer, or connect to PostgreSQL itself");
        }
      }
    }
  }

  private static int backendPid(Connection connection) throws SQLException {
    return Integer.parseInt(OnlineMigration.queryString(connection, "SELECT pg_backend_pid()"));
  }
}
