package org.justonce.platform;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionalException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class FailureAnswerTest {

  private static final Throwable ROLLED_BACK = new RollbackException("timed out after 30 seconds");

  @Test
  void aRollbackWithoutAFailedStatementIsATimeout() {
    assertThat(FailureAnswer.isTransactionTimeout(ROLLED_BACK)).isTrue();
    assertThat(
            FailureAnswer.isTransactionTimeout(
                new TransactionalException("commit failed", ROLLED_BACK)))
        .isTrue();
  }

  @Test
  void aFailedStatementOrABugIsNoTimeout() {
    Throwable rejection = new RollbackException("commit failed");
    rejection.initCause(new SQLException("a constraint", "23514"));
    assertThat(FailureAnswer.isTransactionTimeout(rejection)).isFalse();
    assertThat(FailureAnswer.isTransactionTimeout(new IllegalStateException("a bug"))).isFalse();
  }
}
