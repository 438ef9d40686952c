package org.justonce.idempotency;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the request headers that may identify a caller. Anonymous callers, who have neither a
 * tenant nor a principal, share their keys. So these headers are part of their fingerprints.
 */
final class Credentials {

  private static final Pattern HEADER_NAME =
      Pattern.compile("(?i)(?!:).*(auth|cookie|key|secret|session|token|user$).*");

  private Credentials() {}

  /**
   * Returns the values by lower-case header name. {@code authorization} is always present. Stored
   * fingerprints depend on this choice of headers.
   *
   * @param keyHeaders the names of the headers that carry the idempotency key
   */
  static SortedMap<String, List<String>> of(HttpServletRequest request, List<String> keyHeaders) {
    SortedMap<String, List<String>> headers = new TreeMap<>();
    Stream.concat(Stream.of("Authorization"), Collections.list(request.getHeaderNames()).stream())
        .filter(HEADER_NAME.asMatchPredicate())
        .filter(name -> keyHeaders.stream().noneMatch(name::equalsIgnoreCase))
        .forEach(
            name ->
                headers.put(
                    name.toLowerCase(Locale.ROOT), Collections.list(request.getHeaders(name))));
    return headers;
  }
}
