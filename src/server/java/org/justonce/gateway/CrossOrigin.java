package org.justonce.gateway;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.replay.StoredResponse.Header;

/**
 * The gateway's CORS handling. The upstream service decides which origins may call; this class lets
 * those origins use the gateway's own headers and read its errors.
 *
 * <p>Source: Fetch Standard, section 3.3 (CORS protocol).
 *
 * @param keyHeaders the names of the headers that may carry an idempotency key
 */
record CrossOrigin(HttpServletRequest request, List<String> keyHeaders) {

  private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
  private static final Header EXPOSE_HEADERS =
      new Header(
          "Access-Control-Expose-Headers",
          "Idempotent-Replayed, Justonce-Effect, Preference-Applied, Retry-After, X-Request-ID");

  private String origin() {
    return request.getHeader("Origin");
  }

  boolean isPreflight() {
    return request.getMethod().equals("OPTIONS")
        && origin() != null
        && request.getHeader("Access-Control-Request-Method") != null;
  }

  /** Reduces the service's preflight response to CORS headers, and allows the gateway's headers. */
  StoredResponse preflightResponse(StoredResponse upstream, Route route) {
    StoredResponse corsResponse =
        HeaderFields.withHeaders(
            upstream,
            upstream.headers().stream()
                .filter(header -> header.name().matches("(?i)access-control-.*|vary|allow|via")));
    return HeaderFields.has(upstream.headers(), ALLOW_ORIGIN)
        ? HeaderFields.withAddedHeader(
            corsResponse,
            "Access-Control-Allow-Headers",
            String.join(", ", keyHeaders)
                + ", Prefer"
                + (route.authUrl().isEmpty() ? ", Authorization" : ""))
        : corsResponse;
  }

  /** Exposes the gateway's response headers if the service has allowed the origin. */
  List<Header> withExposedHeaders(List<Header> headers) {
    if (origin() == null || !HeaderFields.has(headers, ALLOW_ORIGIN)) {
      return headers;
    }
    return Stream.concat(headers.stream(), Stream.of(EXPOSE_HEADERS)).toList();
  }

  /**
   * The CORS headers for the gateway's own errors. Without a preflight, only a page that sent no
   * credentials may read the error.
   */
  List<Header> problemHeaders() {
    if (origin() == null || isPreflight()) {
      return List.of();
    }
    return wasPreflighted()
        ? List.of(
            new Header(ALLOW_ORIGIN, origin()),
            new Header("Access-Control-Allow-Credentials", "true"),
            EXPOSE_HEADERS)
        : List.of(new Header(ALLOW_ORIGIN, "*"), EXPOSE_HEADERS);
  }

  /** Whether a browser sends such a request only after the service has allowed its origin. */
  private boolean wasPreflighted() {
    return keyHeaders.stream().anyMatch(name -> request.getHeader(name) != null)
        || !request.getMethod().matches("GET|HEAD|POST")
        || Objects.toString(request.getHeader("Authorization"), "").startsWith("Bearer ")
        || Objects.toString(request.getContentType(), "").startsWith("application/json");
  }
}
