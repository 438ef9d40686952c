package org.justonce.node.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.dialect.SqlDialect;

/**
 * Checks that no new migration blocks a table's writers for a time that grows with the table. A
 * statement passes only if it is known to be harmless on PostgreSQL.
 */
class BlockingMigrationsTest {

  private static final int LAST_EXEMPT_VERSION = 42;

  private static final String COLUMN_TYPE =
      "(SMALLINT|INTEGER|BIGINT|BOOLEAN|DATE|TEXT|BYTEA|(VAR)?CHAR\\(\\d+\\)|TIMESTAMP WITH TIME ZONE)";

  /** ALTER TABLE actions that change only the catalog, as {@link #outline} renders them. */
  private static final String CATALOG_ACTION =
      String.join(
          "|",
          "ADD COLUMN \\w+ "
              + COLUMN_TYPE
              + "( DEFAULT (-?\\d+|''|TRUE|FALSE|CURRENT_TIMESTAMP)| NOT NULL)*",
          "ADD CONSTRAINT \\w+ (CHECK|FOREIGN KEY) [^,]* NOT VALID",
          "ADD CONSTRAINT \\w+ UNIQUE USING INDEX \\w+",
          "DROP (COLUMN|CONSTRAINT) \\w+",
          "ALTER COLUMN \\w+ (DROP NOT NULL|DROP DEFAULT|SET DEFAULT [^,]+)",
          "REPLICA IDENTITY FULL",
          "(RE)?SET \\(\\)");

  private static final Pattern CATALOG_CHANGE =
      Pattern.compile(
          "(?i)ALTER TABLE \\w+ (%1$s)(, (%1$s))*|DROP (TABLE|INDEX) \\w+|CREATE (OR REPLACE )?FUNCTION .*|CREATE TRIGGER .*"
              .formatted(CATALOG_ACTION));

  /** Statements that may read a whole table, but do not lock it against writers. */
  private static final Pattern TABLE_SCAN =
      Pattern.compile(
          "(?i)(INSERT|UPDATE|DELETE|ANALYZE) .*|ALTER TABLE \\w+ VALIDATE CONSTRAINT \\w+"
              + "|DO 'BEGIN IF EXISTS \\(SELECT FROM \\w+\\) THEN ANALYZE [\\w, ]+; END IF; END'");

  /** Changing a function locks no table. */
  private static final Pattern FUNCTION_CHANGE =
      Pattern.compile(
          "DO 'BEGIN EXECUTE format\\(''ALTER FUNCTION [^';]+'', current_schema\\(\\)\\); END'");

  private static final Pattern NEW_TABLE =
      Pattern.compile("(?i)CREATE TABLE (\\w+) \\((?!.*\\bSELECT\\b).*");

  private static final Pattern ALTERED_TABLE =
      Pattern.compile("(?i)(?:ALTER TABLE|CREATE (?:UNIQUE )?INDEX \\w+ ON) (\\w+) .*");

  private static final Pattern INSERT_VALUES = Pattern.compile("(?i)INSERT (?!.*\\bSELECT\\b).*");

