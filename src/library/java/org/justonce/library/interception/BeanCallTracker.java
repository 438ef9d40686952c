package org.justonce.library.interception;

import jakarta.interceptor.InvocationContext;
import jakarta.persistence.EntityManager;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.TransactionalException;
import java.lang.reflect.Method;
import org.justonce.idempotency.transaction.KeyedRequest;
import org.justonce.library.SessionBeans;
import org.justonce.library.Warnings;

/**
 * Tracks an operation (an idempotent resource method) and its transactional beans, in the
 * transaction that claimed an idempotency key. Without a key, the operation's return would commit.
 * So this class flushes and detaches the entities at that point, and decides whether the
 * transaction may commit later.
 */
final class BeanCallTracker {

  private final TransactionSynchronizationRegistry transactions;
  private final EntityManager entityManager;
  private final SessionBeans sessionBeans;
  private final TransactionWrites writes;
  private final Method operation;
  private final boolean keepsEntitiesManaged;

  private boolean operationCalled;

  /** Whether a bean has thrown an exception that is declared not to roll back. */
  private boolean metNoRollbackException;

  BeanCallTracker(
      TransactionSynchronizationRegistry transactions,
      EntityManager entityManager,
      SessionBeans sessionBeans,
      TransactionWrites writes,
      Method operation,
      boolean keepsEntitiesManaged) {
    this.transactions = transactions;
    this.entityManager = entityManager;
    this.sessionBeans = sessionBeans;
    this.writes = writes;
    this.operation = operation;
    this.keepsEntitiesManaged = keepsEntitiesManaged;
  }

  /** Calls a transactional bean, and notes whether its exception lets the transaction commit. */
  Object callBean(InvocationContext call) throws Exception {
    try {
      return call.proceed();
    } catch (Exception e) {
      // An unchecked exception is either declared, or the container marks the rollback anyway.
      metNoRollbackException |=
          e instanceof RuntimeException
              || TransactionBoundaries.isInDontRollbackOn(call, e)
              || TransactionBoundaries.isApplicationExceptionWithoutRollback(e);
      throw e;
    }
  }

  /** Calls the operation. Any idempotent method that is called after it is a plain bean method. */
  Object callOperation(InvocationContext call) throws Exception {
    if (operationCalled) {
      return call.proceed();
    }
    operationCalled = true;
    // A parameter converter may have loaded entities, which would be detached without a key.
    flush(call);
    Object result;
    try {
      result = callBean(call);
    } catch (Exception e) {
      // The container decides later whether to roll back; a checked exception does not cause that.
      try {
        flush(call);
      } catch (RuntimeException flushFailure) {
        e.addSuppressed(flushFailure);
      }
      throw e;
    }
    flush(call);
    return result;
  }

  /** Does to the entities what a commit would do, and fails as a commit would. */
  private void flush(InvocationContext call) {
    if (!isActive()) {
      return;
    }
    try {
      entityManager.flush();
    } catch (RuntimeException e) {
      transactions.setRollbackOnly();
      // An EJB container wraps the cause itself.
      throw sessionBeans.includes(call.getTarget().getClass())
          ? e
          : new TransactionalException(
              "The commit failed", new RollbackException("The flush failed").initCause(e));
    }
    if (!keepsEntitiesManaged && !sessionBeans.hasEjbInterceptors(call)) {
      entityManager.clear();
    }
  }

  /** Whether the operation was called through its interceptors, in the key's transaction. */
  boolean wasOperationCalled() {
    return operationCalled;
  }

  /**
   * Decides whether the operation's work may commit, before its response is stored.
   *
   * @param needsDeclaration whether the operation has thrown, and requires a key. Even a checked
   *     exception then rolls back, unless some bean has thrown one that is declared not to: that
   *     bean wants its work saved, such as a count of wrong PINs. If false, the work commits unless
   *     the container has marked it for rollback, as without a key
   */
  void end(HttpServletRequest request, int status, boolean needsDeclaration) {
    if (!isActive()) {
      if (status < 400) {
        Warnings.logOnce(
            operation,
            "reported success, but its transaction was marked for rollback, so the caller got 500. If it"
                + " catches the exception of a bean or of JPA, let that pass, or declare it by dontRollbackOn.");
      }
    } else if (status >= 500 || (needsDeclaration && !metNoRollbackException)) {
      if (metNoRollbackException) {
        Warnings.logOnce(
            operation,
            "was rolled back in spite of a declaration, because a 5xx lets the caller retry. Map the exception to a 4xx.");
      }
      transactions.setRollbackOnly();
    } else {
      KeyedRequest.of(request)
          .orElseThrow()
          .response()
          .keepWork(request, status, this::mayHaveWritten);
    }
  }

  private boolean mayHaveWritten() {
    entityManager.flush();
    return writes.mayExist();
  }

  private boolean isActive() {
    return transactions.getTransactionStatus() == Status.STATUS_ACTIVE;
  }
}
