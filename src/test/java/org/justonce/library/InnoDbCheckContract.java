package org.justonce.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.library.TableCheck.Defect;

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

  @Test
  void eachWrongSessionSettingIsReported(DataSource database) throws SQLException {
    assertThat(
            InnoDbCheck.checkSession(new JdbcInspector(databaseKind(), database), ZoneId.of("UTC")))
        .isEmpty();
    try (Connection connection = database.getConnection();
        BasicDataSource misconfigured = new BasicDataSource()) {
      misconfigured.setUrl(connection.getMetaData().getURL());
      misconfigured.setConnectionInitSqls(
          List.of(
              "SET sql_mode = '', time_zone = '+01:00'",
              "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ"));

      assertThat(
              InnoDbCheck.checkSession(
                  new JdbcInspector(databaseKind(), misconfigured), ZoneId.of("Europe/London")))
          .hasSize(4)
          .asString()
          .contains("sql_mode", "time_zone", "read committed", "user.timezone");
    }
  }
}
