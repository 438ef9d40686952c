package org.justonce.library;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Method;
import java.util.Optional;
import org.justonce.library.BeanCallTracker.OperationContext;
import org.justonce.platform.LayersUnit;

/** Keeps the {@link BeanCallTracker} of each idempotent request in its JTA transaction. */
@ApplicationScoped
class BeanCallTrackers {

  @Resource private TransactionSynchronizationRegistry transactions;

  @Inject private HostApplication application;

  @Inject @LayersUnit private EntityManager entityManager;
  @Inject private Compatibility compatibility;

  /**
   * Starts to track the bean calls of a resource method, for a request with an idempotency key.
   *
   * @return empty if no transaction is active, or library version 1.0.0 is being emulated
   */
  Optional<BeanCallTracker> begin(Method operation, boolean keyRequired) {
    if (compatibility.isVersion100()
        || transactions.getTransactionStatus() != Status.STATUS_ACTIVE) {
      return Optional.empty();
    }
    UninterceptedBeans unintercepted = application.uninterceptedBeans();
    OperationContext context = contextFor(operation, unintercepted, keyRequired);
    BeanCallTracker tracker =
        new BeanCallTracker(transactions, operation, context, unintercepted, compatibility);
    transactions.putResource(BeanCallTracker.class, tracker);
    return Optional.of(tracker);
  }

  private OperationContext contextFor(
      Method operation, UninterceptedBeans unintercepted, boolean keyRequired) {
    if (compatibility.isVersion110()) {
      return new Version110Context(operation, entityManager, unintercepted, keyRequired);
    }
    ContextPerBean context =
        new ContextPerBean(operation, entityManager, unintercepted, keyRequired);
    if (!application.isTransactional(operation)) {
      context.watchQueries();
    }
    return context;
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
