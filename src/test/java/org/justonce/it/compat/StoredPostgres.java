package org.justonce.it.compat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.justonce.fixture.Rows;
import org.justonce.fixture.UncheckedIo;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;

/** A PostgreSQL database whose snapshot is an SQL script. */
record StoredPostgres(PostgresDatabase database) implements StoredDatabase {

  private static final String TABLE_NAMES_QUERY =
      """
      SELECT quote_ident(tablename) FROM pg_tables WHERE schemaname = 'public' ORDER BY tablename""";

  private static final String COLUMN_DDL_QUERY =
      """
      SELECT quote_ident(attname) || ' ' || format_type(atttypid, atttypmod)
        || coalesce(' DEFAULT ' || pg_get_expr(adbin, adrelid), '')
        || CASE WHEN attnotnull THEN ' NOT NULL' ELSE '' END
      FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
      WHERE attrelid = CAST(? AS regclass) AND attnum > 0 AND NOT attisdropped ORDER BY attnum""";

  private static final String VALUE_EXPRESSIONS_QUERY =
      """
      SELECT string_agg('quote_nullable(' || quote_ident(attname) || ')', ', ' ORDER BY attnum)
      FROM pg_attribute
      WHERE attrelid = CAST(? AS regclass) AND attnum > 0 AND NOT attisdropped""";

  /** Sorts foreign keys last, because they depend on the other constraints. */
  private static final String CONSTRAINT_DDL_QUERY =
      """
      SELECT format('ALTER TABLE %s ADD CONSTRAINT %I %s', CAST(conrelid AS regclass), conname,
        pg_get_constraintdef(oid))
      FROM pg_constraint WHERE connamespace = CAST('public' AS regnamespace)
      ORDER BY contype = 'f', conname""";

  private static final String INDEX_DDL_QUERY =
      """
      SELECT indexdef FROM pg_indexes
      WHERE schemaname = 'public' AND indexname NOT IN (SELECT conname FROM pg_constraint)
      ORDER BY indexname""";

  private static final String TABLE_OPTIONS_QUERY =
      """
      SELECT format('ALTER TABLE %I SET (%s)', relname, array_to_string(reloptions, ', ')) FROM pg_class
      WHERE relnamespace = CAST('public' AS regnamespace) AND relkind = 'r' AND reloptions IS NOT NULL
      ORDER BY relname""";

  private static final String REPLICA_IDENTITY_QUERY =
      """
      SELECT format('ALTER TABLE %I REPLICA IDENTITY FULL', relname) FROM pg_class
      WHERE relnamespace = CAST('public' AS regnamespace) AND relreplident = 'f' ORDER BY relname""";

  private static final String FUNCTION_DDL_QUERY =
      """
      SELECT pg_get_functiondef(oid) FROM pg_proc
      WHERE pronamespace = CAST('public' AS regnamespace) ORDER BY proname""";

  /** The script creates the triggers last, so that they do not count the restored rows again. */
  private static final String TRIGGER_DDL_QUERY =
      "SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal ORDER BY tgname";

  @Override
  public ServerSetup serverSetup(String name, Path war) {
    return ServerSetup.postgres(name, war, database);
  }

  @Override
  public void withDataSource(Consumer<DataSource> work) {
    work.accept(database.dataSource());
  }

  @Override
  public void save(Path snapshotFolder) {
    Rows rows = database.rows();
    List<String> script = new ArrayList<>();
    for (String table : rows.run(TABLE_NAMES_QUERY)) {
      script.add(
          "CREATE TABLE %s (\n  %s)"
              .formatted(table, String.join(",\n  ", rows.run(COLUMN_DDL_QUERY, table))));
      String values = rows.run(VALUE_EXPRESSIONS_QUERY, table).get(0);
      rows.run("SELECT concat_ws(', ', %s) FROM %s".formatted(values, table)).stream()
          .map(row -> "INSERT INTO %s VALUES (%s)".formatted(table, row))
          .forEach(script::add);
    }
    script.addAll(rows.run(CONSTRAINT_DDL_QUERY));
    script.addAll(rows.run(INDEX_DDL_QUERY));
    script.addAll(rows.run(TABLE_OPTIONS_QUERY));
    script.addAll(rows.run(REPLICA_IDENTITY_QUERY));
    script.addAll(rows.run(FUNCTION_DDL_QUERY));
    script.addAll(rows.run(TRIGGER_DDL_QUERY));
    UncheckedIo.run(
        () -> Files.writeString(scriptFile(snapshotFolder), String.join(";\n", script) + ";\n"));
  }

  /** Runs the script as the application's user, who must own the tables to migrate them. */
  @Override
  public void load(Path snapshotFolder) {
    String script = UncheckedIo.get(() -> Files.readString(scriptFile(snapshotFolder)));
    database.rows().run("SET ROLE " + PostgresDatabase.USER + ";\n" + script);
  }

  private static Path scriptFile(Path snapshotFolder) {
    return snapshotFolder.resolve("database.sql");
  }
}
