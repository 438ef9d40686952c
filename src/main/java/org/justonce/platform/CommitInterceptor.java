package org.justonce.platform;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;

/** Tells {@link CommitWatch} of a call, after the container has begun the call's transaction. */
@Interceptor
@EndsTransactions
@Priority(Interceptor.Priority.LIBRARY_BEFORE)
class CommitInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;

  /** Null after the bean was passivated with its session. */
  @Inject private transient CommitWatch commits;

  @AroundInvoke
  Object reportCall(InvocationContext call) throws Exception {
    if (commits == null) {
      commits = CDI.current().select(CommitWatch.class).get();
    }
    commits.recordCall();
    return call.proceed();
  }
}
