package org.justonce.library.interception;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Method;
import java.util.Optional;
import org.justonce.library.HostApplication;
import org.justonce.platform.Database;
import org.justonce.sql.LayersUnit;

/** Keeps the {@link BeanCallTracker} of each idempotent request in its JTA transaction. */
@ApplicationScoped
class BeanCallTrackers {

  @Resource private TransactionSynchronizationRegistry transactions;

  @Inject private HostApplication application;

  @Inject private Database database;
  @Inject @LayersUnit private EntityManager entityManager;

  /**
   * Starts to track the bean calls of a resource method, for a request with an idempotency key.
   *
   * @param keyRequired whether the operation never runs without a key. Its entities then stay
   *     managed until the commit, so that its response can still load their lazy attributes
   * @return empty if no transaction is active
   */
  Optional<BeanCallTracker> begin(Method operation, boolean keyRequired, boolean leased) {
    if (transactions.getTransactionStatus() != Status.STATUS_ACTIVE) {
      return Optional.empty();
    }
    BeanCallTracker tracker =
        new BeanCallTracker(
            transactions,
            entityManager,
            application.sessionBeans(),
            new TransactionWrites(database, leased),
            operation,
            keyRequired || application.hasBeforeCompletionObserver());
    transactions.putResource(BeanCallTracker.class, tracker);
    return Optional.of(tracker);
  }

  /** Returns the tracker of the calling thread's transaction, if any. */
  Optional<BeanCallTracker> current() {
    try {
      return transactions.getTransactionKey() == null
          ? Optional.empty()
          : Optional.ofNullable((BeanCallTracker) transactions.getResource(BeanCallTracker.class));
    } catch (IllegalStateException ended) {
      return Optional.empty();
    }
  }
}
