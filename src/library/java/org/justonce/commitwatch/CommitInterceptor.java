package org.justonce.commitwatch;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import java.io.Serializable;
import java.util.stream.Stream;

/**
 * Runs inside the transaction of each transactional bean. It reports the call to {@link
 * CommitWatch}, and marks the transaction for rollback after an {@link Error}, because a server may
 * commit the half of the work that is done.
 */
@Interceptor
@EndsTransactions
@Priority(Interceptor.Priority.LIBRARY_BEFORE)
class CommitInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;

  /** Null after the intercepted bean was passivated with its session. */
  @Inject private transient CommitWatch commitWatch;

  @AroundInvoke
  Object reportCall(InvocationContext call) throws Exception {
    if (commitWatch == null) {
      commitWatch = CDI.current().select(CommitWatch.class).get();
    }
    commitWatch.recordCall();
    try {
      return call.proceed();
    } catch (Error e) {
      if (!isInDontRollbackOn(call, e)) {
        commitWatch.markForRollback();
      }
      throw e;
    }
  }

  private static boolean isInDontRollbackOn(InvocationContext call, Error thrown) {
    Transactional declaration =
        call.getMethod().isAnnotationPresent(Transactional.class)
            ? call.getMethod().getAnnotation(Transactional.class)
            : call.getTarget().getClass().getAnnotation(Transactional.class);
    return declaration != null
        && Stream.<Class<?>>of(declaration.dontRollbackOn()).anyMatch(t -> t.isInstance(thrown));
  }
}
