package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;
import org.justonce.platform.OneTransaction;

/** Tests the callback that wakes the outbox relay after a commit. */
class RelayWakeUpTest {

  @Test
  void schedulingAWakeUpInARollbackOnlyTransactionDoesNotThrow() {
    OneTransaction transaction = new OneTransaction();
    transaction.setRollbackOnly();

    assertThatCode(() -> new RelayWakeUp(transaction).afterCommit("id")).doesNotThrowAnyException();
  }
}
