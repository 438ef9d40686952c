package org.justonce.idempotency.servlet;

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
import java.util.Optional;
import org.justonce.http.RequestBody;
import org.justonce.idempotency.admission.UnprotectedCalls;
import org.justonce.idempotency.operation.OperationTimer;

/**
 * The {@code finally} block around a request, which a JAX-RS filter cannot have. Whatever has
 * happened, it releases the request's transaction, key and permit, and records its duration.
 */
@WebFilter(urlPatterns = "/*", asyncSupported = true)
public class IdempotencyServletFilter implements Filter {

  @Inject private ServletOutputCapture capture;
  @Inject private UnprotectedCalls unprotected;
  @Inject private OperationTimer timer;

  @Override
  public void doFilter(
      ServletRequest servletRequest, ServletResponse servletResponse, FilterChain chain)
      throws IOException, ServletException {
    long arrivedAtNanos = System.nanoTime();
    HttpServletRequest request = (HttpServletRequest) servletRequest;
    HttpServletResponse response = (HttpServletResponse) servletResponse;
    RequestEnd end = RequestEnd.attachTo(request);
    try {
      chain.doFilter(RequestBody.keptIn(request), capture.wrap(request, response));
      Optional<ServletOutput> output = ServletOutput.of(request);
      if (output.isPresent()) {
        output.get().respondIfStillHeld();
      }
    } finally {
      ServletOutput.of(request).ifPresent(ServletOutput::discard);
      unprotected.end(request);
      end.run();
      timer.ended(request, response, Duration.ofNanos(System.nanoTime() - arrivedAtNanos));
    }
  }
}
