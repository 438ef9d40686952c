package org.justonce.node.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.justonce.platform.Problem;

/** Writes a problem where no resource answers. */
public final class ProblemResponse {

  private ProblemResponse() {}

  /**
   * Writes status, headers and body, for no cache; the response must not be committed. Ends the
   * connection: nobody has read the body of the request, and its length may be in doubt.
   */
  public static void write(
      Problem problem, HttpServletRequest request, HttpServletResponse response) {
    byte[] body = problem.toBytes(request.getContextPath());
    response.setStatus(problem.status());
    response.setContentType(Problem.MEDIA_TYPE);
    response.setContentLength(body.length);
    response.setHeader("Cache-Control", "no-store");
    if (request.getProtocol().startsWith("HTTP/1.")) {
      response.setHeader("Connection", "close");
    }
    if (problem.type().retryable()) {
      response.setIntHeader("Retry-After", problem.retryAfterSeconds());
    }
    try {
      response.getOutputStream().write(body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
