package org.justonce.application.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.output.ValidateOutput;
import org.justonce.setting.CheckReport;

/** Predicts from PostgreSQL's catalog whether a start could migrate and use the tables. */
record SchemaCheck(DataSource database, CheckReport report) {

  private static final String MIGRATIONS = "migrations";
  private static final List<String> HISTORY = List.of(SchemaMigration.HISTORY);

  /** Flyway does not begin in a schema that has relations, except those of extensions. */
  private static final String FOREIGN_RELATION =
      """
      SELECT min(relname::text) FROM pg_class c
      WHERE relnamespace = to_regnamespace(quote_ident(current_schema())) AND relkind IN ('r', 'v', 'S')
        AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = c.oid AND deptype = 'e') AND to_regclass('schema_history') IS NULL""";

  /** Returns whether both the rights and the migrations have passed. */
  boolean run() {
    Flyway flyway;
    MigrationInfoService history;
    try {
      requireRights(HISTORY, "SELECT");
      flyway =
          Flyway.configure(new MigrationClassLoader())
              .configuration(SchemaMigration.schema(database).getConfiguration())
              .ignoreMigrationPatterns("*:future", "*:pending")
              .load();
      history = flyway.info();
    } catch (SQLException | RuntimeException e) {
      report.fail("rights", String.valueOf(e.getMessage()));
      report.skip(MIGRATIONS, "their history is not readable");
      return false;
    }
    List<MigrationScript> applied = scripts(flyway, history.applied());
    List<MigrationScript> pending = scripts(flyway, history.pending());
    List<String> tables = applied.stream().flatMap(MigrationScript::createdTables).toList();
    boolean hasRights = report.test("rights", () -> rights(tables, pending));
    boolean canMigrate = report.test(MIGRATIONS, () -> migrations(flyway, history, tables));
    if (Stream.of(history.applied()).anyMatch(migration -> !migration.getState().isResolved())
        && canMigrate) {
      report.warn(MIGRATIONS, "the schema is newer than this jar. Go back by one release at most");
    }
    return hasRights && canMigrate;
  }

  private static List<MigrationScript> scripts(Flyway flyway, MigrationInfo[] migrations) {
    return Stream.of(migrations)
        .filter(
            migration -> migration.getState().isResolved() && !migration.getType().isSynthetic())
        .map(migration -> MigrationScript.load(migration, flyway.getConfiguration()))
        .toList();
  }

  private String rights(List<String> tables, List<MigrationScript> pending) throws SQLException {
    requireRights(tables, "SELECT", "INSERT", "UPDATE", "DELETE");
    if (pending.isEmpty()) {
      return "the user may read and write all %d tables".formatted(tables.size());
    }
    List<String> changed = pending.stream().flatMap(MigrationScript::lockedRelations).toList();
    boolean creates =
        pending.stream()
            .flatMap(script -> script.statements().stream())
            .anyMatch(sql -> sql.startsWith("CREATE"));
    if ((creates
            && query("SELECT 1 WHERE NOT has_schema_privilege(current_schema(), 'CREATE')") != null)
        || filter(changed, "NOT pg_has_role(relowner, 'USAGE')") != null) {
      throw new IllegalStateException(MissingPrivilege.upgradeAdvice(database));
    }
    requireRights(HISTORY, "INSERT");
    return "the user may apply the pending migrations";
  }

  private void requireRights(List<String> tables, String... rights) throws SQLException {
    String denied =
        filter(
            tables,
            Stream.of(rights)
                .map(right -> "NOT has_table_privilege(c.oid, '" + right + "')")
                .collect(Collectors.joining(" OR ")));
    if (denied != null) {
      throw new IllegalStateException(
          "the user lacks rights on tables. Have their owner run: GRANT %s ON %s TO %s;"
              .formatted(
                  String.join(", ", rights), denied, query("SELECT quote_ident(current_user)")));
    }
  }

  private String migrations(Flyway flyway, MigrationInfoService history, List<String> tables)
      throws SQLException {
    List<ValidateOutput> invalid = flyway.validateWithResult().invalidMigrations;
    if (!invalid.isEmpty()) {
      // The later lines of Flyway's messages advise its repair command, which would hide the fault.
      throw new IllegalStateException(
          invalid.stream()
                  .map(migration -> migration.errorDetails.errorMessage)
                  .map(message -> message.replaceFirst("(?s)\\.?(\\R.*)?$", ""))
                  .collect(Collectors.joining("; "))
              + ". Use the jar that made this schema, or restore a backup");
    }
    String foreign = query(FOREIGN_RELATION);
    if (foreign != null) {
      throw new IllegalStateException(
          "the schema has no migration history, but is not empty: it has %s. Set JUSTONCE_DB_NAME to an empty database"
              .formatted(foreign));
    }
    String missing = filter(tables, "c.oid IS NULL");
    if (missing != null) {
      throw new IllegalStateException("tables are missing: " + missing + ". Restore a backup");
    }
    return "%s, %d pending"
        .formatted(
            history.current() == null
                ? "no tables yet"
                : "version " + history.current().getVersion(),
            history.pending().length);
  }

  /** Lists those of the tables and indexes that meet the condition; null if none does. */
  private String filter(List<String> relations, String condition) throws SQLException {
    return query(
        "SELECT string_agg(name, ', ' ORDER BY name) FROM unnest('{%s}'::text[]) name LEFT JOIN pg_class c ON c.oid = to_regclass(name) WHERE %s"
            .formatted(String.join(",", relations), condition));
  }

  /** Returns null if the query finds no row. */
  private String query(String sql) throws SQLException {
    try (Connection connection = database.getConnection()) {
      return OnlineMigration.queryString(connection, sql);
    }
  }
}
