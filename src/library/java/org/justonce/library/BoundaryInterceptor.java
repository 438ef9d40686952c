package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.util.Optional;

/**
 * Shows {@link KeyedWork} the calls that would begin a transaction if the request had no key.
 * Stands inside the container's own handling of the transaction.
 */
@Interceptor
@RequiresTransaction
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 201)
class BoundaryInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;

  @Inject private KeyedTransactions transactions;

  @AroundInvoke
  Object enclose(InvocationContext call) throws Exception {
    Optional<KeyedWork> work = transactions.current();
    return work.isPresent() ? work.get().call(call) : call.proceed();
  }
}
