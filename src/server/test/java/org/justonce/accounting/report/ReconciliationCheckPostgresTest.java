package org.justonce.accounting.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.dialect.SqlQuery;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.TestDatabase;
import org.justonce.platform.Database;

/** Tests the statement timeout of the daily report's consistency check on PostgreSQL. */
@OnPostgres
class ReconciliationCheckPostgresTest {

  @ParameterizedTest
  @CsvSource({"0,15s", "1min,15s", "12s,12s"})
  void theCheckCapsTheStatementTimeoutAtFifteenSeconds(
      String configuredTimeout, String expectedTimeout, TestDatabase database) {
    List<String> timeout =
        database.rollBack(
            entities -> {
              Database sql = new Database(entities);
              sql.execute("SET LOCAL statement_timeout = '" + configuredTimeout + "'");
              new ReconciliationReport(entities).check(LocalDate.EPOCH);
              return sql.read(new SqlQuery<>("SHOW statement_timeout", row -> row.getString(1)));
            });

    assertThat(timeout).containsExactly(expectedTimeout);
  }
}
