package org.justonce.gateway;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.idempotency.StoredAnswer.Header;

/** What holds for headers in both directions. Source: RFC 9110, sections 5.1 and 7.6. */
final class HeaderFields {

  static final Pattern NAME = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+");
  static final String CONSOLE_COOKIE = "justonce-console=";

  private static final Set<String> OF_ONE_CONNECTION =
      Set.of(
          "connection",
          "keep-alive",
          "proxy-connection",
          "proxy-authenticate",
          "proxy-authorization",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade",
          "http2-settings",
          "content-length");

  private HeaderFields() {}

  static Stream<Header> endToEnd(List<Header> headers) {
    Set<String> named =
        headers.stream()
            .filter(one -> plain(one.name()).equals("connection"))
            .flatMap(one -> Stream.of(one.value().split(",")))
            .map(name -> plain(name.strip()))
            .collect(Collectors.toSet());
    return headers.stream()
        .filter(
            one ->
                !OF_ONE_CONNECTION.contains(plain(one.name()))
                    && !named.contains(plain(one.name())));
  }

  /** Many frameworks read {@code Justonce_Client} as {@code Justonce-Client}. */
  static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '-').replace('.', '-');
  }

  static boolean has(List<Header> headers, String name) {
    return headers.stream().anyMatch(one -> one.name().equalsIgnoreCase(name));
  }

  static StoredAnswer plus(StoredAnswer response, String name, String value) {
    return with(
        response, Stream.concat(response.headers().stream(), Stream.of(new Header(name, value))));
  }

  /** The response with these in place of its own. */
  static StoredAnswer with(StoredAnswer response, Stream<Header> headers) {
    return new StoredAnswer(response.status(), headers.toList(), response.body());
  }
}
