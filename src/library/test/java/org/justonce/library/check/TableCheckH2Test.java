package org.justonce.library.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Properties;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.OnH2;

/** Tests the startup check of the library's tables on H2. */
@OnH2
class TableCheckH2Test extends TableCheckContract {

  @Override
  String databaseKind() {
    return "h2";
  }

  @ParameterizedTest
  @CsvSource({"'', 1", ";WRITE_DELAY=1, 1", ";WRITE_DELAY=0, 0"})
  void aFileNeedsAWriteDelayOfZero(String options, int defects, @TempDir Path folder) {
    assertThat(wrongSettings(h2(folder.resolve("bank") + options)))
        .hasSize(defects)
        .allMatch(defect -> defect.contains("WRITE_DELAY=0"));
  }

  @Test
  void aDatabaseInMemoryDoesNot() {
    assertThat(wrongSettings(h2("mem:;WRITE_DELAY=500"))).isEmpty();
  }

  @Test
  void onlyMessagesNeedUtc(DataSource database) {
    assertThat(wrongSettings(database, "Europe/London", new Properties(), false)).isEmpty();
    assertThat(wrongSettings(database, "Europe/London", new Properties(), true))
        .containsExactly("Start the JVM with -Duser.timezone=UTC.");
    assertThat(wrongSettings(h2("mem:;TIME ZONE=Europe/London")))
        .singleElement()
        .asString()
        .contains("TIME ZONE");
  }

  private static DataSource h2(String location) {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:" + location);
    return database;
  }
}
