package org.justonce.node.http;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.justonce.text.AsciiClass;

/**
 * Validates the {@code Host} header, or HTTP/2's {@code :authority}. A server may build the request
 * URL from it, so a host with a slash could route the request to another resource.
 *
 * <p>Sources: RFC 9112, section 3.2; RFC 9113, section 8.3.1; RFC 3986, section 3.2.2.
 */
public final class HostSyntax {

  private static final AsciiClass HOST_CHARS = new AsciiClass("[A-Za-z0-9._~!$&'()*+,;=%-]");
  private static final AsciiClass DIGITS = new AsciiClass("[0-9]");
  private static final String IPV6 = "\\[[0-9A-Fa-f:.]+]";

  private static final Pattern IPV6_HOST = Pattern.compile(IPV6 + "(:[0-9]*)?");

  /** Brackets are optional: without a Host header, the server name is its own bare address. */
  private static final Pattern IPV6_SERVER =
      Pattern.compile(IPV6 + "|[0-9A-Fa-f:.]+(%[A-Za-z0-9]+)?");

  private HostSyntax() {}

  /** Whether the request names exactly one valid host. */
  public static boolean isValid(HttpServletRequest request) {
    return isOneHost(Collections.list(request.getHeaders("Host")), request.getProtocol())
        && isServerName(request.getServerName());
  }

  /** Whether there is exactly one valid Host header. It is optional except in HTTP/1.1. */
  public static boolean isOneHost(List<String> hosts, String protocol) {
    return hosts.isEmpty()
        ? !protocol.equals("HTTP/1.1")
        : hosts.size() == 1 && isHost(hosts.get(0).strip());
  }

  private static boolean isHost(String host) {
    int end = HOST_CHARS.endOfRun(host, 0);
    if (host.startsWith(":", end)) {
      end = DIGITS.endOfRun(host, end + 1);
    }
    return end == host.length() || IPV6_HOST.matcher(host).matches();
  }

  private static boolean isServerName(String name) {
    return HOST_CHARS.hasAll(name) || IPV6_SERVER.matcher(name).matches();
  }
}
