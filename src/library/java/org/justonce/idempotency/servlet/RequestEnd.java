package org.justonce.idempotency.servlet;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.RequestScoped;
import jakarta.servlet.ServletRequest;
import java.util.Optional;

/**
 * Releases what a request still holds when it ends. {@link IdempotencyServletFilter} has one for
 * each request. Where a deployment lacks that filter, the request-scoped bean takes its place.
 */
@RequestScoped
public class RequestEnd {

  private static final String ATTRIBUTE = RequestEnd.class.getName();

  private Runnable release = () -> {};

  static RequestEnd attachTo(ServletRequest request) {
    RequestEnd end = new RequestEnd();
    request.setAttribute(ATTRIBUTE, end);
    return end;
  }

  /** Returns empty if the request has not passed the servlet filter. */
  public static Optional<RequestEnd> ofServletFilter(ServletRequest request) {
    return Optional.ofNullable((RequestEnd) request.getAttribute(ATTRIBUTE));
  }

  /** Sets the one action to run. It must not use the request, which may be gone by then. */
  public void releaseBy(Runnable action) {
    release = action;
  }

  @PreDestroy
  void run() {
    release.run();
  }
}
