package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;

/**
 * Intercepts the application's transactional beans, so that {@link BeanCallTracker} can track their
 * calls in a request with an idempotency key. Runs inside the container's transaction interceptor.
 */
@Interceptor
@BoundaryInterceptor.RequiresTransaction
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 201)
class BoundaryInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;

  @Inject private BeanCallTrackers trackers;

  @AroundInvoke
  Object intercept(InvocationContext call) throws Exception {
    Optional<BeanCallTracker> tracker = trackers.current();
    return tracker.isPresent() ? tracker.get().call(call) : call.proceed();
  }

  /** Binds {@link BoundaryInterceptor} to transactional methods; added at deployment. */
  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  @Target({ElementType.TYPE, ElementType.METHOD})
  @interface RequiresTransaction {

    final class Literal extends AnnotationLiteral<RequiresTransaction>
        implements RequiresTransaction {
      static final Literal INSTANCE = new Literal();
      private static final long serialVersionUID = 1L;
    }
  }
}
