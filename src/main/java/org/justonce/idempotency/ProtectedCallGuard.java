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

  @Inject private ProtectedCalls calls;
  @Inject private UnprotectedCalls unprotected;
  @Inject private OperationTimer timer;

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    long arrived = System.nanoTime();
    ProtectedRequest.of(request).isGuarded = true;
    try {
      chain.doFilter(RequestBody.keptIn((HttpServletRequest) request), response);
    } finally {
      unprotected.end((HttpServletRequest) request);
      calls.end((HttpServletRequest) request);
      timer.ended(
          (HttpServletRequest) request,
          (HttpServletResponse) response,
          Duration.ofNanos(System.nanoTime() - arrived));
    }
  }
}
