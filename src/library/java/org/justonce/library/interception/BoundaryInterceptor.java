package org.justonce.library.interception;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.util.Optional;

/**
 * Intercepts the application's transactional beans, so that {@link BeanCallTracker} sees their
 * exceptions in a request with an idempotency key. Runs inside the container's transaction
 * interceptor.
 */
@Interceptor
@RequiresTransaction
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 201)
class BoundaryInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;

  @Inject private BeanCallTrackers trackers;

  @AroundInvoke
  Object intercept(InvocationContext call) throws Exception {
    Optional<BeanCallTracker> tracker = trackers.current();
    return tracker.isPresent() ? tracker.get().callBean(call) : call.proceed();
  }
}
