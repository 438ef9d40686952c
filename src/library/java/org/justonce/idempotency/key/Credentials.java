package org.justonce.idempotency.key;

import jakarta.servlet.http.HttpServletRequest;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the headers and the TLS certificate that may identify a caller. Anonymous callers, who have
 * neither a tenant nor a principal, share their keys. So these are part of their fingerprints.
 */
public final class Credentials {

  private static final Pattern HEADER_NAME =
      Pattern.compile("(?i)(?!:).*(auth|cookie|key|secret|session|token|user$).*");

  private static final String CERTIFICATE_CHAIN = "jakarta.servlet.request.X509Certificate";

  private Credentials() {}

  /**
   * Returns the values by lower-case header name. {@code authorization} is always present. Stored
   * fingerprints depend on this choice of headers.
   *
   * @param keyHeaders the names of the headers that carry the idempotency key
   */
  public static SortedMap<String, List<String>> of(
      HttpServletRequest request, List<String> keyHeaders) {
    SortedMap<String, List<String>> headers = new TreeMap<>();
    Stream.concat(Stream.of("Authorization"), Collections.list(request.getHeaderNames()).stream())
        .filter(HEADER_NAME.asMatchPredicate())
        .filter(name -> keyHeaders.stream().noneMatch(name::equalsIgnoreCase))
        .forEach(
            name ->
                headers.put(
                    name.toLowerCase(Locale.ROOT), Collections.list(request.getHeaders(name))));
    if (request.getAttribute(CERTIFICATE_CHAIN) instanceof X509Certificate[] chain
        && chain.length > 0) {
      headers.put(":certificate", List.of(HexFormat.of().formatHex(chain[0].getSignature())));
    }
    return headers;
  }
}
