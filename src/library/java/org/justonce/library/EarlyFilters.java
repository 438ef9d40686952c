package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import org.justonce.idempotency.IdempotencyFilter;
import org.justonce.idempotency.Idempotent;

/** Request filters that run at the earlier priorities which version 1.0.0 of the library used. */
public final class EarlyFilters {

  private EarlyFilters() {}

  /** Records the caller's identity before the application's default-priority filters run. */
  @Idempotent
  @Provider
  @ApplicationScoped
  @Priority(Priorities.USER - 1)
  public static class CallerFilter implements ContainerRequestFilter {

    @Context private HttpServletRequest request;
    @Inject private KeyScopes keyScopes;

    @Override
    public void filter(ContainerRequestContext context) {
      keyScopes.beforeDefaultFilters(context, request);
    }
  }

  /**
   * Claims the idempotency key or replays the response at the priority of version 1.0.0, if {@link
   * Compatibility} asks for that. The application's later filters then run in the key's
   * transaction, and not for replays.
   */
  @Idempotent
  @Provider
  @ApplicationScoped
  @Typed(ClaimFilter.class)
  @Priority(Priorities.USER)
  public static class ClaimFilter extends IdempotencyFilter {

    @Inject private Compatibility compatibility;

    @Override
    public void filter(ContainerRequestContext context) {
      if (compatibility.isVersion100()) {
        super.filter(context);
      }
    }
  }
}
