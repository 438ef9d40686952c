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
 * Follows the calls of transactional beans in the transaction of a key, and decides by their
 * exceptions whether it commits. {@link ContextPerBean} looks after their entities.
 */
final class KeyedWork {

  private final TransactionSynchronizationRegistry transactions;
  private final Object transaction;
  private final Method operation;
  private final ContextPerBean context;
  private final UnseenBeans unseen;

  private boolean inABean;
  private boolean calledInVain;
  private Exception failure;

  /** The last exception of a bean that was declared not to roll back. */
  private Exception harmless;

  private boolean calledABeanSinceHarmless;

  KeyedWork(
      TransactionSynchronizationRegistry transactions,
      Method operation,
      ContextPerBean context,
      UnseenBeans unseen) {
    this.transactions = transactions;
    this.transaction = transactions.getTransactionKey();
    this.operation = operation;
    this.context = context;
    this.unseen = unseen;
  }

  /** Calls a bean that would begin a transaction if there were none. */
  Object call(InvocationContext bean) throws Exception {
    if (inABean) {
      return proceed(bean);
    }
    if (!isActive()) {
      calledInVain = true;
      return bean.proceed();
    }
    context.beforeBean(bean);
    calledABeanSinceHarmless = true;
    failure = null;
    inABean = true;
    Object result;
    try {
      result = proceed(bean);
    } catch (Exception e) {
      // the container decides later whether it rolls back; a checked one does not
      failure = e;
      leave(bean).ifPresent(e::addSuppressed);
      throw e;
    }
    Optional<RuntimeException> notWritten = leave(bean);
    if (notWritten.isPresent()) {
      failure = notWritten.get();
      throw unseen.beanOf(bean.getTarget().getClass()).isPresent()
          ? failure
          : failedCommit(failure);
    }
    return result;
  }

  private Object proceed(InvocationContext bean) throws Exception {
    try {
      return bean.proceed();
    } catch (Exception e) {
      // The container dooms the transaction for an unchecked exception, unless it has a
      // declaration.
      if (e instanceof RuntimeException
          || TransactionBoundaries.isInDontRollbackOn(bean, e)
          || TransactionBoundaries.isApplicationExceptionWithoutRollback(e)) {
        harmless = e;
        calledABeanSinceHarmless = false;
      }
      throw e;
    }
  }

  private Optional<RuntimeException> leave(InvocationContext bean) {
    inABean = false;
    try {
      if (isActive()) {
        context.afterBean(bean);
      }
      return Optional.empty();
    } catch (RuntimeException e) {
      transactions.setRollbackOnly();
      return Optional.of(e);
    }
  }

  /** As CDI reports it without a key. An EJB container wraps the cause by itself. */
  private static TransactionalException failedCommit(Exception cause) {
    Throwable rollback = new RollbackException("The flush failed").initCause(cause);
    return new TransactionalException("The commit failed", rollback);
  }

  /** Whether the operation has committed or rolled back the transaction of the key. */
  boolean wasEndedByTheOperation() {
    return !Objects.equals(transaction, transactions.getTransactionKey());
  }

  /** What a bean has thrown, if the transaction can only be rolled back since. */
  Optional<Exception> fatalFailure() {
    return Optional.ofNullable(failure).filter(any -> !isActive());
  }

  /** Whether a bean was called when the transaction could only be rolled back. */
  boolean calledABeanInVain() {
    return calledInVain;
  }

  /**
   * Ends the operation, before its response is recorded.
   *
   * @param thrown whether the response is an error that stands for an exception
   * @param causes that exception and its causes; empty if the operation is not intercepted
   * @return the reason to reject the request, if it has left a change that cannot be saved
   */
  Optional<Remedy> end(
      HttpServletRequest request, int status, boolean thrown, List<Throwable> causes) {
    if (!isActive()) {
      if (status < 400 && failure == null) {
        Warnings.once(
            operation,
            "reported success, but its transaction was marked for rollback, so the caller got 500. If it"
                + " catches the exception of a bean or of JPA, let that pass, or declare it by dontRollbackOn.");
      }
      return Optional.empty();
    }
    boolean declared = status >= 400 && endsByAHarmlessException(causes);
    if (status >= 500 || (thrown && !declared)) {
      reportRollback(status, declared);
      transactions.setRollbackOnly();
      return Optional.empty();
    }
    if (declared && context.hasWritten()) {
      // A 403 usually rolls back. What commits must use up its key, or a retry would repeat it.
      HostRequest.storeEachRejection(request);
    }
    return context.end(status < 400);
  }

  /** The operation may also have turned such an exception into an error of its own. */
  private boolean endsByAHarmlessException(List<Throwable> causes) {
    return (harmless != null && (!calledABeanSinceHarmless || causes.contains(harmless)))
        || (!causes.isEmpty()
            && TransactionBoundaries.isApplicationExceptionWithoutRollback(causes.get(0)));
  }

  private void reportRollback(int status, boolean declared) {
    if (declared && context.hasWritten()) {
      Warnings.once(
          operation,
          "was rolled back in spite of a declaration, because a 5xx lets the caller retry. Map the exception to a 4xx.");
    } else if (HostRequest.isStored(status) && context.hasWritten()) {
      Warnings.once(
          operation,
          "threw an exception, so its changes were rolled back. To keep them, declare the"
              + " exception by dontRollbackOn or @ApplicationException."
              + Compatibility.HINT);
    }
  }

  private boolean isActive() {
    return transactions.getTransactionStatus() == Status.STATUS_ACTIVE;
  }
}
