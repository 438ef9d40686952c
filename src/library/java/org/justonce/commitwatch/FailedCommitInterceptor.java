package org.justonce.commitwatch;

import jakarta.annotation.Priority;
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

  /** An application's own beans throw what they would throw without this library. */
  private static boolean isBeanOfHostApplication(InvocationContext call) {
    return !call.getMethod().getDeclaringClass().getName().startsWith("org.justonce.");
  }
}
