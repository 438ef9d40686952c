package org.justonce.idempotency.transaction;

import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.WriteListener;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** Lets the whole answer go to its caller before anything is committed. */
@WebFilter(urlPatterns = "/api/*")
public class LateCommitFilter implements Filter {

  @Inject private LateCommit late;

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    Kept kept = new Kept((HttpServletResponse) response);
    try {
      chain.doFilter(request, kept);
      kept.send();
    } finally {
      late.commit();
    }
  }

  /** Keeps the body until it is told to send it, with its length. */
  private static final class Kept extends HttpServletResponseWrapper {

    private final ByteArrayOutputStream body = new ByteArrayOutputStream();

    Kept(HttpServletResponse response) {
      super(response);
    }

    @Override
    public ServletOutputStream getOutputStream() {
      return new ServletOutputStream() {
        @Override
        public void write(int octet) {
          body.write(octet);
        }

        @Override
        public boolean isReady() {
          return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {
          throw new UnsupportedOperationException();
        }
      };
    }

    @Override
    public void flushBuffer() {
      // not before all of it is there
    }

    void send() throws IOException {
      getResponse().setContentLength(body.size());
      getResponse().getOutputStream().write(body.toByteArray());
      getResponse().getOutputStream().close();
    }
  }
}
