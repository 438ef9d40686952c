package org.justonce.messaging.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.RollbackException;
import jakarta.transaction.Status;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.FakeTransactionRegistry;

/** Tests that running work in a transaction throws unless the transaction commits. */
class CommittingTransactionTest {

  private final FakeTransactionRegistry transaction = new FakeTransactionRegistry();

  @Test
  void workThatCommitsReturns() {
    AtomicInteger runs = new AtomicInteger();

    runnerEndingWith(Status.STATUS_COMMITTED).run(runs::incrementAndGet);

    assertThat(runs).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {Status.STATUS_ROLLEDBACK, Status.STATUS_UNKNOWN})
  void aTransactionThatTheContainerEndsSilentlyWithoutACommitThrows(int outcome) {
    assertThatThrownBy(() -> runnerEndingWith(outcome).run(() -> {}))
        .isInstanceOf(RollbackException.class);
  }

  @Test
  void workThatMarksTheCallersTransactionForRollbackThrows() {
    CommittingTransaction runner =
        new CommittingTransaction(transaction, new CommittingTransaction.Boundary());

    assertThatThrownBy(() -> runner.run(transaction::setRollbackOnly))
        .isInstanceOf(RollbackException.class);
  }

  @Test
  void anErrorMarksTheTransactionForRollback() {
    Error error = new NoClassDefFoundError();
    assertThatThrownBy(
            () ->
                runnerEndingWith(Status.STATUS_COMMITTED)
                    .run(
                        () -> {
                          throw error;
                        }))
        .isSameAs(error);
    assertThat(transaction.getRollbackOnly()).isTrue();
  }

  private CommittingTransaction runnerEndingWith(int outcome) {
    return new CommittingTransaction(
        transaction,
        new CommittingTransaction.Boundary() {
          @Override
          public void run(Runnable work) {
            work.run();
            transaction.end(outcome);
          }
        });
  }
}
