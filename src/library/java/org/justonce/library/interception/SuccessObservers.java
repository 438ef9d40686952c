package org.justonce.library.interception;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

/**
 * Notifies the application's {@code AFTER_SUCCESS} observers. In a request with an idempotency key,
 * they run only after the key's transaction has committed.
 */
@ApplicationScoped
public class SuccessObservers {

  @Resource private TransactionSynchronizationRegistry transactions;
  @Inject private BeanCallTrackers trackers;
  @Inject private RoutedOperation routedOperation;
  @Inject private WithoutTransaction withoutTransaction;

  /**
   * Runs the notification, unless the key's transaction has not committed. Weld notifies at once
   * when a transaction is marked for rollback, as if there were no transaction.
   */
  public void deliver(Runnable notification) {
    int status = transactions.getTransactionStatus();
    if (status == Status.STATUS_COMMITTED && hasKey()) {
      withoutTransaction.run(notification);
    } else if (status == Status.STATUS_COMMITTED || trackers.current().isEmpty()) {
      notification.run();
    }
  }

  private boolean hasKey() {
    try {
      return routedOperation.hasKey();
    } catch (ContextNotActiveException e) {
      return false;
    }
  }

  /** Suspends the completed transaction, which the observer's beans would otherwise try to join. */
  @ApplicationScoped
  static class WithoutTransaction {
    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    void run(Runnable notification) {
      notification.run();
    }
  }
}
