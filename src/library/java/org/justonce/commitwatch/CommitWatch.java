package org.justonce.commitwatch;

import jakarta.annotation.Resource;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.ref.WeakReference;
import org.justonce.container.NodeSingleton;

/**
 * Detects whether a REST operation commits work outside the transaction in which it was called: in
 * a separate transaction, or without one. It sees the calls of beans with container-managed
 * transactions on the operation's thread.
 */
@NodeSingleton
public class CommitWatch {

  /** The commits seen in one operation. The thread refers to it weakly, so it cannot leak. */
  public static final class WatchedOperation {

    private final Object callerTransaction;
    private Object lastInnerTransaction;
    private boolean ranWithoutTransaction;
    private volatile boolean committedSeparately;

    private WatchedOperation(Object callerTransaction) {
      this.callerTransaction = callerTransaction;
    }

    /** Whether another transaction was committed, or may have been. */
    public boolean hasCommittedSeparately() {
      return committedSeparately;
    }

    public boolean hasRunWithoutTransaction() {
      return ranWithoutTransaction;
    }
  }

  private static final ThreadLocal<WeakReference<WatchedOperation>> CURRENT = new ThreadLocal<>();

  @Resource private TransactionSynchronizationRegistry transactions;

  /** For the container. */
  CommitWatch() {}

  public CommitWatch(TransactionSynchronizationRegistry transactions) {
    this.transactions = transactions;
  }

  /** Starts watching a new operation on this thread, in place of the previous one. */
  public WatchedOperation begin() {
    WatchedOperation operation = new WatchedOperation(transactions.getTransactionKey());
    CURRENT.set(new WeakReference<>(operation));
    return operation;
  }

  /** Records a call of a bean method. Must run inside that method's transaction, if it has one. */
  public void recordCall() {
    WeakReference<WatchedOperation> reference = CURRENT.get();
    WatchedOperation operation = reference == null ? null : reference.get();
    if (operation == null) {
      return;
    }
    Object transaction = transactions.getTransactionKey();
    if (transaction == null) {
      operation.ranWithoutTransaction = true;
    } else if (!transaction.equals(operation.callerTransaction)
        && !transaction.equals(operation.lastInnerTransaction)) {
      operation.lastInnerTransaction = transaction;
      transactions.registerInterposedSynchronization(new CommitListener(operation));
    }
  }

  /** Marks the thread's transaction for rollback, if it has one that could still commit. */
  void markForRollback() {
    if (transactions.getTransactionStatus() == Status.STATUS_ACTIVE) {
      transactions.setRollbackOnly();
    }
  }

  /** Records that a separate transaction has ended other than by a rollback. */
  private record CommitListener(WatchedOperation operation) implements Synchronization {

    @Override
    public void beforeCompletion() {}

    @Override
    public void afterCompletion(int status) {
      if (status != Status.STATUS_ROLLEDBACK) {
        operation.committedSeparately = true;
      }
    }
  }
}
