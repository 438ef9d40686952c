package org.justonce.gateway;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.idempotency.StoredAnswer.Header;

/**
 * Lets a page of another origin read what the gateway adds, while the service decides which origins
 * may call.
 *
 * <p>Source: Fetch Standard, section 3.3 (CORS protocol).
 */
record CrossOrigin(HttpServletRequest request, List<String> keyHeaders) {

  private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
  private static final Header EXPOSED =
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

  /**
   * The service's verdict and nothing else of its response, with the headers that only the gateway
   * reads.
   */
  StoredAnswer ofPreflight(StoredAnswer head, Route route) {
    StoredAnswer verdict =
        HeaderFields.with(
            head,
            head.headers().stream()
                .filter(one -> one.name().matches("(?i)access-control-.*|vary|allow|via")));
    return HeaderFields.has(head.headers(), ALLOW_ORIGIN)
        ? HeaderFields.plus(
            verdict,
            "Access-Control-Allow-Headers",
            String.join(", ", keyHeaders)
                + ", Prefer"
                + (route.authUrl().isEmpty() ? ", Authorization" : ""))
        : verdict;
  }

  /** The headers of a service's response. */
  List<Header> ofService(List<Header> headers) {
    if (origin() == null || !HeaderFields.has(headers, ALLOW_ORIGIN)) {
      return headers;
    }
    return Stream.concat(headers.stream(), Stream.of(EXPOSED)).toList();
  }

  /**
   * For the gateway's own errors. Without a preflight, only a page that has sent no credentials may
   * read them.
   */
  List<Header> ofProblem() {
    if (origin() == null || isPreflight()) {
      return List.of();
    }
    return wasPreflighted()
        ? List.of(
            new Header(ALLOW_ORIGIN, origin()),
            new Header("Access-Control-Allow-Credentials", "true"),
            EXPOSED)
        : List.of(new Header(ALLOW_ORIGIN, "*"), EXPOSED);
  }

  /** Whether a browser sends such a request only after the service has allowed its origin. */
  private boolean wasPreflighted() {
    return keyHeaders.stream().anyMatch(name -> request.getHeader(name) != null)
        || !request.getMethod().matches("GET|HEAD|POST")
        || Objects.toString(request.getHeader("Authorization"), "").startsWith("Bearer ")
        || Objects.toString(request.getContentType(), "").startsWith("application/json");
  }
}
