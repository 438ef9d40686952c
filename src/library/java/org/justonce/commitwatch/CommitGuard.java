package org.justonce.commitwatch;

import jakarta.persistence.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

/**
 * Watches the transaction of an effect and its evidence, such as an inbox entry, so that both
 * commit or the caller gets an exception. {@link Transactional} alone does not promise that: it
 * rolls back a transaction that was marked for rollback, and then returns normally.
 */
public final class CommitGuard implements Synchronization {

  /** The text of the exception for a transaction that cannot commit. */
  public static final String ROLLBACK_MESSAGE =
      "The effect returned, but its transaction was rolled back. It may have timed out, or"
          + " caught an exception of a transactional bean or of the database.";

  private final TransactionSynchronizationRegistry transactions;

  private int resourcesBeforeEffect;
  private volatile boolean endedWithoutCommit;

  public CommitGuard(TransactionSynchronizationRegistry transactions) {
    this.transactions = transactions;
  }

  /** Begins to watch the current transaction, which must be active. */
  void watch() {
    requireActive();
    transactions.registerInterposedSynchronization(this);
  }

  /**
   * Counts the transaction's resources. A listener's session that is enlisted already is harmless,
   * because its message would be redelivered.
   */
  public void beforeEffect() {
    resourcesBeforeEffect = MixedResources.count();
  }

  /**
   * Throws if the effect has doomed the transaction, or has enlisted a resource that cannot commit
   * atomically with the database.
   */
  public void afterEffect() {
    requireActive();
    MixedResources.requireNoMoreThan(resourcesBeforeEffect);
  }

  /** Throws a {@link RollbackException} unless the transaction can still commit. */
  public void requireActive() {
    if (transactions.getTransactionStatus() != Status.STATUS_ACTIVE) {
      throw rollbackException();
    }
  }

  void markForRollback() {
    if (transactions.getTransactionStatus() == Status.STATUS_ACTIVE) {
      transactions.setRollbackOnly();
    }
  }

  /**
   * Throws a {@link RollbackException} if the transaction has ended without a commit, as when a
   * timeout has marked it after the last check. A caller's transaction that is still open passes.
   */
  public void requireCommitted() {
    if (endedWithoutCommit) {
      throw rollbackException();
    }
  }

  @Override
  public void beforeCompletion() {}

  @Override
  public void afterCompletion(int status) {
    endedWithoutCommit = status != Status.STATUS_COMMITTED;
  }

  public static RollbackException rollbackException() {
    return new RollbackException(ROLLBACK_MESSAGE);
  }
}
