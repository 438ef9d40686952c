package org.justonce.library;

import jakarta.interceptor.InvocationContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.TransactionalException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.justonce.idempotency.HostRequest;

/**
 * Tracks the calls of transactional beans in the transaction that claimed an idempotency key, and
 * decides from their exceptions whether that transaction commits. {@link OperationContext} handles
 * their entities. The "operation" is the idempotent resource method that calls the beans.
 */
final class BeanCallTracker {

  private final TransactionSynchronizationRegistry transactions;
  private final Object transactionKey;
  private final Method operation;
  private final OperationContext persistenceContext;
  private final UninterceptedBeans uninterceptedBeans;
  private final Compatibility compatibility;

  private boolean insideBean;
  private boolean beanCalledAfterRollbackMark;
  private Exception lastBeanFailure;

  /** The last exception from a bean that is declared not to roll the transaction back. */
  private Exception noRollbackException;

  private boolean beanCalledSinceException;

  BeanCallTracker(
      TransactionSynchronizationRegistry transactions,
      Method operation,
      OperationContext persistenceContext,
      UninterceptedBeans uninterceptedBeans,
      Compatibility compatibility) {
    this.transactions = transactions;
    this.transactionKey = transactions.getTransactionKey();
    this.operation = operation;
    this.persistenceContext = persistenceContext;
    this.uninterceptedBeans = uninterceptedBeans;
    this.compatibility = compatibility;
  }

  /** Calls a bean that would begin a transaction if there were none. */
  Object call(InvocationContext beanCall) throws Exception {
    if (insideBean) {
      return proceed(beanCall);
    }
    if (!isActive()) {
      beanCalledAfterRollbackMark = true;
      return beanCall.proceed();
    }
    persistenceContext.beforeBean(beanCall);
    beanCalledSinceException = true;
    lastBeanFailure = null;
    insideBean = true;
    Object result;
    try {
      result = proceed(beanCall);
    } catch (Exception e) {
      // The container decides later whether to roll back; a checked exception does not cause that.
      lastBeanFailure = e;
      leaveBean(beanCall).ifPresent(e::addSuppressed);
      throw e;
    }
    Optional<RuntimeException> flushFailure = leaveBean(beanCall);
    if (flushFailure.isPresent()) {
      lastBeanFailure = flushFailure.get();
      throw uninterceptedBeans.sessionBeanOf(beanCall.getTarget().getClass()).isPresent()
          ? lastBeanFailure
          : failedCommit(lastBeanFailure);
    }
    return result;
  }

  private Object proceed(InvocationContext beanCall) throws Exception {
    try {
      return beanCall.proceed();
    } catch (Exception e) {
      // An unchecked exception qualifies: if it requires a rollback, the container marks that.
      if (e instanceof RuntimeException
          || TransactionBoundaries.isInDontRollbackOn(beanCall, e)
          || TransactionBoundaries.isApplicationExceptionWithoutRollback(e)) {
        noRollbackException = e;
        beanCalledSinceException = false;
      }
      throw e;
    }
  }

  private Optional<RuntimeException> leaveBean(InvocationContext beanCall) {
    insideBean = false;
    try {
      if (isActive()) {
        persistenceContext.afterBean(beanCall);
      }
      return Optional.empty();
    } catch (RuntimeException e) {
      transactions.setRollbackOnly();
      return Optional.of(e);
    }
  }

  /** The exception that CDI throws when a commit fails. An EJB container wraps the cause itself. */
  private static TransactionalException failedCommit(Exception cause) {
    Throwable rollback = new RollbackException("The flush failed").initCause(cause);
    return new TransactionalException("The commit failed", rollback);
  }

  /** Whether the operation has committed or rolled back the transaction of the key. */
  boolean wasEndedByTheOperation() {
    return !Objects.equals(transactionKey, transactions.getTransactionKey());
  }

  /** The exception of the last bean call, if the transaction can no longer commit. */
  Optional<Exception> rollbackCause() {
    return Optional.ofNullable(lastBeanFailure).filter(any -> !isActive());
  }

