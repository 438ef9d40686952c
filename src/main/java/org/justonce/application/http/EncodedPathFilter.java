package org.justonce.application.http;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rejects encoded characters by which a path could be read in two ways. Open Liberty and Payara
 * would do that themselves, and are told not to because the gateway passes paths on as they are
 * sent. First in web.xml.
 *
 * <p>Source: Jakarta Servlet 6.0, section 3.5.2.
 */
public class EncodedPathFilter implements Filter {

  private Optional<Pattern> suspicious = Optional.empty();

  /** Each server goes on taking what it takes by default. */
  @Override
  public void init(FilterConfig config) {
    String server = config.getServletContext().getServerInfo();
    if (!server.contains("WildFly")) {
      suspicious =
          Optional.of(
              Pattern.compile(server.contains("Payara") ? "(?i)%2f" : "(?i)%(23|2e|2f|5c)|\\\\"));
    }
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    HttpServletRequest asked = (HttpServletRequest) request;
    Optional<Matcher> found =
        suspicious.map(pattern -> pattern.matcher(asked.getRequestURI())).filter(Matcher::find);
    if (found.isEmpty() || asked.getServletPath().equals("/gateway")) {
      chain.doFilter(request, response);
      return;
    }
    ((HttpServletResponse) response).sendError(HttpServletResponse.SC_BAD_REQUEST);
  }
}
