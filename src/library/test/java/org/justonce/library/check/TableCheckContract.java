package org.justonce.library.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.PersistenceException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.Proxies;
import org.justonce.library.check.TableCheck.Defect;

/** Tests that {@link TableCheck} reports each defect of a table, and that its SQL repairs it. */
abstract class TableCheckContract {

  private static final List<String> IDEMPOTENCY_TABLES =
      List.of("idempotency_record", "fail_fast_switch");
  private static final List<String> MESSAGE_TABLES = List.of("inbox", "message_failure", "outbox");

  abstract String databaseKind();

  record JdbcInspector(String kind, DataSource database) implements TableCheck.Inspector {
    @Override
    public TableShape shape(String table) {
      try (Connection connection = database.getConnection()) {
        return TableShape.of(connection, kind, table);
      } catch (SQLException e) {
        throw new PersistenceException(e);
      }
    }

    @Override
    public boolean hasRows(String query) {
      try (Connection connection = database.getConnection();
          Statement statement = connection.createStatement();
          ResultSet rows = statement.executeQuery(query)) {
        return rows.next();
      } catch (SQLException e) {
        throw new PersistenceException(e);
      }
    }
  }

  List<Defect> defects(DataSource database) {
    TableCheck check = new TableCheck(new JdbcInspector(databaseKind(), database));
    return Stream.concat(IDEMPOTENCY_TABLES.stream(), MESSAGE_TABLES.stream())
        .flatMap(table -> check.defects(table).stream())
        .toList();
  }

  /** Returns what the start says about the settings of a JVM in UTC that uses messages. */
  List<String> wrongSettings(DataSource database) {
    return wrongSettings(database, "UTC", new Properties(), true);
  }

  List<String> wrongSettings(
      DataSource database, String jvmZone, Properties systemProperties, boolean usesMessages) {
    JdbcInspector inspector = new JdbcInspector(databaseKind(), database);
    return DatabaseSettingsCheck.defects(
            inspector, ZoneId.of(jvmZone), systemProperties, usesMessages)
        .stream()
        .map(Defect::description)
        .toList();
  }

  /** Returns a data source whose connections get the setting. */
  static DataSource configured(DataSource database, ThrowingConsumer<Connection> setting) {
    return Proxies.of(
        DataSource.class,
        (_, _, _) -> {
          Connection connection = database.getConnection();
          setting.accept(connection);
          return connection;
        });
  }

  static void run(DataSource database, List<String> statements) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  static void repair(DataSource database, List<Defect> defects) throws SQLException {
    run(database, defects.stream().flatMap(defect -> defect.remedy().stream()).toList());
  }

  @Test
  void theSettingsOfTheTestDatabaseAreRight(DataSource database) {
    assertThat(wrongSettings(database)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        Connection.TRANSACTION_READ_UNCOMMITTED,
        Connection.TRANSACTION_REPEATABLE_READ,
        Connection.TRANSACTION_SERIALIZABLE
      })
  void anotherIsolationLevelIsReported(int level, DataSource database) {
    assertThat(wrongSettings(configured(database, one -> one.setTransactionIsolation(level))))
        .singleElement()
        .asString()
        .contains("read committed");
  }

  @Test
  void theShippedScriptUpgradesTheLastReleasesTablesWithTheirWaitingEvents(DataSource database)
      throws IOException, SQLException {
    runScript(database, "sql/library/%s-keys.sql");
    runScript(database, "src/library/test/resources/tables-of-1.3.0/%s-messages.sql");
    String insert =
        "INSERT INTO outbox (id, stream, sequence, type, payload, created_at)"
            + " VALUES ('%1$s', '%1$s', 1, 't', '%2$s', CURRENT_TIMESTAMP)";
    run(
        database,
        List.of(
            insert.formatted("e1", "{\"destination\":\"queue:billing\",\"id\":\"e1\"}"),
            insert.formatted("e2", "{\"id\":\"e2\"}")));
    assertThat(defects(database)).isNotEmpty();

    runScript(database, "sql/library/%s-upgrade-to-2.0.sql");

    assertThat(defects(database)).isEmpty();
    JdbcInspector rows = new JdbcInspector(databaseKind(), database);
    String waiting = "SELECT 1 FROM outbox WHERE sent_at IS NULL AND ";
    assertThat(rows.hasRows(waiting + "id = 'e1' AND destination = 'queue:billing'")).isTrue();
    assertThat(rows.hasRows(waiting + "id = 'e2' AND destination IS NULL")).isTrue();
  }

  private void runScript(DataSource database, String path) throws IOException, SQLException {
    String script = Files.readString(Path.of(path.formatted(databaseKind())));
    run(database, List.of(script.strip().split(";", 0)));
  }

  @Test
  void anEmptyDatabaseLacksEachTableUntilTheRemedyHasRun(DataSource database) throws SQLException {
    List<Defect> defects = defects(database);
    assertThat(defects)
        .hasSize(5)
        .allMatch(defect -> defect.description().endsWith(" is missing."));
    repair(database, defects);
    assertThat(defects(database)).isEmpty();
  }

