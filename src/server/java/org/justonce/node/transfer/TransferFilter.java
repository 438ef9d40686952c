package org.justonce.node.transfer;

import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.justonce.node.http.ProblemResponse;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;

/**
 * Routes all reading and writing of a request through its {@link Transfer}. It is the first filter
 * in web.xml.
 */
public class TransferFilter extends HttpFilter {

  private static final long serialVersionUID = 1L;
  private static final Log LOG = Log.of(TransferFilter.class);

  @Inject private transient SlowCallers slowCallers;
  @Inject private transient NodeLoad load;

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    Transfer transfer = new Transfer(slowCallers, new ServletConnection(request));
    request.setAttribute(Transfer.ATTRIBUTE, transfer);
    TimedResponse timedResponse = new TimedResponse(response, transfer);
    load.requestStarted();
    try {
      chain.doFilter(new TimedRequest(request, transfer), timedResponse);
      if (!request.isAsyncStarted()) {
        timedResponse.finish();
      }
    } catch (IOException | ServletException | RuntimeException e) {
      // Payara's JAX-RS reads a form before any exception mapper can see a failure.
      Optional<Problem> problem = transfer.problemIfCausedByBody(e);
      boolean isFailedWrite =
          timedResponse.isCallerGone()
              && (e instanceof IOException || e instanceof UncheckedIOException);
      if (problem.isPresent() && !response.isCommitted()) {
        reject(problem.get(), request, response);
      } else if (!isFailedWrite) {
        throw e;
      }
      LOG.trace("The caller has closed the connection, or was too slow", e);
    } finally {
      load.requestEnded();
    }
  }

  private static void reject(
      Problem problem, HttpServletRequest request, HttpServletResponse response) {
    try {
      response.reset();
      ProblemResponse.write(problem, request, response);
    } catch (UncheckedIOException e) {
      LOG.trace("The caller has closed the connection", e);
    }
  }

  private record ServletConnection(HttpServletRequest request) implements Transfer.Connection {

    @Override
    public String address() {
      return request.getRemoteAddr();
    }

    @Override
    public void interrupt(Transfer.Direction direction) throws IOException {
      ConnectionAborter.interrupt(request, direction);
    }
  }
}
