package org.justonce.application.http;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemResponse;

/**
 * Keeps the body of a request from being taken for the next request on its connection. Refuses a
 * {@code Content-Length} that is there twice or is no plain number: 400 {@code malformed-request},
 * and the connection ends.
 *
 * <p>A server may have dropped such a field, and take the request for one without a body. So the
 * connection also ends after a change that tells no length; reads never tell one. Has its place in
 * web.xml, before whatever reads a body.
 *
 * <p>Sources: RFC 9112, sections 6.3 and 9.6. In HTTP/2 a body has an end of its own, and a server
 * may show its length twice.
 */
public class LengthFilter implements Filter {

  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    HttpServletRequest asked = (HttpServletRequest) request;
    HttpServletResponse answer = (HttpServletResponse) response;
    if (!asked.getProtocol().startsWith("HTTP/1.")) {
      chain.doFilter(request, response);
      return;
    }
    if (!isOneNumber(Collections.list(asked.getHeaders("Content-Length")))) {
      ProblemResponse.write(
          Problem.of(
              CommonProblem.MALFORMED_REQUEST,
              "Content-Length must be there once, and be a plain number."),
          asked,
          answer);
      return;
    }
    if (mayHaveLostItsLength(asked)) {
      answer.setHeader("Connection", "close");
    }
    chain.doFilter(request, response);
  }

  private static boolean isOneNumber(List<String> lengths) {
    return lengths.isEmpty() || (lengths.size() == 1 && NUMBER.matcher(lengths.get(0)).matches());
  }

  private static boolean mayHaveLostItsLength(HttpServletRequest request) {
    return !KeyHeader.isSafe(request.getMethod())
        && request.getHeader("Content-Length") == null
        && request.getHeader("Transfer-Encoding") == null;
  }
}
