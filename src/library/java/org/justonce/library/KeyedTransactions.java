package org.justonce.library;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Method;
import java.util.Optional;
import org.justonce.platform.LayersUnit;

/**
 * Keeps each {@link KeyedWork} with its transaction, so that calls in another one do not see it.
 */
@ApplicationScoped
class KeyedTransactions {

  @Resource private TransactionSynchronizationRegistry transactions;

  /** Has none under {@code liberty:run}, which deploys these classes without their extension. */
  @Inject private Instance<HostApplication> host;

  @Inject @LayersUnit private EntityManager entityManager;
  @Inject private Compatibility compatibility;

  /**
   * Begins to follow an operation.
   *
   * @return empty unless the layer has begun a transaction for it, and with the behaviour of 1.0.0
   */
  Optional<KeyedWork> begin(Method operation, boolean keyRequired) {
    if (!host.isResolvable()
        || compatibility.isVersion100()
        || transactions.getTransactionStatus() != Status.STATUS_ACTIVE) {
      return Optional.empty();
    }
    UnseenBeans unseen = host.get().unseenBeans();
    ContextPerBean context =
        new ContextPerBean(operation, entityManager, unseen, keyRequired, compatibility);
    if (!host.get().isTransactional(operation)) {
      context.watchQueries();
    }
    KeyedWork work = new KeyedWork(transactions, operation, context, unseen);
    transactions.putResource(KeyedWork.class, work);
    return Optional.of(work);
  }

  /** That of the calling thread's transaction. */
  Optional<KeyedWork> current() {
    try {
      return transactions.getTransactionKey() == null
          ? Optional.empty()
          : Optional.ofNullable((KeyedWork) transactions.getResource(KeyedWork.class));
    } catch (IllegalStateException ended) {
      return Optional.empty();
    }
  }
}
