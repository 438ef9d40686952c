package org.justonce.library.interception;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.util.Optional;

/**
 * Lets {@link BeanCallTracker} flush the entities of an idempotent resource method, in a request
 * with an idempotency key. Runs inside the container's transaction interceptor.
 */
@Interceptor
@InterceptedOperation
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 202)
class FlushInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;

  @Inject private BeanCallTrackers trackers;

  @AroundInvoke
  Object intercept(InvocationContext call) throws Exception {
    Optional<BeanCallTracker> tracker = trackers.current();
    return tracker.isPresent() ? tracker.get().callOperation(call) : call.proceed();
  }
}
