package org.justonce.library.interception;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.Providers;
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.AnnotatedOperations;
import org.justonce.library.WebModuleSetup;

/**
 * Tells {@link RoutedOperation} when an idempotent resource method begins and ends. It is the last
 * request filter and the first response filter.
 */
@Idempotent
@Provider
@ApplicationScoped
@Priority(Integer.MAX_VALUE)
public class OperationFilter implements ContainerRequestFilter, ContainerResponseFilter {

  private static final String HAS_BEGUN = OperationFilter.class.getName();

  @Context private HttpServletRequest request;
  @Context private HttpServletResponse servletResponse;
  @Context private ResourceInfo resource;
  @Context private Providers providers;
  @Inject private RoutedOperation routedOperation;
  @Inject private KeyHeader keyHeader;

  @Override
  public void filter(ContainerRequestContext context) {
    if (!KeyHeader.isSafe(context.getMethod())
        && AnnotatedOperations.isTracked(resource.getResourceClass())) {
      context.setProperty(HAS_BEGUN, true);
      routedOperation.begin(request, resource, providers, keyHeader.isPresent(request));
    }
  }

  @Override
  public void filter(ContainerRequestContext context, ContainerResponseContext response) {
    if (context.getProperty(HAS_BEGUN) == null) {
      return;
    }
    // A void method has called sendError, and the servlet filter, which an EAR may lack, has not
    // held that back. JAX-RS still reports 204, which must not be stored for a retry.
    if (servletResponse.getStatus() >= 400
        && servletResponse.isCommitted()
        && !WebModuleSetup.hasServletFilter(request.getServletContext())) {
      response.setStatus(servletResponse.getStatus());
    }
    routedOperation
        .end(
            () -> Caller.of(context, request),
            response.getStatus(),
            () -> isMappedFromException(response))
        .ifPresent(
            problem -> {
              response.setStatus(problem.status());
              response.getHeaders().clear();
              response.getHeaders().putAll(problem.toResponse().getHeaders());
              response.setEntity(problem);
            });
  }

  /**
   * Whether the response was mapped from an exception; needed for resources that are not
   * intercepted. Jakarta REST has no API for this. Jersey has its own method, and RESTEasy shows it
   * in the call stack.
   */
  private static boolean isMappedFromException(ContainerResponseContext response) {
    try {
      return (Boolean) response.getClass().getMethod("isMappedFromException").invoke(response);
    } catch (ReflectiveOperationException notJersey) {
      return StackWalker.getInstance()
          .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("writeException")));
    }
  }
}
