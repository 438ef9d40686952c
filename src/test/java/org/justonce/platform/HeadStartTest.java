package org.justonce.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeadStartTest {

  private static final EarlyQuery<Integer> QUERY =
      new EarlyQuery<>(new SqlQuery<>("query", row -> 1), List.of(), SqlChange.of("undo"));

  /** A broken table gives states of the same classes. */
  @ParameterizedTest
  @ValueSource(strings = {"53300", "55000"})
  void aRefusedConnectionIsNoFailureOfTheQuery(String sqlState) {
    PersistenceException refusal = new PersistenceException(new SQLException("no", sqlState));
    HeadStart start = new HeadStart(new OneTransaction(), refusing(refusal));
    assertThat(start.offer(() -> Optional.of(QUERY))).isTrue();

    assertThat(catchThrowable(() -> start.claimByInsert("claim", Duration.ofSeconds(1))))
        .isSameAs(refusal);
    assertThat(start.mayBeOfTheQuery(refusal)).isFalse();
  }

  private static Database refusing(PersistenceException refusal) {
    return new Database() {
      @Override
      SqlDialect dialect() {
        return new PostgresDialect();
      }

      @Override
      <T> T run(UnitConnection.Work<T> work) {
        throw refusal;
      }
    };
  }
}
