package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.RollbackException;
import jakarta.transaction.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.commitwatch.CommitGuard;
import org.justonce.commitwatch.EffectTransaction;
import org.justonce.fixture.FakeTransactionRegistry;
import org.justonce.messaging.inbox.InboxStore;

/** Tests that the inbox and the receiver both throw unless their transaction commits. */
@SuppressWarnings("ClassCanBeStatic") // JUnit runs inner classes only
class CommitTest {

  @Nested
  class OfTheInbox extends Contract {
    @Override
    void deliver(InboxStore store, Runnable work, EffectTransaction container) {
      new Inbox(store, container, transaction)
          .once(new Delivery("payments", "1", "{}"), work, work);
    }
  }

  @Nested
  class OfTheReceiver extends Contract {
    @Override
    void deliver(InboxStore store, Runnable work, EffectTransaction container) throws Throwable {
      IdempotentReceiver receiver =
          new TestedReceiver(store, container, Optional.of(Duration.ZERO), transaction);
      try {
        receiver.receive("payments", TestedReceiver.message(), _ -> work.run(), _ -> work.run());
      } catch (DeliveryFailedException e) {
        throw e.failure() instanceof ExecutionException error ? error.getCause() : e.failure();
      }
    }
  }

  abstract static class Contract {

    final FakeTransactionRegistry transaction = new FakeTransactionRegistry();

    /** Runs the work as the effect, or for a duplicate, and throws what made the delivery fail. */
    abstract void deliver(InboxStore store, Runnable work, EffectTransaction container)
        throws Throwable;

    private void deliverEndingWith(int outcome, Runnable work) throws Throwable {
      deliver(
          new FakeInboxStore(),
          work,
          new EffectTransaction() {
            @Override
            public void runAndCommit(CommitGuard guard, Runnable inTransaction) {
              super.runAndCommit(guard, inTransaction);
              transaction.end(outcome);
            }
          });
    }

    @Test
    void workThatCommitsReturns() throws Throwable {
      AtomicInteger runs = new AtomicInteger();

      deliverEndingWith(Status.STATUS_COMMITTED, runs::incrementAndGet);

      assertThat(runs).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {Status.STATUS_ROLLEDBACK, Status.STATUS_UNKNOWN})
    void aTransactionThatTheContainerEndsSilentlyWithoutACommitThrows(int outcome) {
      assertThatThrownBy(() -> deliverEndingWith(outcome, () -> {}))
          .isInstanceOf(RollbackException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void workThatMarksTheCallersTransactionForRollbackThrows(boolean isNew) {
      InboxStore store =
          new FakeInboxStore() {
            @Override
            public boolean claim(Delivery delivery, boolean comparesBodies) {
              return isNew;
            }
          };

      assertThatThrownBy(
              () -> deliver(store, transaction::setRollbackOnly, new EffectTransaction()))
          .isInstanceOf(RollbackException.class);
    }

    @Test
    void anEntryThatIsGoneAfterTheEffectMarksTheTransactionForRollback() {
      RollbackException gone = new RollbackException();
      InboxStore store =
          new FakeInboxStore() {
            @Override
            public void requireEntry(Delivery delivery) {
              throw gone;
            }
          };

      assertThatThrownBy(() -> deliver(store, () -> {}, new EffectTransaction())).isSameAs(gone);
      assertThat(transaction.getRollbackOnly()).isTrue();
    }

    @Test
    void anErrorMarksTheTransactionForRollback() {
      Error error = new NoClassDefFoundError();
      assertThatThrownBy(
              () ->
                  deliverEndingWith(
                      Status.STATUS_COMMITTED,
                      () -> {
                        throw error;
                      }))
          .isSameAs(error);
      assertThat(transaction.getRollbackOnly()).isTrue();
    }
  }
}
