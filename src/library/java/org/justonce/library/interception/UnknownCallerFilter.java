package org.justonce.library.interception;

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
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.IdempotencyFilter;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.ResponseRecorder;
import org.justonce.library.AnnotatedOperations;
import org.justonce.library.WebModuleSetup;
import org.justonce.platform.CallerTenant;

/**
 * The last filter before the idempotency filter. Rejects the request if one of the library's
 * filters is missing, and gives callers that have no tenant a namespace for their idempotency keys:
 * one for each principal, and a shared one for anonymous callers.
 */
@Idempotent
@Provider
@ApplicationScoped
@Priority(Integer.MAX_VALUE - 2)
public class UnknownCallerFilter implements ContainerRequestFilter {

  @Context private HttpServletRequest request;
  @Context private ResourceInfo resource;
  @Context private Configuration configuration;
  @Inject private RoutedOperation routedOperation;

  @Override
  public void filter(ContainerRequestContext context) {
    if (!AnnotatedOperations.isTracked(resource.getResourceClass())) {
      return;
    }
    CallerTenant.setIfUnknown(request, context.getSecurityContext().getUserPrincipal());
    if (KeyHeader.isSafe(context.getMethod())) {
      return;
    }
    if (!configuration.isRegistered(IdempotencyFilter.class)
        || !configuration.isRegistered(ResponseRecorder.class)) {
      throw RejectionReason.NO_FILTER.reject(resource.getResourceMethod());
    }
    if (mayReadTheServletRequest(context)
        && !WebModuleSetup.hasServletFilter(request.getServletContext())) {
      throw RejectionReason.NO_SERVLET_FILTER.reject(resource.getResourceMethod());
    }
    routedOperation.setCaller(Caller.of(context, request));
  }

  /**
   * The idempotency filter consumes the body. Without the servlet filter, an operation can then
   * read the body only through an entity parameter.
   */
  private boolean mayReadTheServletRequest(ContainerRequestContext context) {
    return (context.getLength() > 0 || context.getHeaderString("Transfer-Encoding") != null)
        && Stream.of(resource.getResourceMethod().getParameters())
            .allMatch(UnknownCallerFilter::isNotEntityParameter);
  }

  private static boolean isNotEntityParameter(Parameter parameter) {
    return Stream.of(parameter.getAnnotations())
        .anyMatch(annotation -> annotation.annotationType().getName().startsWith("jakarta.ws.rs."));
  }
}
