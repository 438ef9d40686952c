package org.justonce.platform;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;

/** Reports bean calls to {@link CommitWatch}, which detects commits of inner transactions. */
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
    return call.proceed();
  }
}
