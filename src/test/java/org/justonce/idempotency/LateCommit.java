package org.justonce.idempotency;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import jakarta.servlet.ServletException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import org.justonce.idempotency.store.IdempotencyStore;
import org.justonce.idempotency.store.KeyClaim;
import org.justonce.idempotency.store.StoredAnswer;

/** Leaves a completed call uncommitted until its answer is sent; see {@link LateCommitFilter}. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@ApplicationScoped
public class LateCommit extends CallTransaction {

  @Inject private UserTransaction transaction;
  @Inject private IdempotencyStore store;

  private final ThreadLocal<Boolean> completed = ThreadLocal.withInitial(() -> false);

  @Override
  boolean complete(KeyClaim claim, StoredAnswer answer, boolean isOptimistic) {
    if (!store.complete(claim, answer)) {
      rollBack();
      return false;
    }
    completed.set(true);
    return true;
  }

  @Override
  void rollBack() {
    if (!completed.get()) {
      super.rollBack();
    }
  }

  /** Commits what this thread has completed, if anything. */
  void commit() throws ServletException {
    try {
      if (completed.get()) {
        transaction.commit();
      }
    } catch (RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException
        | SystemException e) {
      throw new ServletException(e);
    } finally {
      completed.remove();
    }
  }
}
