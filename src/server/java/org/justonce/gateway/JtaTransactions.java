package org.justonce.gateway;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.claim.IdempotencyStore;
import org.justonce.platform.Log;

/** Runs each {@link DatabaseStore} operation in a new JTA transaction; none may be active yet. */
@NodeSingleton
class JtaTransactions implements DatabaseStore.Transactions {

  private static final Log LOG = Log.of(JtaTransactions.class);

  @Resource private UserTransaction transaction;
  @Inject private IdempotencyStore store;

  @Override
  public <T> T run(Function<IdempotencyStore, T> step, Predicate<T> shouldCommit) {
    try {
      transaction.begin();
      T result = step.apply(store);
      if (shouldCommit.test(result)) {
        transaction.commit();
      }
      return result;
    } catch (PersistenceException
        | SystemException
        | NotSupportedException
        | RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException e) {
      throw new StoreDownException(e);
    } finally {
      rollBackIfActive();
    }
  }

  private void rollBackIfActive() {
    try {
      if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
        transaction.rollback();
      }
    } catch (SystemException | IllegalStateException e) {
      LOG.warn("Cannot roll back a transaction", e);
    }
  }
}
