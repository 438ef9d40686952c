package org.justonce.platform;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionalException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Tests which exceptions count as a transaction timeout. */
class FailureAnswerTest {

  private static final Throwable ROLLBACK = new RollbackException("timed out after 30 seconds");

  @Test
  void aRollbackWithoutAFailedStatementIsATimeout() {
    assertThat(FailureAnswer.isTransactionTimeout(ROLLBACK)).isTrue();
    assertThat(
            FailureAnswer.isTransactionTimeout(
                new TransactionalException("commit failed", ROLLBACK)))
        .isTrue();
  }

  @Test
  void aRejectedStatementIsNotCalledADatabaseThatDoesNotRespond() {
    assertThat(FailureAnswer.unavailableDetail(new SQLException("ERROR: no identity", "55000")))
        .startsWith("The database rejected a statement.");
    assertThat(FailureAnswer.unavailableDetail(new SQLException("FATAL: not now", "55000")))
        .isEqualTo("The database did not answer.");
  }

  @Test
  void aFailedStatementOrABugIsNoTimeout() {
    Throwable rejection = new RollbackException("commit failed");
    rejection.initCause(new SQLException("a constraint", "23514"));
    assertThat(FailureAnswer.isTransactionTimeout(rejection)).isFalse();
    assertThat(FailureAnswer.isTransactionTimeout(new IllegalStateException("a bug"))).isFalse();
  }
}
