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
import org.justonce.library.TableCheck.Gap;

/** What only MariaDB and MySQL can get wrong. */
abstract class InnoDbCheckContract extends TableCheckContract {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "inbox CONVERT TO CHARACTER SET utf8mb4",
        "outbox ENGINE MyISAM",
        "idempotency_record MODIFY body BLOB",
        "outbox MODIFY payload TEXT"
      })
  void aUsualDefinitionIsNamedAndMended(String change, DataSource database) throws SQLException {
    mend(database, gaps(database));
    run(database, List.of("ALTER TABLE " + change));

    assertThat(gaps(database))
        .singleElement()
        .extracting(Gap::what)
        .asString()
        .contains(change.split(" ", 2)[0]);
    mend(database, gaps(database));
    assertThat(gaps(database)).isEmpty();
  }

  @Test
  void eachWrongSettingOfASessionIsNamed(DataSource database) throws SQLException {
    assertThat(InnoDbCheck.ofSession(new Asked(kind(), database), ZoneId.of("UTC"))).isEmpty();
    try (Connection connection = database.getConnection();
        BasicDataSource careless = new BasicDataSource()) {
      careless.setUrl(connection.getMetaData().getURL());
      careless.setConnectionInitSqls(
          List.of(
              "SET sql_mode = '', time_zone = '+01:00'",
              "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ"));

      assertThat(InnoDbCheck.ofSession(new Asked(kind(), careless), ZoneId.of("Europe/London")))
          .hasSize(4)
          .asString()
          .contains("sql_mode", "time_zone", "read committed", "user.timezone");
    }
  }
}