  /** Whether a bean was called when the transaction could only be rolled back. */
  boolean wasBeanCalledAfterRollbackMark() {
    return beanCalledAfterRollbackMark;
  }

  /**
   * Ends the operation, before its response is recorded.
   *
   * @param fromException whether the response is an error that was mapped from an exception
   * @param causes that exception and its causes; empty if the operation is not intercepted
   * @return the reason to reject the request, if the operation has left a change that cannot be
   *     saved
   */
  Optional<RejectionReason> end(
      HttpServletRequest request, int status, boolean fromException, List<Throwable> causes) {
    if (!isActive()) {
      if (status < 400 && lastBeanFailure == null) {
        Warnings.logOnce(
            operation,
            "reported success, but its transaction was marked for rollback, so the caller got 500. If it"
                + " catches the exception of a bean or of JPA, let that pass, or declare it by dontRollbackOn.");
      }
      return Optional.empty();
    }
    boolean declaredNoRollback = status >= 400 && endedWithNoRollbackException(causes);
    boolean keepsWork = declaredNoRollback && !compatibility.isVersion110();
    if (status >= 500 || (fromException && !keepsWork)) {
      reportRollback(status, declaredNoRollback);
      transactions.setRollbackOnly();
      return Optional.empty();
    }
    boolean keepsWrites = keepsWork && persistenceContext.hasWritten();
    if (keepsWrites) {
      // A 403 usually rolls back. Writes that commit must use up the key, or a retry repeats them.
      HostRequest.storeEachRejection(request);
    }
    Optional<RejectionReason> rejection = persistenceContext.end(status < 400);
    // Writes by plain JDBC cannot be seen, so each exception with a stored status is reported.
    boolean version110RolledBack = HostRequest.isStored(status) ? fromException : keepsWrites;
    if (version110RolledBack && rejection.isEmpty()) {
      Warnings.logOnce(
          operation,
          "met an exception that is declared not to roll back, so any changes before it were"
              + " committed. If they must be undone, make it an @ApplicationException(rollback = true),"
              + " and take it out of dontRollbackOn."
              + Compatibility.V1_1_HINT);
    }
    return rejection;
  }

  /** Also true if the operation caught a no-rollback exception and returned an error. */
  private boolean endedWithNoRollbackException(List<Throwable> causes) {
    return (noRollbackException != null
            && (!beanCalledSinceException || causes.contains(noRollbackException)))
        || (!causes.isEmpty()
            && TransactionBoundaries.isApplicationExceptionWithoutRollback(causes.get(0)));
  }

  private void reportRollback(int status, boolean declaredNoRollback) {
    if (declaredNoRollback && persistenceContext.hasWritten()) {
      Warnings.logOnce(
          operation,
          status >= 500
              ? "was rolled back in spite of a declaration, because a 5xx lets the caller retry. Map the exception to a 4xx."
              : "was rolled back in spite of a declaration." + Compatibility.V1_1_IS_SET);
    } else if (HostRequest.isStored(status) && persistenceContext.hasWritten()) {
      Warnings.logOnce(
          operation,
          "threw an exception, so its changes were rolled back. To keep them, declare the"
              + " exception by dontRollbackOn or @ApplicationException."
              + Compatibility.V1_0_HINT);
    }
  }

  private boolean isActive() {
    return transactions.getTransactionStatus() == Status.STATUS_ACTIVE;
  }

  /** Decides what happens to an operation's entities around its outermost transactional beans. */
  interface OperationContext {

    void beforeBean(InvocationContext beanCall);

    /** Flushes the bean's changes. An exception from the flush reaches the caller. */
    void afterBean(InvocationContext beanCall);

    /** Whether the operation or its beans have written through the entity manager. */
    boolean hasWritten();

    /**
     * Handles what the operation has changed outside its beans.
     *
     * @return the reason to reject the request, if such a change can neither be saved nor dropped
     */
    Optional<RejectionReason> end(boolean succeeded);
  }
}
