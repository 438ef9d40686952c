package org.justonce.node.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.database.postgresql.PostgreSQLConfigurationExtension;
import org.justonce.dialect.SqlDialect;
import org.justonce.dialect.StoreFailure;
import org.justonce.node.WorkAtStart;
import org.justonce.platform.Database;
import org.justonce.platform.Log;

/**
 * Applies migrations to a database that is in use.
 *
 * <p>On PostgreSQL, statements queue behind a waiting ALTER TABLE, and a backup holds its locks
 * until it ends. So a migration waits only briefly for a lock, and is then rolled back. It is
 * retried each second without limit, and writers get through between the attempts.
 */
final class SchemaUpgrade {

  private static final Log LOG = Log.of(SchemaUpgrade.class);

  /** Muted during an upgrade: Flyway logs every attempt, and failures that it also throws. */
  private static final List<String> FLYWAY_LOGGERS =
      List.of(
          "org.flywaydb.core.FlywayExecutor",
          "org.flywaydb.core.internal.proprietaryStubs.ErrorOverridesSupportStub",
          "org.flywaydb.core.internal.command.DbValidate",
          "org.flywaydb.core.internal.command.DbMigrate");

  private static final int RETRY_FOREVER = -1;

  /** Sessions of other programs that use a table of this schema. */
  private static final String OTHER_SESSIONS =
      """
      SELECT string_agg(DISTINCT a.application_name || ' (process ' || a.pid || ')', ', ')
      FROM pg_locks l JOIN pg_stat_activity a USING (pid) JOIN pg_class c ON c.oid = l.relation
      WHERE l.granted AND a.datname = current_database()
        AND c.relnamespace = current_schema()::regnamespace
        AND a.application_name NOT IN ('', current_setting('application_name'))""";

  private SchemaUpgrade() {}

  /**
   * Configures Flyway with a session-level lock, for which other nodes wait until the migration
   * ends. A transaction-level lock would keep a transaction idle during the migration, and the
   * database aborts idle transactions.
   */
  static FluentConfiguration configure(
      DataSource dataSource, String location, String historyTable) {
    SqlDialect dialect = dialect(dataSource);
    if (!dialect.isRemote()) {
      // On the embedded Derby, mute Flyway's warning on each connection about an untested version.
      Log.leaveOut("org.flywaydb.core.internal.database.base.Database");
    }
    FluentConfiguration configuration =
        Flyway.configure(new MigrationClassLoader())
            .dataSource(dataSource)
            .locations(location)
            .failOnMissingLocations(true)
            .table(historyTable)
            .placeholders(placeholders(dialect))
            .validateMigrationNaming(true)
            .lockRetryCount(RETRY_FOREVER)
            .cleanDisabled(true);
    configuration
        .getConfigurationExtension(PostgreSQLConfigurationExtension.class)
        .setTransactionalLock(false);
    return dialect.isRemote() ? configuration.callbacks(new OnlineMigration()) : configuration;
  }

  static Map<String, String> placeholders(SqlDialect dialect) {
    Map<String, String> all = new HashMap<>(dialect.schemaPlaceholders());
    all.put("concurrently", dialect.isRemote() ? "CONCURRENTLY" : "");
    return all;
  }

  static SqlDialect dialect(DataSource dataSource) {
    try (Connection connection = dataSource.getConnection()) {
      return SqlDialect.of(connection);
    } catch (SQLException e) {
      throw new IllegalStateException(
          "Cannot reach the database: check that it runs, and check the justonce.db settings", e);
    }
  }

  /**
   * Applies the pending migrations. Waits indefinitely for tables that other sessions use.
   *
   * <p>Transaction: one for each migration, but none for building an index concurrently.
   *
   * @throws FlywayException when a migration fails for another reason; it is rolled back
   */
  static void apply(Flyway migrations) {
    if (migrations.info().pending().length == 0) {
      migrations.migrate();
      return;
    }
    FLYWAY_LOGGERS.forEach(Log::leaveOut);
    try {
      applyPending(migrations);
    } finally {
      FLYWAY_LOGGERS.forEach(Log::leaveNothingOut);
    }
  }

  private static void applyPending(Flyway migrations) {
    for (int attempt = 1; !tryMigrate(migrations); attempt++) {
      if (attempt == 1) {
        LOG.warn(
            "Waiting to upgrade the database schema: a table that changes is in use by "
                + otherSessions(migrations.getConfiguration().getDataSource())
                + ". Trying again until it is free");
      }
      WorkAtStart.pause();
    }
    LOG.info(
        "Applied the migrations of %s up to version %s"
            .formatted(
                migrations.getConfiguration().getTable(),
                migrations.info().current().getVersion()));
  }

  /** Returns false if a migration could not lock a table that is in use. */
  private static boolean tryMigrate(Flyway migrations) {
    try {
      migrations.migrate();
      return true;
    } catch (FlywayException e) {
      if (new Database().classify(e) == StoreFailure.BUSY) {
        return false;
      }
      throw MissingPrivilege.advice(e, migrations.getConfiguration().getDataSource())
          .<RuntimeException>map(IllegalStateException::new)
          .orElse(e);
    }
  }

  private static String otherSessions(DataSource dataSource) {
    try (Connection connection = dataSource.getConnection()) {
      String sessions = OnlineMigration.queryString(connection, OTHER_SESSIONS);
      return sessions == null ? "another session" : sessions;
    } catch (SQLException e) {
      LOG.trace("Cannot tell who uses the tables", e);
      return "another session";
    }
  }
}
