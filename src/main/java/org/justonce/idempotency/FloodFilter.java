package org.justonce.idempotency;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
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
 * Sends the 503 of a tenant that floods the queue a second later, and takes no thread meanwhile: a
 * client that ignores {@code Retry-After} would else spend the node's time on rejections. Which
 * request is rejected is decided as ever, so the tenant's other products and routes are served. Has
 * its place in web.xml.
 */
public class FloodFilter implements Filter {

  private static final Duration DELAY = Duration.ofSeconds(1);

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    HeldResponse held = new HeldResponse(request, (HttpServletResponse) response);
    chain.doFilter(request, held);
    if (held.body != null) {
      AsyncContext later = request.startAsync(request, response);
      byte[] body = held.body.bytes.toByteArray();
      // not by a timeout of the request, of which Weld would warn each time
      CompletableFuture.delayedExecutor(DELAY.toMillis(), TimeUnit.MILLISECONDS, later::start)
          .execute(() -> send(body, later));
    }
  }

  private static void send(byte[] body, AsyncContext later) {
    try {
      later.getResponse().setContentLength(body.length);
      later.getResponse().getOutputStream().write(body);
    } catch (IOException e) {
      // the client has hung up
    } finally {
      later.complete();
    }
  }

  /** Keeps back the body of a rejection in a flood, and passes on all others. */
  private static final class HeldResponse extends HttpServletResponseWrapper {
    private final ServletRequest request;
    private HeldBody body;

    HeldResponse(ServletRequest request, HttpServletResponse response) {
      super(response);
      this.request = request;
    }

    @Override
    public ServletOutputStream getOutputStream() throws IOException {
      if (body == null
          && ProtectedRequest.of(request).isRejectedInFlood
          && request.isAsyncSupported()) {
        body = new HeldBody();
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

  private static final class HeldBody extends ServletOutputStream {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @Override
    public void write(int one) {
      bytes.write(one);
    }

    @Override
    public void write(byte[] some, int offset, int length) {
      bytes.write(some, offset, length);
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
