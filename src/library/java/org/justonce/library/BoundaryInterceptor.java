package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.util.Optional;

/**
 * Passes to {@link KeyedWork} each bean call that would begin a transaction if the request had no
 * idempotency key. Runs inside the container's transaction interceptor.
 */
@Interceptor
@RequiresTransaction
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 201)
class BoundaryInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;

  @Inject private KeyedTransactions transactions;

  @AroundInvoke
  Object intercept(InvocationContext call) throws Exception {
    Optional<KeyedWork> work = transactions.current();
    return work.isPresent() ? work.get().call(call) : call.proceed();
  }
}
