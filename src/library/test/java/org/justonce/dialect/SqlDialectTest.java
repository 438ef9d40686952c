package org.justonce.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Proxies;

/** Tests the error message for an unsupported database. */
class SqlDialectTest {

  private static <T> T stubReturning(Class<T> type, Object result) {
    return Proxies.of(type, (proxy, method, arguments) -> result);
  }

  @Test
  void anUnsupportedDatabaseIsRejectedWithoutAStackTrace() {
    Connection connection =
        stubReturning(
            Connection.class, stubReturning(DatabaseMetaData.class, "HSQL Database Engine"));

    assertThatThrownBy(() -> SqlDialect.of(connection))
        .hasMessageEndingWith("PostgreSQL, Derby, H2, MariaDB and MySQL, not HSQL Database Engine.")
        .satisfies(thrown -> assertThat(thrown.getStackTrace()).isEmpty());
  }
}
