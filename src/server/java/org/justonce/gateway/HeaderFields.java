package org.justonce.gateway;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.replay.StoredResponse.Header;

/** Header operations shared by requests and responses. Source: RFC 9110, sections 5.1 and 7.6. */
final class HeaderFields {

  static final Pattern VALID_NAME = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+");
  static final String CONSOLE_COOKIE = "justonce-console=";

  private static final Set<String> HOP_BY_HOP =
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

  static Stream<Header> withoutHopByHop(List<Header> headers) {
    Set<String> connectionOptions =
        headers.stream()
            .filter(header -> normalizeName(header.name()).equals("connection"))
            .flatMap(header -> Stream.of(header.value().split(",")))
            .map(name -> normalizeName(name.strip()))
            .collect(Collectors.toSet());
    return headers.stream()
        .filter(header -> !HOP_BY_HOP.contains(normalizeName(header.name())))
        .filter(header -> !connectionOptions.contains(normalizeName(header.name())));
  }

  /** Lower-cases a name and turns "_" and "." into "-", because frameworks treat them alike. */
  static String normalizeName(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '-').replace('.', '-');
  }

  static boolean has(List<Header> headers, String name) {
    return headers.stream().anyMatch(header -> header.name().equalsIgnoreCase(name));
  }

  static StoredResponse withAddedHeader(StoredResponse response, String name, String value) {
    return withHeaders(
        response, Stream.concat(response.headers().stream(), Stream.of(new Header(name, value))));
  }

  /** Returns a copy of the response with all headers replaced. */
  static StoredResponse withHeaders(StoredResponse response, Stream<Header> headers) {
    return new StoredResponse(response.status(), headers.toList(), response.body());
  }
}
