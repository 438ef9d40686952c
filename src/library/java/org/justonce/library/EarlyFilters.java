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

/** The filters at the priorities of version 1.0.0. */
public final class EarlyFilters {

  private EarlyFilters() {}

  /**
   * Looks at the caller where version 1.0.0 did: before the application's filters without a
   * priority.
   */
  @Idempotent
  @Provider
  @ApplicationScoped
  @Priority(Priorities.USER - 1)
  public static class CallerFilter implements ContainerRequestFilter {

    @Context private HttpServletRequest request;
    @Inject private KeyScopes scopes;

    @Override
    public void filter(ContainerRequestContext context) {
      scopes.beforeUsualFilters(context, request);
    }
  }

  /**
   * Claims or replays at the priority of version 1.0.0, if {@link Compatibility} asks for that. The
   * application's later filters then run in the key's transaction, and not for replays.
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
