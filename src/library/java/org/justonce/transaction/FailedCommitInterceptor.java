package org.justonce.transaction;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionalException;
import java.io.Serializable;
import java.util.stream.Stream;
import org.justonce.container.Guest;

/**
 * Wraps a failed commit in a {@link TransactionalException}. WildFly and Payara throw the checked
 * exception from methods that do not declare it, so that callers do not catch it. This class also
 * restores the per-thread state that Payara's transaction interceptor can corrupt.
 */
@Interceptor
@EndsTransactions
@Priority(Interceptor.Priority.PLATFORM_BEFORE)
class FailedCommitInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;
  @Inject private Instance<Guest> libraryModeMarker;

  @AroundInvoke
  Object wrapCommitFailure(InvocationContext call) throws Exception {
    PayaraInvocation.SavedState savedState = PayaraInvocation.saveState();
    try {
      return call.proceed();
    } catch (RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException
        | SystemException e) {
      if (isBeanOfHostApplication(call)
          || Stream.of(call.getMethod().getExceptionTypes())
              .anyMatch(declared -> declared.isInstance(e))) {
        throw e;
      }
      throw new TransactionalException("The commit failed", e);
    } finally {
      savedState.restore();
    }
  }

  private boolean isBeanOfHostApplication(InvocationContext call) {
    return libraryModeMarker.isResolvable()
        && !call.getMethod().getDeclaringClass().getName().startsWith("org.justonce.");
  }
}
