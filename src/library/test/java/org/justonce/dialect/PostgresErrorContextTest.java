package org.justonce.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;
import org.postgresql.util.ServerErrorMessage;

class PostgresErrorContextTest {

  private static final String TIMEOUT =
      "SERROR\0C55P03\0Mcanceling statement due to lock timeout\0";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while inserting index tuple (0,1) in relation \"idempotency_record_pkey\"",
        "beim Einf\u00fcgen von Indextupel (117,40) in Relation \u00bbidempotency_record_pkey\u00ab",
      })
  void theRowIsNamedInWhateverLanguage(String context) {
    SQLException timeout = timeout(TIMEOUT + "W" + context + "\0");

    assertThat(PostgresErrorContext.mayNameARow(timeout)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "P13\0", "WSQL function \"f\" statement 1\0"})
  void otherwiseItIsNotOfARow(String fields) {
    assertThat(PostgresErrorContext.mayNameARow(timeout(TIMEOUT + fields))).isFalse();
  }

  @Test
  void aDriverThatDoesNotTellLeavesItOpen() {
    assertThat(PostgresErrorContext.mayNameARow(new SQLException("timeout", "55P03"))).isTrue();
    assertThat(
            PostgresErrorContext.mayNameARow(new PSQLException("timeout", PSQLState.UNKNOWN_STATE)))
        .isTrue();
  }

  /** The detail is kept out of the text of the exception, as the server's data source does. */
  private static SQLException timeout(String fields) {
    return new PSQLException(new ServerErrorMessage(fields), false);
  }
}
