package org.justonce.gateway;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/**
 * What a request to the gateway asks for, as it was sent.
 *
 * @param route the name after {@code /gateway/}
 * @param path what follows it: empty, or beginning with a slash
 * @param query null for none
 */
record Target(String route, String path, String query) {

  private static final Pattern PATH = Pattern.compile("/gateway/([a-z0-9-]{1,32})(/.*)?");

  /** A dot segment in any spelling by which a service could leave the path of its route. */
  private static final Pattern DOTS =
      Pattern.compile(
          "(?:/|\\\\|%(?:25)*(?:2f|5c))(?:\\.|%(?:25)*2e){1,2}(?:$|[/\\\\;#]|%(?:25)*(?:2f|5c|3b|3f|23|00))",
          Pattern.CASE_INSENSITIVE);

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /**
   * Reads it; empty if the path names no route.
   *
   * @param path below the context root, not decoded
   * @throws ProblemException 400 {@code invalid-parameter} for a path with {@code .} or {@code ..}
   */
  static Optional<Target> of(String path, String query) {
    if (DOTS.matcher(path).find()) {
      throw new ProblemException(
          CommonProblem.INVALID_PARAMETER, "The path must have no segment '.' or '..'.");
    }
    Matcher parts = PATH.matcher(path);
    return parts.matches()
        ? Optional.of(
            new Target(parts.group(1), parts.group(2) == null ? "" : parts.group(2), query))
        : Optional.empty();
  }

  /** Path and query at a service whose URL has this path. */
  String below(String base) {
    String whole = (base + path).isEmpty() ? "/" : base + path;
    String target = query == null ? whole : whole + "?" + query;
    // a server that does not decode raw bytes gives a char for each
    boolean isRaw = target.chars().allMatch(c -> c <= 0xFF);
    return escaped(
        target.getBytes(isRaw ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8), '#');
  }

  /** A name as a header can carry it: {@code %} and all but visible ASCII percent-encoded. */
  static String encoded(String name) {
    return escaped(name.getBytes(StandardCharsets.UTF_8), '%');
  }

  private static String escaped(byte[] text, char alsoThis) {
    StringBuilder escaped = new StringBuilder();
    for (byte one : text) {
      if (one > ' ' && one <= '~' && one != alsoThis) {
        escaped.append((char) one);
      } else {
        escaped.append('%').append(HEX.toHexDigits(one));
      }
    }
    return escaped.toString();
  }
}
