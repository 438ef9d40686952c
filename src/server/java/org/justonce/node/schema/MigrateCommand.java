package org.justonce.node.schema;

import java.sql.SQLException;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.justonce.setting.CheckSettings;

/** Implements {@code java -jar justonce-server.jar migrate} for PostgreSQL. */
public final class MigrateCommand {

  /** Creates the history table exactly as Flyway would. */
  private static final String CREATE_HISTORY =
      """
      CREATE TABLE IF NOT EXISTS schema_history (
        installed_rank INT CONSTRAINT schema_history_pk PRIMARY KEY, version VARCHAR(50), description VARCHAR(200) NOT NULL,
        type VARCHAR(20) NOT NULL, script VARCHAR(1000) NOT NULL, checksum INTEGER, installed_by VARCHAR(100) NOT NULL,
        installed_on TIMESTAMP NOT NULL DEFAULT now(), execution_time INTEGER NOT NULL, success BOOLEAN NOT NULL);
      CREATE INDEX IF NOT EXISTS schema_history_s_idx ON schema_history (success);
      """;

  /** Runs before its migration, so that a second run of the script fails on the duplicate rank. */
  private static final String INSERT_HISTORY_ROW =
      "INSERT INTO schema_history VALUES (%d, '%s', '%s', 'SQL', '%s', %d, current_user, now(), 0, TRUE);";

  /** As liberty/db-postgres.xml does on each connection. */
  private static final String COMMIT_DURABLY =
      "SELECT set_config('synchronous_commit', CASE current_setting('synchronous_commit') WHEN 'remote_apply' THEN 'remote_apply' ELSE 'on' END, false)";

  /** Longer than the lock wait of a migration at startup, since psql does not retry. */
  private static final int LOCK_WAIT_MS = 1000;

  private MigrateCommand() {}

  /** Returns the SQL of the pending migrations, or applies them and returns a status line. */
  public static String run(CheckSettings settings, boolean printsSql) throws SQLException {
    System.setProperty("java.util.logging.SimpleFormatter.format", "%5$s%n");
    DataSource dataSource =
        DatabaseCheck.dataSource(
            settings, DatabaseCheck.hosts(settings), "&targetServerType=primary");

    SessionCheck.verify(dataSource);
    Flyway flyway = SchemaMigration.configure(dataSource).initSql(COMMIT_DURABLY).load();
    if (printsSql) {
      return sql(flyway);
    }
    SchemaUpgrade.apply(flyway);
    return "The schema has version " + flyway.info().current().getVersion() + "\n";
  }

  private static String sql(Flyway flyway) {
    MigrationInfo[] pending = flyway.info().pending();
    if (pending.length == 0) {
      return "-- The schema is up to date.\n";
    }
    int rank =
        Stream.of(flyway.info().applied())
            .mapToInt(MigrationInfo::getInstalledRank)
            .max()
            .orElse(0);
    StringBuilder sql =
        new StringBuilder(
            "-- For psql: no migration may follow one that has failed.\n\\set ON_ERROR_STOP on\nSET timezone = 'UTC';\n"
                + COMMIT_DURABLY
                + ";\n"
                + MigrationScript.DISABLE_TIMEOUTS
                + ";\n"
                + CREATE_HISTORY);
    for (MigrationInfo step : pending) {
      rank++;
      String historyInsert =
          INSERT_HISTORY_ROW.formatted(
              rank, step.getVersion(), step.getDescription(), step.getScript(), step.getChecksum());
      sql.append(sql(MigrationScript.load(step, flyway.getConfiguration()), historyInsert));
    }
    return sql.toString();
  }

  private static String sql(MigrationScript script, String historyInsert) {
    StringBuilder sql = new StringBuilder("\nBEGIN;\n" + historyInsert + "\n");
    if (script.concurrentIndexes().isEmpty()) {
      return sql + script.preamble(LOCK_WAIT_MS) + ";\n" + script.text() + "\nCOMMIT;\n";
    }
    sql.append("ROLLBACK; -- the row is stored when the indexes are built\n");
    for (MigrationScript.Index index : script.concurrentIndexes()) {
      sql.append(index.invalidIndexQuery() + " \\gexec\n" + index.createSql() + ";\n");
    }
    return sql + historyInsert + "\n";
  }
}
