package org.justonce.gateway;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/**
 * The route, path and query of a request to the gateway, not decoded.
 *
 * @param route the name after {@code /gateway/}
 * @param path the rest of the path: empty, or beginning with a slash
 * @param query null for none
 */
record RequestTarget(String route, String path, String query) {

  private static final Pattern PATH = Pattern.compile("/gateway/([a-z0-9-]{1,32})(/.*)?");

  /** Matches "." or ".." in any encoding, by which a caller could escape the route's base path. */
  private static final Pattern DOT_SEGMENT =
      Pattern.compile(
          "(?:/|\\\\|%(?:25)*(?:2f|5c))(?:\\.|%(?:25)*2e){1,2}(?:$|[/\\\\;#]|%(?:25)*(?:2f|5c|3b|3f|23|00))",
          Pattern.CASE_INSENSITIVE);

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /**
   * Parses a request's target. Returns empty if the path has no route name.
   *
   * @param path the undecoded path after the context root
   * @throws ProblemException 400 {@code invalid-parameter} for a path with {@code .} or {@code ..}
   */
  static Optional<RequestTarget> parse(String path, String query) {
    if (DOT_SEGMENT.matcher(path).find()) {
      throw new ProblemException(
          CommonProblem.INVALID_PARAMETER, "The path must have no segment '.' or '..'.");
    }
    Matcher parts = PATH.matcher(path);
    return parts.matches()
        ? Optional.of(
            new RequestTarget(parts.group(1), parts.group(2) == null ? "" : parts.group(2), query))
        : Optional.empty();
  }

  /** Returns the path and query to request from a service with the given base path. */
  String resolveAgainst(String basePath) {
    String fullPath = (basePath + path).isEmpty() ? "/" : basePath + path;
    String target = query == null ? fullPath : fullPath + "?" + query;
    // A server that does not decode the request line yields one char per byte.
    boolean isRaw = target.chars().allMatch(c -> c <= 0xFF);
    return percentEncode(
        target.getBytes(isRaw ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8), '#');
  }

  /** Percent-encodes {@code %} and every character that is not visible ASCII. */
  static String encodeForHeader(String name) {
    return percentEncode(name.getBytes(StandardCharsets.UTF_8), '%');
  }

  private static String percentEncode(byte[] text, char extraReserved) {
    StringBuilder escaped = new StringBuilder();
    for (byte octet : text) {
      if (octet > ' ' && octet <= '~' && octet != extraReserved) {
        escaped.append((char) octet);
      } else {
        escaped.append('%').append(HEX.toHexDigits(octet));
      }
    }
    return escaped.toString();
  }
}
