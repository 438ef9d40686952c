package org.justonce.it.compat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.Rows;
import org.justonce.it.rig.ServerSetup;

/** A PostgreSQL database whose snapshot is an SQL script. */
record StoredPostgres(PostgresDatabase database) implements StoredDatabase {

  private static final String TABLES =
      """
      SELECT quote_ident(tablename) FROM pg_tables WHERE schemaname = 'public' ORDER BY tablename""";

  private static final String COLUMNS =
      """
      SELECT quote_ident(attname) || ' ' || format_type(atttypid, atttypmod)
        || coalesce(' DEFAULT ' || pg_get_expr(adbin, adrelid), '')
        || CASE WHEN attnotnull THEN ' NOT NULL' ELSE '' END
      FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
      WHERE attrelid = CAST(? AS regclass) AND attnum > 0 AND NOT attisdropped ORDER BY attnum""";

  private static final String VALUES =
      """
      SELECT string_agg('quote_nullable(' || quote_ident(attname) || ')', ', ' ORDER BY attnum)
      FROM pg_attribute
      WHERE attrelid = CAST(? AS regclass) AND attnum > 0 AND NOT attisdropped""";

  /** Foreign keys come last. */
  private static final String CONSTRAINTS =
      """
      SELECT format('ALTER TABLE %s ADD CONSTRAINT %I %s', CAST(conrelid AS regclass), conname,
        pg_get_constraintdef(oid))
      FROM pg_constraint WHERE connamespace = CAST('public' AS regnamespace)
      ORDER BY contype = 'f', conname""";

  private static final String INDEXES =
      """
      SELECT indexdef FROM pg_indexes
      WHERE schemaname = 'public' AND indexname NOT IN (SELECT conname FROM pg_constraint)
      ORDER BY indexname""";

  private static final String OPTIONS =
      """
      SELECT format('ALTER TABLE %I SET (%s)', relname, array_to_string(reloptions, ', ')) FROM pg_class
      WHERE relnamespace = CAST('public' AS regnamespace) AND relkind = 'r' AND reloptions IS NOT NULL
      ORDER BY relname""";

  @Override
  public ServerSetup server(String name, Path war) {
    return ServerSetup.postgres(name, war, database);
  }

  @Override
  public void change(Consumer<DataSource> work) {
    work.accept(database.dataSource());
  }

  @Override
  public void save(Path snapshotFolder) {
    Rows rows = database.rows();
    List<String> script = new ArrayList<>();
    for (String table : rows.run(TABLES)) {
      script.add(
          "CREATE TABLE %s (\n  %s)"
              .formatted(table, String.join(",\n  ", rows.run(COLUMNS, table))));
      String values = rows.run(VALUES, table).get(0);
      rows.run("SELECT concat_ws(', ', %s) FROM %s".formatted(values, table)).stream()
          .map(row -> "INSERT INTO %s VALUES (%s)".formatted(table, row))
          .forEach(script::add);
    }
    script.addAll(rows.run(CONSTRAINTS));
    script.addAll(rows.run(INDEXES));
    script.addAll(rows.run(OPTIONS));
    try {
      Files.writeString(file(snapshotFolder), String.join(";\n", script) + ";\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs the script as the application's user, who must own the tables to migrate them. */
  @Override
  public void load(Path snapshotFolder) {
    try {
      String script = Files.readString(file(snapshotFolder));
      database.rows().run("SET ROLE " + PostgresDatabase.USER + ";\n" + script);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path file(Path snapshotFolder) {
    return snapshotFolder.resolve("database.sql");
  }
}
