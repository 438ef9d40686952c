package org.justonce.platform;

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

/**
 * Makes a commit that has failed a {@link TransactionalException}. WildFly and Payara throw its
 * checked exception from methods that do not declare it, past every handler of the caller. Being
 * outside the server's interceptor, it also restores {@link PayaraInvocation}'s note.
 */
@Interceptor
@EndsTransactions
@Priority(Interceptor.Priority.PLATFORM_BEFORE)
class FailedCommitInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;
  @Inject private Instance<Guest> guest;

  @AroundInvoke
  Object unchecked(InvocationContext call) throws Exception {
    PayaraInvocation.Note note = PayaraInvocation.note();
    try {
      return call.proceed();
    } catch (RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException
        | SystemException e) {
      if (isOfTheHost(call)
          || Stream.of(call.getMethod().getExceptionTypes())
              .anyMatch(declared -> declared.isInstance(e))) {
        throw e;
      }
      throw new TransactionalException("The commit failed", e);
    } finally {
      note.restore();
    }
  }

  private boolean isOfTheHost(InvocationContext call) {
    return guest.isResolvable()
        && !call.getMethod().getDeclaringClass().getName().startsWith("org.justonce.");
  }
}
