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
import org.justonce.platform.AsciiClass;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemResponse;

/**
 * Refuses requests whose {@code Host} is missing, there twice, or none: a server may make the URL
 * from it, and what stands behind a slash in it would lead to another resource than the path says.
 * The same holds for {@code :authority}, which HTTP/2 has in its place. The answer is 400 {@code
 * invalid-parameter}. Has its place in web.xml, before all that is led by the URL.
 *
 * <p>Sources: RFC 9112, section 3.2; RFC 9113, section 8.3.1; RFC 3986, section 3.2.2.
 */
public class HostFilter implements Filter {

  private static final AsciiClass NAME = new AsciiClass("[A-Za-z0-9._~!$&'()*+,;=%-]");
  private static final AsciiClass PORT = new AsciiClass("[0-9]");
  private static final String IPV6 = "\\[[0-9A-Fa-f:.]+]";

  private static final Pattern IPV6_HOST = Pattern.compile(IPV6 + "(:[0-9]*)?");

  /** What the URL has; the server's own address, without brackets, when the request names none. */
  private static final Pattern IPV6_SERVER =
      Pattern.compile(IPV6 + "|[0-9A-Fa-f:.]+(%[A-Za-z0-9]+)?");

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    HttpServletRequest asked = (HttpServletRequest) request;
    if (isOneHost(Collections.list(asked.getHeaders("Host")), asked.getProtocol())
        && isServer(asked.getServerName())) {
      chain.doFilter(request, response);
      return;
    }
    ProblemResponse.write(
        Problem.of(
            CommonProblem.INVALID_PARAMETER,
            "The request must have exactly one Host header with a valid host name."),
        asked,
        (HttpServletResponse) response);
  }

  /** Only HTTP/1.1 has to have the header. */
  public static boolean isOneHost(List<String> hosts, String protocol) {
    return hosts.isEmpty()
        ? !protocol.equals("HTTP/1.1")
        : hosts.size() == 1 && isHost(hosts.get(0).strip());
  }

  private static boolean isHost(String host) {
    int end = NAME.endOfRun(host, 0);
    if (host.startsWith(":", end)) {
      end = PORT.endOfRun(host, end + 1);
    }
    return end == host.length() || IPV6_HOST.matcher(host).matches();
  }

  private static boolean isServer(String name) {
    return NAME.hasAll(name) || IPV6_SERVER.matcher(name).matches();
  }
}
