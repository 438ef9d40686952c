package org.justonce.gateway;

import static org.justonce.gateway.HeaderFields.CONSOLE_COOKIE;
import static org.justonce.gateway.HeaderFields.normalizeName;
import static org.justonce.gateway.HeaderFields.withoutHopByHop;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.idempotency.admission.Patience;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.replay.StoredResponse.Header;
import org.justonce.node.transfer.ConnectionAborter;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;

/** Writes an upstream service's response to the gateway's caller, with rewritten headers. */
record CallerResponse(
    Route route,
    CrossOrigin crossOrigin,
    HttpServletRequest request,
    HttpServletResponse response) {

  private static final Log LOG = Log.of(CallerResponse.class);

  /** Source: RFC 9110, section 5.5. */
  private static final Pattern VALID_HEADER_VALUE = Pattern.compile("[\\t -~\\x80-\\xFF]*");

  /** Our own server sets these headers, so the service's values are dropped. */
  private static final Set<String> SERVER_HEADERS =
      Set.of("date", "server", "alt-svc", "x-request-id", "x-content-type-options");

  /** Drops the headers that the caller must not get, and points URLs to the gateway. */
  StoredResponse rewriteHeaders(StoredResponse serviceResponse) {
    String scheme =
        "https".equals(request.getHeader("X-Forwarded-Proto")) ? "https" : request.getScheme();
    String host =
        Objects.requireNonNullElse(
            request.getHeader("Host"), request.getServerName() + ":" + request.getServerPort());
    UrlRewriter urls =
        new UrlRewriter(
            route.url(), scheme + "://" + host, request.getContextPath() + route.prefix());
    Stream<Header> headers =
        withoutHopByHop(serviceResponse.headers())
            .filter(header -> HeaderFields.VALID_NAME.matcher(header.name()).matches())
            .filter(header -> VALID_HEADER_VALUE.matcher(header.value()).matches())
            .filter(header -> !SERVER_HEADERS.contains(normalizeName(header.name())))
            .filter(
                header ->
                    !(normalizeName(header.name()).equals("set-cookie")
                        && header.value().contains(CONSOLE_COOKIE)))
            .map(urls::rewrite);
    Stream<Header> headContentLength =
        serviceResponse.headers().stream()
            .filter(header -> request.getMethod().equals("HEAD"))
            .filter(header -> normalizeName(header.name()).equals("content-length"));
    return HeaderFields.withAddedHeader(
        HeaderFields.withHeaders(serviceResponse, Stream.concat(headers, headContentLength)),
        "Via",
        "1.1 justonce");
  }

  /**
   * Sends a buffered response.
   *
   * @throws ProblemException 502 {@code service-answer-lost}
   */
  void write(StoredResponse serviceResponse) {
    writeStatusAndHeaders(serviceResponse);
    if (!request.getMethod().equals("HEAD")
        && serviceResponse.status() != 204
        && serviceResponse.status() != 304) {
      response.setContentLength(serviceResponse.body().length);
      try {
        response.getOutputStream().write(serviceResponse.body());
      } catch (IOException e) {
        LOG.trace("The caller has closed the connection", e);
      }
    }
  }

  /** Sends the rejection from the service's auth URL, and adds CORS headers if it has none. */
  void writeRejection(StoredResponse rejection) {
    if (!HeaderFields.has(rejection.headers(), "Access-Control-Allow-Origin")) {
      errorResponse().setStatus(rejection.status());
    }
    write(rewriteHeaders(rejection));
  }

  /**
   * Sends the status and headers, and then the body as it arrives.
   *
   * @param beforeEnd gets the buffered response before the last chunk, unless the caller is gone
   * @throws NoResponseException when the body breaks off; see {@link ConnectionAborter}
   */
  void stream(
      StoredResponse head, ServiceResponse body, Consumer<Optional<StoredResponse>> beforeEnd)
      throws NoResponseException {
    writeStatusAndHeaders(head);
    if (body.contentLength() >= 0) {
      response.setContentLengthLong(body.contentLength());
    }
    try {
      // Open Liberty sends nothing at the first flush
      response.getOutputStream().flush();
      body.copyTo(response.getOutputStream(), beforeEnd);
    } catch (IOException e) {
      LOG.trace("The caller has closed the connection", e);
    }
  }

  /** Sets status and headers. A CSP sandbox protects the admin console, on the same origin. */
  private void writeStatusAndHeaders(StoredResponse head) {
    try {
      response.setStatus(head.status());
      crossOrigin
          .withExposedHeaders(head.headers())
          .forEach(header -> response.addHeader(header.name(), header.value()));
      response.addHeader("Content-Security-Policy", "sandbox");
      if (!response.containsHeader("Cache-Control")) {
        response.setHeader("Cache-Control", "no-store");
      }
      addPreferenceApplied();
    } catch (RuntimeException e) {
      // The server's own error page would wrongly say that a retry is safe.
      LOG.warn("Cannot pass on a response of the service of " + route, e);
      response.reset();
      throw new ProblemException(
          GatewayProblem.SERVICE_ANSWER_LOST,
          "The service answered with status "
              + head.status()
              + ", but the server cannot send that answer.");
    }
  }

  /** The response for the gateway's errors. Setting a status adds CORS and Preference-Applied. */
  HttpServletResponse errorResponse() {
    return new HttpServletResponseWrapper(response) {
      @Override
      public void setStatus(int status) {
        super.setStatus(status);
        crossOrigin.problemHeaders().forEach(header -> setHeader(header.name(), header.value()));
        addPreferenceApplied();
      }
    };
  }

  /** Reports the wait limit, if the request waited for another with the same idempotency key. */
  private void addPreferenceApplied() {
    Patience.waitedSeconds(request)
        .ifPresent(seconds -> response.addHeader("Preference-Applied", "wait=" + seconds));
  }
}