  @Test
  void aMissingTombstoneTableIsReportedAndCreated(DataSource database) throws SQLException {
    TableCheck check = new TableCheck(new JdbcInspector(databaseKind(), database));
    List<Defect> defects = check.defects("idempotency_tombstone");
    assertThat(defects).hasSize(1);
    repair(database, defects);
    assertThat(check.defects("idempotency_tombstone")).isEmpty();
  }

  @Test
  void missingColumnsAndAMissingRowAreReportedTogether(DataSource database) throws SQLException {
    repair(database, defects(database));
    run(
        database,
        List.of(
            "ALTER TABLE idempotency_record DROP COLUMN owner",
            "ALTER TABLE idempotency_record DROP COLUMN body",
            "ALTER TABLE outbox DROP COLUMN trace_context",
            "DELETE FROM fail_fast_switch"));
    List<Defect> defects = defects(database);
    assertThat(defects)
        .extracting(Defect::description)
        .containsExactly(
            "The table idempotency_record lacks the column body.",
            "The table idempotency_record lacks the column owner.",
            "The table fail_fast_switch lacks its row.",
            "The table outbox lacks the column trace_context.");
    repair(database, defects);
    assertThat(defects(database)).isEmpty();
  }

  @Test
  void missingKeysAndNarrowColumnsAreReportedAndRepaired(DataSource database) throws SQLException {
    run(
        database,
        defects(database).stream()
            .flatMap(defect -> defect.remedy().stream())
            .map(
                sql ->
                    sql.replaceAll(
                            ",\\s+CONSTRAINT (idempotency_record_pk|outbox_stream_sequence) [^)]*\\)",
                            "")
                        .replace(
                            "KEY (consumer, message_id)", "KEY (consumer, message_id, body_hash)")
                        .replaceFirst("payload +\\w+", "payload VARCHAR(255)")
                        .replace("VARCHAR(1024)", "VARCHAR(255)"))
            .toList());

    List<Defect> defects = defects(database);

    assertThat(defects)
        .map(defect -> defect.description().replaceFirst(": it must.*", ""))
        .containsExactly(
            "The table idempotency_record lacks a unique key on (tenant, idempotency_key).",
            "The table inbox lacks a unique key on (consumer, message_id).",
            "The column message_failure.reason is too narrow",
            "The column outbox.payload is too narrow",
            "The column outbox.last_error is too narrow",
            "The table outbox lacks a unique key on (stream, sequence).");
    repair(database, defects);
    assertThat(defects(database)).isEmpty();
  }

  @Test
  void aMissingIndexIsReportedButIsNotADefect(DataSource database) throws SQLException {
    run(
        database,
        defects(database).stream()
            .flatMap(defect -> defect.remedy().stream())
            .filter(sql -> !sql.contains("outbox_sent"))
            .toList());

    assertThat(defects(database)).isEmpty();
    assertThat(new TableCheck(new JdbcInspector(databaseKind(), database)).missingIndexes("outbox"))
        .containsExactly("CREATE INDEX outbox_sent ON outbox (sent_at, id)");
  }

  @Test
  void theFirstRequestColumnIsOptional(DataSource database) throws SQLException {
    repair(database, defects(database));
    run(database, List.of("ALTER TABLE idempotency_record DROP COLUMN first_request"));
    assertThat(defects(database)).isEmpty();
  }

  @Test
  void anOutageIsNotReportedAsAMissingTable() {
    RuntimeException outage = new PersistenceException(new SQLException("refused", "08001"));
    String kind = databaseKind();
    TableCheck check =
        new TableCheck(
            new TableCheck.Inspector() {
              @Override
              public TableShape shape(String table) {
                throw outage;
              }

              @Override
              public String kind() {
                return kind;
              }

              @Override
              public boolean hasRows(String query) {
                throw outage;
              }
            });
    assertThatThrownBy(() -> check.defects("inbox")).isSameAs(outage);
  }

  @Test
  void theIdempotencyAndMessagingDdlFilesDefineExactlyTheirTables() throws IOException {
    assertThat(statementsIn("keys")).isEqualTo(statementsOf(IDEMPOTENCY_TABLES));
    assertThat(statementsIn("messages")).isEqualTo(statementsOf(MESSAGE_TABLES));
  }

  private List<String> statementsIn(String part) throws IOException {
    String ddl = Files.readString(Path.of("sql/library", databaseKind() + "-" + part + ".sql"));
    return Stream.of(ddl.replaceAll("(?m)^--.*$", "").strip().split(";"))
        .map(String::strip)
        .toList();
  }

  private List<String> statementsOf(List<String> tables) {
    return tables.stream()
        .flatMap(table -> TableDefinition.of(databaseKind(), table).statements().stream())
        .toList();
  }
}
