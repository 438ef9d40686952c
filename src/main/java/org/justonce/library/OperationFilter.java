package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.Providers;
import org.justonce.idempotency.Idempotent;
import org.justonce.platform.KeyHeader;

/** The last filter before a protected operation: notes that it begins. */
@Idempotent
@Provider
@ApplicationScoped
@Priority(Integer.MAX_VALUE)
public class OperationFilter implements ContainerRequestFilter {

  @Context private HttpServletRequest request;
  @Context private ResourceInfo resource;
  @Context private Providers providers;
  @Inject private RoutedOperation routed;

  @Override
  public void filter(ContainerRequestContext context) {
    if (!KeyHeader.isSafe(context.getMethod())) {
      routed.begins(request, resource.getResourceMethod(), providers);
    }
  }
}
