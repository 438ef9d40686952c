package org.justonce.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;
import org.justonce.fixture.FakeTransactionRegistry;
import org.justonce.messaging.TestedSender;

/** Tests the callback that wakes the outbox relay after a commit. */
class RelayWakeUpTest {

  @Test
  void schedulingAWakeUpInARollbackOnlyTransactionDoesNotThrow() {
    FakeTransactionRegistry transaction = new FakeTransactionRegistry();
    transaction.setRollbackOnly();

    assertThatCode(() -> new RelayWakeUp(transaction).afterCommit(TestedSender.event("a", 1)))
        .doesNotThrowAnyException();
  }
}
