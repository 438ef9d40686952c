package org.justonce.library.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.OnPostgres;

/** Tests the startup check of the library's tables on PostgreSQL. */
@OnPostgres
class TableCheckPostgresTest extends TableCheckContract {

  /** The embedded server's own default is off. */
  private String synchronousCommit = "on";

  @Override
  String databaseKind() {
    return "postgresql";
  }

  @Override
  List<String> wrongSettings(
      DataSource database, String jvmZone, Properties systemProperties, boolean usesMessages) {
    DataSource session =
        configured(
            database,
            connection -> {
              try (Statement statement = connection.createStatement()) {
                statement.execute("SET synchronous_commit = " + synchronousCommit);
              }
            });
    return super.wrongSettings(session, jvmZone, systemProperties, usesMessages);
  }

  @ParameterizedTest
  @CsvSource({"off, 1", "local, 0"})
  void anAsynchronousCommitIsReported(String value, int defects, DataSource database) {
    synchronousCommit = value;

    assertThat(wrongSettings(database))
        .hasSize(defects)
        .allMatch(defect -> defect.contains("synchronous_commit"));
  }

  @Test
  void theJvmMayHaveAnyTimeZone(DataSource database) {
    assertThat(wrongSettings(database, "Europe/London", new Properties(), true)).isEmpty();
  }
}
