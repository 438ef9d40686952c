package org.justonce.node.schema;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.configuration.Configuration;

/**
 * A PostgreSQL migration, and the extra SQL that lets it run without blocking writers. Both the
 * server and {@code migrate --sql} use that SQL.
 *
 * @param text the script, with its placeholders replaced
 * @param preparation the file of the same name in {@code sql/before}, or empty. It repairs a
 *     released migration, whose checksum must not change
 */
record MigrationScript(String text, String preparation) {

  /** The timeouts that would abort a long migration. Older PostgreSQL versions lack some. */
  static final String TIMEOUT_SETTINGS =
      "pg_settings WHERE name IN ('lock_timeout', 'statement_timeout', 'transaction_timeout')";

  static final String DISABLE_TIMEOUTS =
      "SELECT set_config(name, '0', false) FROM " + TIMEOUT_SETTINGS;

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(\\w+)}");
  private static final Pattern STRING_OR_COMMENT = Pattern.compile("('[^']*')|--.*");
  private static final Pattern STATEMENT = Pattern.compile("(?:'[^']*+'|[^;']++)++");

  private static final Pattern CREATE_INDEX =
      Pattern.compile("(?i)(CREATE (?:UNIQUE )?INDEX) (?:CONCURRENTLY )?(\\w+) (ON .+)");

  private static final Pattern CREATED_TABLE = Pattern.compile("(?i)\\bCREATE TABLE (\\w+)");

  private static final Pattern LOCKED_RELATION =
      Pattern.compile(
          "(?i)\\b(?:(?:ALTER|DROP) (?:TABLE|INDEX)(?: IF EXISTS)?|(?:INDEX \\w+|TRIGGER \\w+ [\\w ]+?) ON|REFERENCES) (\\w+)");

  /**
   * Autovacuum yields to a session that has waited for {@code deadlock_timeout}, which is too long
   * to hold up writers. SHARE UPDATE EXCLUSIVE conflicts with autovacuum, but with no writer.
   *
   * <p>Source: PostgreSQL documentation, "The Autovacuum Daemon".
   */
  private static final String PREAMBLE =
      """
      SET LOCAL statement_timeout = 0;
      DO $$ DECLARE changed regclass; BEGIN
        PERFORM set_config(name, '0', true) FROM %s;
        PERFORM set_config('lock_timeout', (setting::int + 2000)::text, true) FROM pg_settings WHERE name = 'deadlock_timeout';
        FOR changed IN SELECT coalesce(indrelid::regclass, named) FROM unnest('{%s}'::text[]) AS name
            JOIN to_regclass(name) AS named ON named IS NOT NULL LEFT JOIN pg_index ON indexrelid = named LOOP
          EXECUTE format('LOCK TABLE %%s IN SHARE UPDATE EXCLUSIVE MODE', changed);
        END LOOP;
        SET LOCAL lock_timeout = %d;
      END $$""";

  /**
   * An index that is built concurrently, outside any transaction.
   *
   * @param createSql the statement, which does nothing if an earlier attempt has built the index
   */
  record Index(String name, String createSql) {

    /** A query that returns a DROP statement if an interrupted build has left an invalid index. */
    String invalidIndexQuery() {
      return "SELECT 'DROP INDEX CONCURRENTLY %1$s' FROM pg_index WHERE indexrelid = to_regclass('%1$s') AND NOT indisvalid"
          .formatted(name);
    }
  }

  static MigrationScript load(MigrationInfo migration, Configuration configuration) {
    String path = configuration.getLocations()[0].getRootPath() + "/" + migration.getScript();
    return new MigrationScript(
        fromSource(read(path, configuration), configuration.getPlaceholders()).text(),
        read("sql/before/" + migration.getScript(), configuration).strip());
  }

  /** Returns the empty string if there is no such file. */
  private static String read(String path, Configuration configuration) {
    try (InputStream file = configuration.getClassLoader().getResourceAsStream(path)) {
      return file == null ? "" : new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static MigrationScript fromSource(String source, Map<String, String> placeholders) {
    return new MigrationScript(
        PLACEHOLDER.matcher(source.strip()).replaceAll(name -> placeholders.get(name.group(1))),
        "");
  }

  /** The script's statements, each on one line and without comments. */
  List<String> statements() {
    return STATEMENT
        .matcher(STRING_OR_COMMENT.matcher(text).replaceAll("$1"))
        .results()
        .map(statement -> statement.group().replaceAll("\\s+", " ").strip())
        .filter(statement -> !statement.isEmpty())
        .toList();
  }

  /** The script's indexes if it only creates indexes, with or without CONCURRENTLY; else empty. */
  List<Index> concurrentIndexes() {
    List<Matcher> statements = statements().stream().map(CREATE_INDEX::matcher).toList();
    return statements.stream().allMatch(Matcher::matches)
        ? statements.stream().map(MigrationScript::index).toList()
        : List.of();
  }

  private static Index index(MatchResult create) {
    return new Index(
        create.group(2),
        "%s CONCURRENTLY IF NOT EXISTS %s %s"
            .formatted(create.group(1), create.group(2), create.group(3)));
  }

  /**
   * The first statements of the migration's transaction. They lift the timeouts, make autovacuum
   * release the tables, limit the wait for locks that block writers, and run the preparation.
   */
  String preamble(int lockWaitMs) {
    String names = lockedRelations().collect(Collectors.joining(","));
    return PREAMBLE.formatted(TIMEOUT_SETTINGS, names, lockWaitMs)
        + (preparation.isEmpty() ? "" : ";\n" + preparation);
  }

  /** The tables and indexes that the script changes or references. */
  Stream<String> lockedRelations() {
    return names(LOCKED_RELATION);
  }

  Stream<String> createdTables() {
    return names(CREATED_TABLE);
  }

  private Stream<String> names(Pattern pattern) {
    return pattern
        .matcher(String.join("; ", statements()))
        .results()
        .map(name -> name.group(1))
        .distinct();
  }
}
