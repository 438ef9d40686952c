package org.justonce.idempotency;

import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.justonce.container.StandaloneMode;
import org.justonce.http.KeyHeader;
import org.justonce.http.RequestBody;
import org.justonce.idempotency.admission.UnprotectedCalls;
import org.justonce.idempotency.operation.OperationTimer;
import org.justonce.idempotency.response.HeldResponse;
import org.justonce.idempotency.response.ServletOutput;
import org.justonce.idempotency.response.StoredHeaders;

/**
 * Whatever happened to a protected call, nothing of it is left when its request ends but its time.
 */
@WebFilter(urlPatterns = "/*", asyncSupported = true)
public class ProtectedCallGuard implements Filter {

  @Inject private ProtectedCalls calls;
  @Inject private UnprotectedCalls unprotected;
  @Inject private OperationTimer timer;
  @Inject private KeyHeader keyHeader;
  @Inject private StoredHeaders storedHeaders;
  @Inject private AnswerRecorder recorder;

  private boolean runsInAHost;

  @Inject
  void runIn(Instance<StandaloneMode> own) {
    runsInAHost = own.isUnsatisfied();
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    long arrived = System.nanoTime();
    ProtectedRequest.of(request).isGuarded = true;
    try {
      chain.doFilter(
          RequestBody.keptIn((HttpServletRequest) request),
          holdable((HttpServletRequest) request, (HttpServletResponse) response));
      Optional<ServletOutput> output = ProtectedRequest.of(request).servletOutput;
      if (output.isPresent()) {
        output.get().respondIfStillHeld();
      }
    } finally {
      ProtectedRequest.of(request).servletOutput.ifPresent(ServletOutput::discard);
      unprotected.end((HttpServletRequest) request);
      calls.end((HttpServletRequest) request);
      timer.ended(
          (HttpServletRequest) request,
          (HttpServletResponse) response,
          Duration.ofNanos(System.nanoTime() - arrived));
    }
  }

  private HttpServletResponse holdable(HttpServletRequest request, HttpServletResponse response) {
    if (!runsInAHost) {
      return response;
    }
    if (KeyHeader.isSafe(request.getMethod()) || !keyHeader.isPresent(request)) {
      // Open Liberty gives an injected response the interfaces of the first response that it sees.
      // With those of its own class, a singleton resource would fail for requests with a key.
      return new HttpServletResponseWrapper(response);
    }
    HeldResponse held = new HeldResponse(response, recorder.maxResponseBytes());
    ProtectedRequest.of(request).servletOutput =
        Optional.of(new ServletOutput(request, held, storedHeaders.names()));
    return held;
  }
}
