package org.justonce.messaging.inbox;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.persistence.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import org.justonce.container.NodeSingleton;

/**
 * Runs work in a transaction, and throws if that transaction does not commit. {@link Transactional}
 * alone rolls back a transaction that was marked for rollback, and then returns normally.
 */
@NodeSingleton
public class CommittingTransaction {

  static final String ROLLBACK_MESSAGE =
      "The effect returned, but its transaction was rolled back. It may have timed out, or"
          + " caught an exception of a transactional bean or of the database.";

  @Resource private TransactionSynchronizationRegistry transactions;
  @Inject private Boundary boundary;

  /** For the container. */
  CommittingTransaction() {}

  CommittingTransaction(TransactionSynchronizationRegistry transactions, Boundary boundary) {
    this.transactions = transactions;
    this.boundary = boundary;
  }

  /**
   * Runs the work. Transaction: required; a caller's transaction is left open and committable.
   *
   * @throws RollbackException if the transaction was rolled back, or is marked for rollback
   */
  public void run(Runnable work) {
    Completion completion = new Completion();
    boundary.run(
        () -> {
          requireActive();
          transactions.registerInterposedSynchronization(completion);
          try {
            work.run();
          } catch (Throwable e) {
            // Containers commit after an undeclared checked exception, and may after an Error.
            if (transactions.getTransactionStatus() == Status.STATUS_ACTIVE) {
              transactions.setRollbackOnly();
            }
            throw e;
          }
          requireActive();
        });
    // A timeout can mark the transaction between the last check and the commit.
    if (completion.failed) {
      throw rollbackException();
    }
  }

  /** Throws a {@link RollbackException} unless the current transaction can still commit. */
  public void requireActive() {
    if (transactions.getTransactionStatus() != Status.STATUS_ACTIVE) {
      throw rollbackException();
    }
  }

  public static RollbackException rollbackException() {
    return new RollbackException(ROLLBACK_MESSAGE);
  }

  /** Begins a transaction if the caller has none. */
  @NodeSingleton
  static class Boundary {
    @Transactional(Transactional.TxType.REQUIRED)
    public void run(Runnable work) {
      work.run();
    }
  }

  private static final class Completion implements Synchronization {
    private volatile boolean failed;

    @Override
    public void beforeCompletion() {}

    @Override
    public void afterCompletion(int status) {
      failed = status != Status.STATUS_COMMITTED;
    }
  }
}