  @Test
  void noNewMigrationBlocksWriters() throws Exception {
    File[] files = new File("sql/migration").listFiles((folder, name) -> name.endsWith(".sql"));
    assertThat(files).isNotEmpty();
    for (File file : files) {
      if (Integer.parseInt(file.getName().split("\\D+", -1)[1]) > LAST_EXEMPT_VERSION) {
        assertThat(blockingStatements(Files.readString(file.toPath())))
            .as("%s blocks writers; see ADR 15", file.getName())
            .isEmpty();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE INDEX i ON t (a)",
        "create unique index i on t (a)",
        "ALTER TABLE t ADD COLUMN a INTEGER; CREATE INDEX ${concurrently} i ON t (a)",
        "ALTER TABLE t ADD CONSTRAINT c UNIQUE (a)",
        "ALTER TABLE t ADD CONSTRAINT c CHECK (a > 0)",
        "ALTER TABLE t ADD CONSTRAINT c FOREIGN KEY (a) REFERENCES u (id)",
        "ALTER TABLE t ADD CONSTRAINT c CHECK (a > 0), ADD CONSTRAINT d CHECK (b > 0) NOT VALID",
        "ALTER TABLE t ADD COLUMN a INTEGER UNIQUE",
        "ALTER TABLE t ADD COLUMN a BIGSERIAL",
        "ALTER TABLE t ADD COLUMN a ${timestamp} DEFAULT clock_timestamp()",
        "ALTER TABLE t ALTER COLUMN a SET NOT NULL",
        "ALTER TABLE t ALTER COLUMN a SET DATA TYPE BIGINT",
        "ALTER TABLE t ADD COLUMN a INTEGER; UPDATE t SET a = 1",
        "ALTER TABLE t ADD CONSTRAINT c CHECK (a > 0) NOT VALID; ALTER TABLE t VALIDATE CONSTRAINT c",
        "CREATE TABLE n (a INTEGER REFERENCES t (id)); INSERT INTO n SELECT id FROM t",
        "DO 'BEGIN IF EXISTS (SELECT FROM t) THEN ANALYZE t; LOCK t; END IF; END'",
        "CREATE TRIGGER g AFTER INSERT ON t EXECUTE FUNCTION f(); INSERT INTO n SELECT id FROM t",
        "CLUSTER t USING i"
      })
  void aBlockingMigrationIsDetected(String migration) throws SQLException {
    assertThat(blockingStatements(migration)).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE INDEX ${concurrently} i ON t (a); CREATE UNIQUE INDEX ${concurrently} j ON t (b);",
        "CREATE TABLE n (a INTEGER REFERENCES t (id)); CREATE INDEX i ON n (a); INSERT INTO n VALUES (1)",
        "ALTER TABLE t ADD COLUMN a VARCHAR(9) DEFAULT 'a; b' NOT NULL, DROP COLUMN b",
        "ALTER TABLE t ADD CONSTRAINT c CHECK (a IN (1, 2)) ${not_checked_yet}",
        "ALTER TABLE t SET (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 9)",
        "ALTER TABLE t ADD COLUMN a INTEGER NOT NULL DEFAULT 0",
        "ALTER TABLE t VALIDATE CONSTRAINT c",
        "CREATE TABLE n (a INTEGER); INSERT INTO n SELECT id FROM t",
        "${only_derby} ALTER TABLE t ADD CONSTRAINT c UNIQUE (a);"
      })
  void aHarmlessMigrationPasses(String migration) throws SQLException {
    assertThat(blockingStatements(migration)).isEmpty();
  }

  private static List<String> blockingStatements(String migration) throws SQLException {
    MigrationScript script =
        MigrationScript.fromSource(migration, SchemaUpgrade.placeholders(postgres()));
    List<String> statements = script.statements();
    if (!script.concurrentIndexes().isEmpty()) {
      return statements.stream().filter(sql -> !sql.contains(" CONCURRENTLY ")).toList();
    }
    List<String> newTables = statements.stream().flatMap(sql -> table(NEW_TABLE, sql)).toList();
    List<String> onOldTables =
        statements.stream()
            .filter(
                sql -> !NEW_TABLE.matcher(sql).matches() && !INSERT_VALUES.matcher(sql).matches())
            .filter(sql -> table(ALTERED_TABLE, sql).noneMatch(newTables::contains))
            .toList();
    boolean takesLock =
        onOldTables.stream().anyMatch(TABLE_SCAN.asMatchPredicate().negate())
            || statements.stream().anyMatch(sql -> sql.matches("(?i).* REFERENCES .*"));
    return onOldTables.stream()
        .filter(sql -> !CATALOG_CHANGE.matcher(outline(sql)).matches())
        .filter(FUNCTION_CHANGE.asMatchPredicate().negate())
        .filter(sql -> takesLock || !TABLE_SCAN.matcher(sql).matches())
        .toList();
  }

  private static Stream<String> table(Pattern statement, String sql) {
    return Stream.of(statement.matcher(sql)).filter(Matcher::matches).map(found -> found.group(1));
  }

  /** Empties the statement's string literals and parentheses, except for the length of a type. */
  private static String outline(String sql) {
    return sql.replaceAll("'[^']*'", "''")
        .replaceAll("\\((?!\\d+\\))(?:[^()]|\\((?:[^()]|\\([^()]*\\))*+\\))*+\\)", "()");
  }

  private static SqlDialect postgres() throws SQLException {
    return SqlDialect.of(
        (Connection)
            Proxy.newProxyInstance(
                BlockingMigrationsTest.class.getClassLoader(),
                new Class<?>[] {Connection.class, DatabaseMetaData.class},
                (proxy, method, arguments) ->
                    method.getName().equals("getMetaData") ? proxy : "PostgreSQL"));
  }
}
