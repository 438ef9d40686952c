package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import org.justonce.idempotency.Idempotent;

/**
 * Looks at the caller where version 1.0.0 did: before the application's filters without a priority.
 */
@Idempotent
@Provider
@ApplicationScoped
@Priority(Priorities.USER - 1)
public class EarlyCallerFilter implements ContainerRequestFilter {

  @Context private HttpServletRequest request;
  @Inject private KeyScopes scopes;

  @Override
  public void filter(ContainerRequestContext context) {
    scopes.beforeUsualFilters(context, request);
  }
}
