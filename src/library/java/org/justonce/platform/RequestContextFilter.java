package org.justonce.platform;

import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import org.justonce.http.KeyHeader;
import org.justonce.http.RequestContext;
import org.justonce.log.CallContext;

/**
 * Gives each request its {@link CallContext}, and takes it from the thread at the end. Has its
 * place in web.xml, before the filters that may log; there also for error pages, whose request has
 * passed the filters before.
 */
public class RequestContextFilter implements Filter {

  @Inject private KeyHeader keyHeader;

  /** For the container. */
  public RequestContextFilter() {}

  /** With the given headers for keys. */
  public RequestContextFilter(KeyHeader keyHeader) {
    this.keyHeader = keyHeader;
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    CallContext context =
        RequestContext.of((HttpServletRequest) request, (HttpServletResponse) response, keyHeader);
    CallContext before = context.enter();
    try {
      chain.doFilter(
          request, new MarkedResponse((HttpServletResponse) response, context.requestId()));
    } finally {
      CallContext.leave(before);
    }
  }

  /** A JAX-RS implementation begins an answer anew when an exception becomes one. */
  private static final class MarkedResponse extends HttpServletResponseWrapper {

    private final String requestId;

    MarkedResponse(HttpServletResponse response, String requestId) {
      super(response);
      this.requestId = requestId;
    }

    @Override
    public void reset() {
      super.reset();
      RequestContext.mark(this, requestId);
    }
  }
}
