package org.justonce.idempotency;

import jakarta.inject.Inject;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.justonce.platform.KeyAction;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.Outcomes;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemResponse;

/**
 * Rejects the keyed requests of a tenant that floods the queue, before their bodies are read. The
 * 503 leaves half a second later, and takes no thread meanwhile: a client that ignores {@code
 * Retry-After} would else spend the node's time on rejections. Has its place in web.xml, after the
 * login.
 */
public class FloodFilter implements Filter {

  private static final Duration DELAY = Duration.ofMillis(500);

  @Inject private Permits permits;
  @Inject private KeyHeader keyHeader;
  @Inject private Outcomes outcomes;

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (request.isAsyncSupported() && isPartOfFlood((HttpServletRequest) request)) {
      outcomes.count(ApiOutcome.OVERLOADED);
      AsyncContext later = request.startAsync(request, response);
      later.addListener(new Rejection(), request, response);
      later.setTimeout(DELAY.toMillis());
    } else {
      chain.doFilter(request, response);
    }
  }

  private boolean isPartOfFlood(HttpServletRequest request) {
    return !KeyHeader.isSafe(request.getMethod())
        && keyHeader.isPresent(request)
        && permits.isFlooding(Permits.tenantOf(request));
  }

  private static final class Rejection implements AsyncListener {
    @Override
    public void onTimeout(AsyncEvent event) {
      try {
        ProblemResponse.write(
            Problem.of(IdempotencyProblem.OVERLOADED, "Too many of your requests are waiting.")
                .withKeyAction(KeyAction.REUSE),
            (HttpServletRequest) event.getSuppliedRequest(),
            (HttpServletResponse) event.getSuppliedResponse());
      } catch (UncheckedIOException e) {
        // the client has hung up
      } finally {
        event.getAsyncContext().complete();
      }
    }

    @Override
    public void onError(AsyncEvent event) {}

    @Override
    public void onComplete(AsyncEvent event) {}

    @Override
    public void onStartAsync(AsyncEvent event) {}
  }
}
