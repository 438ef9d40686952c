package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.IOException;
import org.justonce.idempotency.AnswerRecorder;
import org.justonce.idempotency.IdempotencyFilter;
import org.justonce.idempotency.Idempotent;

/** Filters that run at the priorities which versions 1.0.0 and 1.1.0 of the library used. */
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

  /**
   * Takes the status and headers to store at the priority of version 1.1.0, if {@link
   * Compatibility} asks for that. Filters with the default priority run before it. Later ones
   * decide nothing, and change each replay as they changed the first response.
   */
  @Idempotent
  @Provider
  @ApplicationScoped
  @Typed(StatusRecorder.class)
  @Priority(Priorities.USER - 1)
  public static class StatusRecorder extends AnswerRecorder implements ContainerRequestFilter {

    @Inject private Compatibility compatibility;

    @Override
    public void filter(ContainerRequestContext context) {
      if (compatibility.isVersion110()) {
        recordEarly();
      }
    }

    @Override
    public void filter(ContainerRequestContext context, ContainerResponseContext response) {
      filterEarly(response);
    }

    @Override
    public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
      context.proceed();
    }
  }

  /** Takes the body for {@link StatusRecorder}, before default-priority interceptors change it. */
  @Idempotent
  @Provider
  @ApplicationScoped
  @Typed(BodyRecorder.class)
  @Priority(Priorities.USER + 1)
  public static class BodyRecorder extends AnswerRecorder {

    @Override
    public void filter(ContainerRequestContext context, ContainerResponseContext response) {}

    @Override
    public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
      writeEarly(context);
    }
  }
}
