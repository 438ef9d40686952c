package org.justonce.node.schema;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.flywaydb.core.api.CoreErrorCode;
import org.flywaydb.core.api.ErrorDetails;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.exception.FlywayBlockStatementExecutionException;
import org.justonce.platform.Log;

/**
 * A Flyway callback that keeps PostgreSQL migrations from blocking writers, however long they take.
 *
 * <p>Concurrent indexes are built here, before their migration, whose own statements are then
 * skipped. If such a statement failed in Flyway, it would record a failed migration, and no node
 * would start until somebody repaired the history. This way the migration stays pending, and the
 * next attempt drops the invalid index. The build runs in the session that holds Flyway's lock, so
 * a build that outlives its node keeps the other nodes waiting.
 */
final class OnlineMigration extends BaseCallback {

  static final int LOCK_WAIT_MS = 200;

  private static final Log LOG = Log.of(OnlineMigration.class);

  /** Queries the SQL that restores the timeouts. RESET would lose the values that the pool sets. */
  private static final String RESTORE_TIME_LIMITS =
      "SELECT string_agg(format('SET %s = %s', name, setting), '; ') FROM "
          + MigrationScript.TIMEOUT_SETTINGS;

  private int originalNetworkTimeoutMs;
  private List<MigrationScript.Index> indexes = List.of();

  @Override
  public boolean supports(Event event, Context context) {
    return event == Event.BEFORE_EACH_MIGRATE
        || (event == Event.BEFORE_EACH_MIGRATE_STATEMENT && !indexes.isEmpty())
        || event == Event.AFTER_EACH_MIGRATE
        || event == Event.AFTER_EACH_MIGRATE_ERROR;
  }

  @Override
  public void handle(Event event, Context context) {
    switch (event) {
      case BEFORE_EACH_MIGRATE ->
          prepare(
              context.getConnection(),
              MigrationScript.load(context.getMigrationInfo(), context.getConfiguration()));
      case BEFORE_EACH_MIGRATE_STATEMENT ->
          throw new FlywayBlockStatementExecutionException(
              new ErrorDetails(CoreErrorCode.ERROR, "The index is already built"), event.getId());
      default -> restoreNetworkTimeout(context.getConnection());
    }
  }

  private void prepare(Connection connection, MigrationScript script) {
    indexes = script.concurrentIndexes();
    try {
      originalNetworkTimeoutMs = connection.getNetworkTimeout();
      connection.setNetworkTimeout(Runnable::run, 0);
    } catch (SQLException e) {
      LOG.trace("Cannot lift the socket timeout for a migration", e);
    }
    try {
      if (indexes.isEmpty()) {
        execute(connection, script.preamble(LOCK_WAIT_MS));
      } else {
        buildIndexes(connection);
      }
    } catch (SQLException e) {
      restoreNetworkTimeout(connection);
      throw new FlywayException(e.getMessage(), e);
    }
  }

  /** Runs without timeouts, because a waiting concurrent build blocks no writer. */
  private void buildIndexes(Connection connection) throws SQLException {
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(true);
    String restoreTimeLimits = queryString(connection, RESTORE_TIME_LIMITS);
    try {
      execute(connection, MigrationScript.DISABLE_TIMEOUTS);
      for (MigrationScript.Index index : indexes) {
        LOG.info(
            "Building the index %s. Writers go on; older transactions, such as a backup, delay the build"
                .formatted(index.name()));
        String dropLeftover = queryString(connection, index.invalidIndexQuery());
        if (dropLeftover != null) {
          execute(connection, dropLeftover);
        }
        execute(connection, index.createSql());
      }
    } finally {
      if (!connection.isClosed()) {
        execute(connection, restoreTimeLimits);
        connection.setAutoCommit(autoCommit);
      }
    }
  }

  private void restoreNetworkTimeout(Connection connection) {
    try {
      connection.setNetworkTimeout(Runnable::run, originalNetworkTimeoutMs);
    } catch (SQLException e) {
      LOG.trace("Cannot restore the socket timeout after a migration", e);
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Returns null if the query finds no row. */
  static String queryString(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      return row.next() ? row.getString(1) : null;
    }
  }
}
