package org.justonce.library;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

/**
 * Notifies the observers of {@code AFTER_SUCCESS} in a request with a key. They wait for the
 * transaction of the key, also where they would run at once without it.
 */
@ApplicationScoped
class SuccessObservers {

  @Resource private TransactionSynchronizationRegistry transactions;
  @Inject private KeyedTransactions keyed;
  @Inject private RoutedOperation routed;
  @Inject private Outside outside;

  /** Weld notifies at once in a transaction that can only roll back, as if there were none. */
  void notifyBy(Runnable notification) {
    int status = transactions.getTransactionStatus();
    if (status == Status.STATUS_COMMITTED && hasKey()) {
      outside.run(notification);
    } else if (status == Status.STATUS_COMMITTED || keyed.current().isEmpty()) {
      notification.run();
    }
  }

  private boolean hasKey() {
    try {
      return routed.hasKey();
    } catch (ContextNotActiveException e) {
      return false;
    }
  }

  /** A bean that the observer calls would try to join the transaction that has ended. */
  @ApplicationScoped
  static class Outside {
    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    void run(Runnable notification) {
      notification.run();
    }
  }
}
