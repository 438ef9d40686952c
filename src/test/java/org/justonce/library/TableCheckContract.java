package org.justonce.library;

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
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.justonce.library.TableCheck.Gap;

/** The check names all that the tables lack, and its SQL mends that. */
abstract class TableCheckContract {

  private static final List<String> OF_KEYS = List.of("idempotency_record", "fail_fast_switch");
  private static final List<String> OF_MESSAGES = List.of("inbox", "message_failure", "outbox");

  abstract String kind();

  record Asked(String kind, DataSource database) implements TableCheck.Questions {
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

  List<Gap> gaps(DataSource database) {
    TableCheck check = new TableCheck(new Asked(kind(), database));
    return Stream.concat(OF_KEYS.stream(), OF_MESSAGES.stream())
        .flatMap(table -> check.gaps(table).stream())
        .toList();
  }

  static void run(DataSource database, List<String> statements) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  static void mend(DataSource database, List<Gap> gaps) throws SQLException {
    run(database, gaps.stream().flatMap(gap -> gap.remedy().stream()).toList());
  }

  @Test
  void anEmptyDatabaseLacksEachTableUntilTheRemedyHasRun(DataSource database) throws SQLException {
    List<Gap> gaps = gaps(database);
    assertThat(gaps).hasSize(5).allMatch(gap -> gap.what().endsWith(" is missing."));
    mend(database, gaps);
    assertThat(gaps(database)).isEmpty();
  }

  @Test
  void theTableOfTombstonesHasARemedyToo(DataSource database) throws SQLException {
    TableCheck check = new TableCheck(new Asked(kind(), database));
    List<Gap> gaps = check.gaps("idempotency_tombstone");
    assertThat(gaps).hasSize(1);
    mend(database, gaps);
    assertThat(check.gaps("idempotency_tombstone")).isEmpty();
  }

  @Test
  void missingColumnsAndTheRowOfTheSwitchAreNamedTogether(DataSource database) throws SQLException {
    mend(database, gaps(database));
    run(
        database,
        List.of(
            "ALTER TABLE idempotency_record DROP COLUMN owner",
            "ALTER TABLE idempotency_record DROP COLUMN body",
            "ALTER TABLE outbox DROP COLUMN trace_context",
            "DELETE FROM fail_fast_switch"));
    List<Gap> gaps = gaps(database);
    assertThat(gaps)
        .extracting(Gap::what)
        .containsExactly(
            "The table idempotency_record lacks the column body.",
            "The table idempotency_record lacks the column owner.",
            "The table fail_fast_switch lacks its row.",
            "The table outbox lacks the column trace_context.");
    mend(database, gaps);
    assertThat(gaps(database)).isEmpty();
  }

  @Test
  void missingKeysAndNarrowColumnsAreNamedAndMended(DataSource database) throws SQLException {
    run(
        database,
        gaps(database).stream()
            .flatMap(gap -> gap.remedy().stream())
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

    List<Gap> gaps = gaps(database);

    assertThat(gaps)
        .map(gap -> gap.what().replaceFirst(": it must.*", ""))
        .containsExactly(
            "The table idempotency_record lacks a unique key on (tenant, idempotency_key).",
            "The table inbox lacks a unique key on (consumer, message_id).",
            "The column message_failure.reason is too narrow",
            "The column outbox.payload is too narrow",
            "The table outbox lacks a unique key on (stream, sequence).");
    mend(database, gaps);
    assertThat(gaps(database)).isEmpty();
  }

  @Test
  void aMissingIndexIsNamedAndStopsNoStart(DataSource database) throws SQLException {
    run(
        database,
        gaps(database).stream()
            .flatMap(gap -> gap.remedy().stream())
            .filter(sql -> !sql.contains("outbox_sent"))
            .toList());

    assertThat(gaps(database)).isEmpty();
    assertThat(new TableCheck(new Asked(kind(), database)).missingIndexes("outbox"))
        .containsExactly("CREATE INDEX outbox_sent ON outbox (sent_at, id)");
  }

  @Test
  void aTableFromBeforeRequestsWereKeptIsComplete(DataSource database) throws SQLException {
    mend(database, gaps(database));
    run(database, List.of("ALTER TABLE idempotency_record DROP COLUMN first_request"));
    assertThat(gaps(database)).isEmpty();
  }

  @Test
  void aDatabaseThatIsDownLacksNoTable() {
    RuntimeException down = new PersistenceException(new SQLException("refused", "08001"));
    String kind = kind();
    TableCheck check =
        new TableCheck(
            new TableCheck.Questions() {
              @Override
              public TableShape shape(String table) {
                throw down;
              }

              @Override
              public String kind() {
                return kind;
              }

              @Override
              public boolean hasRows(String query) {
                throw down;
              }
            });
    assertThatThrownBy(() -> check.gaps("inbox")).isSameAs(down);
  }

  @Test
  void theFileOfEachLayerHasItsStatementsOfTheWholeSchema() throws IOException {
    assertThat(statementsIn("keys")).isEqualTo(statementsOf(OF_KEYS));
    assertThat(statementsIn("messages")).isEqualTo(statementsOf(OF_MESSAGES));
  }

  private List<String> statementsIn(String part) throws IOException {
    String ddl = Files.readString(Path.of("sql/library", kind() + "-" + part + ".sql"));
    return Stream.of(ddl.replaceAll("(?m)^--.*$", "").strip().split(";"))
        .map(String::strip)
        .toList();
  }

  private List<String> statementsOf(List<String> tables) {
    return tables.stream()
        .flatMap(table -> TableDefinition.of(kind(), table).statements().stream())
        .toList();
  }
}
