package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Configuration;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Parameter;
import java.util.stream.Stream;
import org.justonce.idempotency.AnswerRecorder;
import org.justonce.idempotency.IdempotencyFilter;
import org.justonce.idempotency.Idempotent;
import org.justonce.platform.KeyHeader;

/**
 * The last filter before the layer. Rejects the request if a part of the layer is missing, and
 * gives a scope to the keys of callers that have no tenant: that of their principal, else one for
 * all of them.
 */
@Idempotent
@Provider
@ApplicationScoped
@Priority(Integer.MAX_VALUE - 2)
public class UnknownCallerFilter implements ContainerRequestFilter {

  @Context private HttpServletRequest request;
  @Context private ResourceInfo resource;
  @Context private Configuration configuration;
  @Inject private RoutedOperation routed;
  @Inject private KeyScopes scopes;
  @Inject private LateFilters lateFilters;

  @Override
  public void filter(ContainerRequestContext context) {
    Caller caller = scopes.afterAllFilters(context, request);
    if (KeyHeader.isSafe(context.getMethod())) {
      return;
    }
    if (!configuration.isRegistered(IdempotencyFilter.class)
        || !configuration.isRegistered(AnswerRecorder.class)) {
      throw Remedy.NO_FILTER.rejection(resource.getResourceMethod());
    }
    if (mayReadTheServletRequest(context)
        && !WebModuleSetup.hasGuard(request.getServletContext())) {
      throw Remedy.NO_SERVLET_FILTER.rejection(resource.getResourceMethod());
    }
    lateFilters.reportOnce(configuration);
    routed.isCalledBy(caller);
  }

  /** The layer consumes the body, and hands it on by itself only to an entity parameter. */
  private boolean mayReadTheServletRequest(ContainerRequestContext context) {
    return (context.getLength() > 0 || context.getHeaderString("Transfer-Encoding") != null)
        && Stream.of(resource.getResourceMethod().getParameters())
            .allMatch(UnknownCallerFilter::isNoEntity);
  }

  private static boolean isNoEntity(Parameter parameter) {
    return Stream.of(parameter.getAnnotations())
        .anyMatch(one -> one.annotationType().getName().startsWith("jakarta.ws.rs."));
  }
}
