package org.justonce.node.schema;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.output.ValidateOutput;
import org.justonce.setting.CheckReport;

/** Predicts from PostgreSQL's catalog whether a start could migrate and use the tables. */
record SchemaCheck(Catalog catalog, CheckReport report) {

  private static final String MIGRATIONS = "migrations";
  private static final List<String> HISTORY = List.of(SchemaMigration.HISTORY);

  /** Flyway does not begin in a schema that has relations, except those of extensions. */
  private static final String FOREIGN_RELATION =
      """
      SELECT min(relname::text) FROM pg_class c
      WHERE relnamespace = to_regnamespace(quote_ident(current_schema())) AND relkind IN ('r', 'v', 'S')
        AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = c.oid AND deptype = 'e') AND to_regclass('schema_history') IS NULL""";

  /** The condition under which PostgreSQL rejects an UPDATE or DELETE of the table {@code c}. */
  private static final String PUBLISHED_WITHOUT_IDENTITY =
      """
      relreplident <> 'f' AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid
          AND CASE relreplident WHEN 'd' THEN indisprimary WHEN 'i' THEN indisreplident END)
        AND name IN (SELECT tablename FROM pg_publication_tables JOIN pg_publication USING (pubname)
          WHERE schemaname = current_schema() AND (pubupdate OR pubdelete))""";

  /** Running nodes post each entry within seconds. */
  private static final String UNPOSTED_SINCE =
      """
      SELECT min(booked_at) FROM journal_entry, journal_head
      WHERE entry_number IS NULL AND is_backfilled = 1 AND booked_at < now() - interval '1 minute'""";

  /** Returns whether both the rights and the migrations have passed. */
  boolean run() {
    Flyway flyway;
    MigrationInfoService history;
    try {
      catalog.requireRights(HISTORY, "SELECT");
      flyway =
          Flyway.configure(new MigrationClassLoader())
              .configuration(SchemaMigration.schema(catalog.database()).getConfiguration())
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
    report.test("publications", () -> publications(tables, pending));
    if (hasRights && canMigrate && tables.contains("journal_entry")) {
      report.test("journal", this::journal);
    }
    return hasRights && canMigrate;
  }

  private String journal() throws SQLException {
    String since = catalog.query(UNPOSTED_SINCE);
    if (since == null) {
      return "no entry waits to be posted";
    }
    report.warn("journal", "entries since " + since + " are not posted. See the health of a node");
    return "its tables are readable";
  }

  private String publications(List<String> tables, List<MigrationScript> pending)
      throws SQLException {
    String unchangeable = catalog.filter(tables, PUBLISHED_WITHOUT_IDENTITY);
    if (unchangeable == null) {
      return "no published table lacks a replica identity";
    }
    String problem =
        "these published tables lack a replica identity, so updates fail: " + unchangeable;
    String upgrade = pending.stream().map(MigrationScript::text).collect(Collectors.joining());
    if (Stream.of(unchangeable.split(", ")).allMatch(name -> upgrade.contains(name + " REPLICA"))) {
      report.warn("publications", problem);
      return "the pending migrations add the replica identities";
    }
    throw new IllegalStateException(
        Stream.of(unchangeable.split(", "))
            .map("ALTER TABLE %s REPLICA IDENTITY FULL;"::formatted)
            .collect(Collectors.joining(" ", problem + ". Have their owner run: ", "")));
  }

  static List<MigrationScript> scripts(Flyway flyway, MigrationInfo[] migrations) {
    return Stream.of(migrations)
        .filter(
            migration -> migration.getState().isResolved() && !migration.getType().isSynthetic())
        .map(migration -> MigrationScript.load(migration, flyway.getConfiguration()))
        .toList();
  }

  private String rights(List<String> tables, List<MigrationScript> pending) throws SQLException {
    catalog.requireRightsOfANode(tables);
    if (pending.isEmpty()) {
      return "the user may read and write all %d tables".formatted(tables.size());
    }
    List<String> changed = pending.stream().flatMap(MigrationScript::lockedRelations).toList();
    boolean creates =
        pending.stream()
            .flatMap(script -> script.statements().stream())
            .anyMatch(sql -> sql.startsWith("CREATE"));
    if ((creates
            && catalog.query("SELECT 1 WHERE NOT has_schema_privilege(current_schema(), 'CREATE')")
                != null)
        || catalog.filter(changed, "NOT pg_has_role(relowner, 'USAGE')") != null) {
      throw new IllegalStateException(MissingPrivilege.upgradeAdvice(catalog.database()));
    }
    catalog.requireRights(HISTORY, "INSERT");
    return "the user may apply the pending migrations";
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
    String foreign = catalog.query(FOREIGN_RELATION);
    if (foreign != null) {
      throw new IllegalStateException(
          "the schema has no migration history, but is not empty: it has %s. Set JUSTONCE_DB_NAME to an empty database"
              .formatted(foreign));
    }
    String missing = catalog.filter(tables, "c.oid IS NULL");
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
}
