package org.justonce.library.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.library.check.TableCheck.Defect;

/** Tests the start check for the table and session settings of MariaDB and MySQL. */
abstract class InnoDbCheckContract extends TableCheckContract {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "inbox CONVERT TO CHARACTER SET utf8mb4",
        "outbox ENGINE MyISAM",
        "idempotency_record MODIFY body BLOB",
        "outbox MODIFY payload TEXT"
      })
  void anUnsafeTableDefinitionIsReportedAndRepaired(String change, DataSource database)
      throws SQLException {
    repair(database, defects(database));
    run(database, List.of("ALTER TABLE " + change));

    assertThat(defects(database))
        .singleElement()
        .extracting(Defect::description)
        .asString()
        .contains(change.split(" ", 2)[0]);
    repair(database, defects(database));
    assertThat(defects(database)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aLogThatIsNotFlushedAtEachCommitIsReported(int mode, DataSource database)
      throws SQLException {
    run(database, List.of("SET GLOBAL innodb_flush_log_at_trx_commit = " + mode));
    try {
      assertThat(wrongSettings(database)).singleElement().asString().contains("flush_log");
    } finally {
      run(database, List.of("SET GLOBAL innodb_flush_log_at_trx_commit = 1"));
    }
  }

  @Test
  void eachWrongSessionSettingIsReported(DataSource database) throws SQLException {
    try (Connection connection = database.getConnection();
        BasicDataSource misconfigured = new BasicDataSource()) {
      misconfigured.setUrl(connection.getMetaData().getURL());
      misconfigured.setConnectionInitSqls(
          List.of(
              "SET sql_mode = '', time_zone = '+01:00'",
              "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ"));

      assertThat(wrongSettings(misconfigured, "Europe/London", new Properties(), false))
          .hasSize(4)
          .asString()
          .contains("sql_mode", "time_zone", "read committed", "user.timezone");
    }
  }
}
