package org.justonce.admin;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Set;

/**
 * Which site has made the browser send a request.
 *
 * <p>Sources: W3C Fetch Metadata Request Headers, section 2.3 ({@code Sec-Fetch-Site}); RFC 6454,
 * section 7 ({@code Origin}).
 */
public final class Sender {

  private static final Set<String> OWN = Set.of("same-origin", "none");

  private Sender() {}

  /**
   * Whether it is another site, of the same domain or not, or one that the browser does not name.
   * What the browser itself says of the sites counts first: the name by which it knows this one may
   * be lost on the way. A request that tells nothing comes from no browser that can be abused.
   */
  public static boolean isAnotherSite(HttpServletRequest request) {
    String site = request.getHeader("Sec-Fetch-Site");
    if (site != null) {
      return !OWN.contains(site);
    }
    String origin = request.getHeader("Origin");
    return origin != null && !isHost(origin, host(request));
  }

  /** Of the URL, since HTTP/2 has no header for it. */
  private static String host(HttpServletRequest request) {
    String url = request.getRequestURL().toString();
    int begin = url.indexOf("://") + 3;
    return url.substring(begin, url.indexOf('/', begin));
  }

  private static boolean isHost(String origin, String host) {
    try {
      URI uri = new URI(origin);
      if (uri.getRawAuthority() == null) {
        return false;
      }
      String port = "https".equalsIgnoreCase(uri.getScheme()) ? ":443" : ":80";
      return bare(uri.getRawAuthority(), port).equals(bare(host, port));
    } catch (URISyntaxException e) {
      return false;
    }
  }

  /** Without the port that goes without saying. */
  private static String bare(String authority, String port) {
    String lower = authority.toLowerCase(Locale.ROOT);
    return lower.endsWith(port) ? lower.substring(0, lower.length() - port.length()) : lower;
  }
}
