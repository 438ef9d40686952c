package org.justonce.node.http;

import jakarta.inject.Inject;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.regex.Pattern;
import org.justonce.http.KeyHeader;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.EffectCheck;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemType;

/**
 * Replaces the server's error pages with problem responses that reveal no exception. It serves
 * requests that reached no resource, or whose failure JAX-RS did not handle.
 */
@WebServlet("/error")
public class ErrorPage extends HttpServlet {

  private static final long serialVersionUID = 1L;

  private static final String ALLOW = "Allow";

  private static final Pattern BACKSLASH = Pattern.compile("\\\\|%5[cC]");

  private static final String PATH_ACCEPTED = "org.justonce.pathAccepted";

  private static final Log LOG = Log.of(ErrorPage.class);

  @Inject private transient EffectCheck effectCheck;
  @Inject private transient KeyHeader keyHeader;

  /** Records that the path is valid, so that a later failure is not reported as a bad path. */
  public static void markPathAccepted(HttpServletRequest request) {
    request.setAttribute(PATH_ACCEPTED, true);
  }

  @Override
  protected void service(HttpServletRequest request, HttpServletResponse response) {
    ProblemType type = CommonProblem.ofStatus(status(request));
    // A request that may already have taken effect must not be reported as safe to retry.
    if (type.retryable() && !effectCheck.isRepeatable(request)) {
      type = CommonProblem.EFFECT_UNKNOWN;
    }
    Problem problem = Problem.of(type, type.description().explanation());
    if (request.getAttribute(RequestDispatcher.ERROR_EXCEPTION) instanceof Throwable thrown
        && type.status() >= 500) {
      LOG.error("Request failed: " + problem.instance(), thrown);
    }
    if (problem.status() == HttpServletResponse.SC_METHOD_NOT_ALLOWED
        && !response.containsHeader(ALLOW)) {
      // Only read-only pages produce a 405 without an Allow header.
      response.setHeader(ALLOW, "GET, HEAD, OPTIONS");
    }
    if (problem.status() == HttpServletResponse.SC_FORBIDDEN && keyHeader.isPresent(request)) {
      problem = problem.withKeyAction(type.keyAction());
    }
    ProblemResponse.write(problem, request, response);
  }

  /**
   * The status to send. An unknown HTTP method gives 405 instead of 501. A backslash in the path,
   * on which the server may fail before the application sees the request, gives 400.
   */
  private static int status(HttpServletRequest request) {
    if (request.getAttribute(PATH_ACCEPTED) == null
        && request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI) instanceof String path
        && BACKSLASH.matcher(path).find()) {
      return HttpServletResponse.SC_BAD_REQUEST;
    }
    return request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE) instanceof Integer status
        ? status == HttpServletResponse.SC_NOT_IMPLEMENTED
            ? HttpServletResponse.SC_METHOD_NOT_ALLOWED
            : status
        : HttpServletResponse.SC_NOT_FOUND;
  }
}
