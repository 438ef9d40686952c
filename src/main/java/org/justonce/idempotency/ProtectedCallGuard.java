package org.justonce.idempotency;

import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import org.justonce.platform.RequestBody;

/**
 * Whatever happened to a protected call, nothing of it is left when its request ends but its time.
 */
@WebFilter(urlPatterns = "/*", asyncSupported = true)
public class ProtectedCallGuard implements Filter {

  private static final String ATTRIBUTE = "org.justonce.guarded";

  @Inject private ProtectedCalls calls;
  @Inject private OperationTimer timer;

  /** Whether the request has passed this filter, which a server does not find in each archive. */
  static boolean guards(HttpServletRequest request) {
    return request.getAttribute(ATTRIBUTE) != null;
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    long arrived = System.nanoTime();
    request.setAttribute(ATTRIBUTE, true);
    try {
      chain.doFilter(RequestBody.keptIn((HttpServletRequest) request), response);
    } finally {
      calls.end((HttpServletRequest) request);
      timer.ended(
          (HttpServletRequest) request,
          (HttpServletResponse) response,
          Duration.ofNanos(System.nanoTime() - arrived));
    }
  }
}
