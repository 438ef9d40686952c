package org.justonce.idempotency.admission;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Delays the 503 responses of a tenant that floods the request queue by one second, without
 * blocking a thread. Otherwise a client that ignores {@code Retry-After} would keep the node busy
 * with rejections. The filter rejects nothing itself, so the tenant's other requests are still
 * served. It is registered in web.xml.
 *
 * <p>On Payara the response is not delayed. That server ends an asynchronous request's CDI contexts
 * on another thread, so they would stay attached to the thread that serves the next request.
 */
public class FloodFilter implements Filter {

  private static final Duration DELAY = Duration.ofSeconds(1);

  private static final String REJECTED_IN_FLOOD = FloodFilter.class.getName();

  private boolean delays;

  /** Marks a request that is rejected for overload while its tenant sends far too many. */
  static void delayResponseTo(ServletRequest request) {
    request.setAttribute(REJECTED_IN_FLOOD, true);
  }

  @Override
  public void init(FilterConfig config) {
    delays = !config.getServletContext().getServerInfo().contains("Payara");
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (!delays) {
      chain.doFilter(request, response);
      return;
    }
    DelayedResponse wrapper = new DelayedResponse(request, (HttpServletResponse) response);
    chain.doFilter(request, wrapper);
    if (wrapper.body != null) {
      AsyncContext async = request.startAsync(request, response);
      byte[] body = wrapper.body.bytes.toByteArray();
      // An async timeout is not used for the delay, because Weld logs a warning for each one.
      CompletableFuture.delayedExecutor(DELAY.toMillis(), TimeUnit.MILLISECONDS, async::start)
          .execute(() -> send(body, async));
    }
  }

  private static void send(byte[] body, AsyncContext async) {
    try {
      async.getResponse().setContentLength(body.length);
      async.getResponse().getOutputStream().write(body);
    } catch (IOException e) {
      // The client has disconnected.
    } finally {
      async.complete();
    }
  }

  /** Buffers the body of a rejection during a flood. Other bodies are written through. */
  private static final class DelayedResponse extends HttpServletResponseWrapper {
    private final ServletRequest request;
    private BufferedBody body;

    DelayedResponse(ServletRequest request, HttpServletResponse response) {
      super(response);
      this.request = request;
    }

    @Override
    public ServletOutputStream getOutputStream() throws IOException {
      if (body == null
          && request.getAttribute(REJECTED_IN_FLOOD) != null
          && request.isAsyncSupported()) {
        body = new BufferedBody();
      }
      return body == null ? super.getOutputStream() : body;
    }

    @Override
    public void flushBuffer() throws IOException {
      if (body == null) {
        super.flushBuffer();
      }
    }
  }

  private static final class BufferedBody extends ServletOutputStream {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @Override
    public void write(int value) {
      bytes.write(value);
    }

    @Override
    public void write(byte[] source, int offset, int length) {
      bytes.write(source, offset, length);
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void setWriteListener(WriteListener listener) {
      throw new IllegalStateException("a problem is written at once");
    }
  }
}
