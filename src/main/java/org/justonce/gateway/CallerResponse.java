package org.justonce.gateway;

import static org.justonce.gateway.HeaderFields.CONSOLE_COOKIE;
import static org.justonce.gateway.HeaderFields.endToEnd;
import static org.justonce.gateway.HeaderFields.plain;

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
import org.justonce.idempotency.Patience;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.idempotency.StoredAnswer.Header;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;

/** What one caller gets of a service's response, and what it does not. */
final class CallerResponse {

  private static final Log LOG = Log.of(CallerResponse.class);

  /** A server does not send other values: RFC 9110, section 5.5. */
  private static final Pattern VALUE = Pattern.compile("[\\t -~\\x80-\\xFF]*");

  /** The server says these itself. */
  private static final Set<String> NOT_FROM_SERVICES =
      Set.of("date", "server", "alt-svc", "x-request-id", "x-content-type-options");

  private final Route route;
  private final CrossOrigin crossOrigin;
  private final HttpServletRequest request;
  private final HttpServletResponse response;

  CallerResponse(
      Route route,
      CrossOrigin crossOrigin,
      HttpServletRequest request,
      HttpServletResponse response) {
    this.route = route;
    this.crossOrigin = crossOrigin;
    this.request = request;
    this.response = response;
  }

  /** The service's response as it may leave the gateway. */
  StoredAnswer translate(StoredAnswer answer) {
    String scheme =
        "https".equals(request.getHeader("X-Forwarded-Proto")) ? "https" : request.getScheme();
    String host =
        Objects.requireNonNullElse(
            request.getHeader("Host"), request.getServerName() + ":" + request.getServerPort());
    Addresses addresses =
        new Addresses(
            route.url(), scheme + "://" + host, request.getContextPath() + route.prefix());
    Stream<Header> headers =
        endToEnd(answer.headers())
            .filter(
                one ->
                    HeaderFields.NAME.matcher(one.name()).matches()
                        && VALUE.matcher(one.value()).matches())
            .filter(one -> !NOT_FROM_SERVICES.contains(plain(one.name())))
            .filter(
                one ->
                    !(plain(one.name()).equals("set-cookie")
                        && one.value().contains(CONSOLE_COOKIE)))
            .map(addresses::translate);
    Stream<Header> lengthOfHead =
        answer.headers().stream()
            .filter(
                one ->
                    request.getMethod().equals("HEAD")
                        && plain(one.name()).equals("content-length"));
    return HeaderFields.plus(
        HeaderFields.with(answer, Stream.concat(headers, lengthOfHead)), "Via", "1.1 justonce");
  }

  /**
   * Sends a whole response.
   *
   * @throws ProblemException 502 {@code service-answer-lost}
   */
  void write(StoredAnswer answer) {
    writeHead(answer);
    if (!request.getMethod().equals("HEAD") && answer.status() != 204 && answer.status() != 304) {
      response.setContentLength(answer.body().length);
      try {
        response.getOutputStream().write(answer.body());
      } catch (IOException e) {
        LOG.trace("The caller has closed the connection", e);
      }
    }
  }

  /** Sends the response of a login check, which may know nothing of other origins. */
  void writeRejection(StoredAnswer verdict) {
    if (!HeaderFields.has(verdict.headers(), "Access-Control-Allow-Origin")) {
      forProblem().setStatus(verdict.status());
    }
    write(translate(verdict));
  }

  /**
   * Sends the head, and the body as it comes.
   *
   * @param beforeEnd see {@link ServiceResponse#copyTo}; may not be called if the caller is gone
   * @throws NoAnswerException when the body breaks off; see {@link CutOff}
   */
  void stream(StoredAnswer head, ServiceResponse body, Consumer<Optional<StoredAnswer>> beforeEnd)
      throws NoAnswerException {
    writeHead(head);
    if (body.length() >= 0) {
      response.setContentLengthLong(body.length());
    }
    try {
      // Open Liberty sends nothing at the first flush
      response.getOutputStream().flush();
      body.copyTo(response.getOutputStream(), beforeEnd);
    } catch (IOException e) {
      LOG.trace("The caller has closed the connection", e);
    }
  }

  /** A page of a service must not act in the name of the console, whose origin it shares. */
  private void writeHead(StoredAnswer head) {
    try {
      response.setStatus(head.status());
      crossOrigin
          .ofService(head.headers())
          .forEach(one -> response.addHeader(one.name(), one.value()));
      response.addHeader("Content-Security-Policy", "sandbox");
      if (!response.containsHeader("Cache-Control")) {
        response.setHeader("Cache-Control", "no-store");
      }
      tellOfWaiting();
    } catch (RuntimeException e) {
      // the server's own error page would call it safe to send the request again
      LOG.warn("Cannot pass on a response of the service of " + route, e);
      response.reset();
      throw new ProblemException(
          GatewayProblem.SERVICE_ANSWER_LOST,
          "The service answered with status "
              + head.status()
              + ", but the server cannot send that answer.");
    }
  }

  /** Where the gateway's own errors are written. It changes nothing until one is. */
  HttpServletResponse forProblem() {
    return new HttpServletResponseWrapper(response) {
      @Override
      public void setStatus(int status) {
        super.setStatus(status);
        crossOrigin.ofProblem().forEach(one -> setHeader(one.name(), one.value()));
        tellOfWaiting();
      }
    };
  }

  private void tellOfWaiting() {
    Patience.waitedSeconds(request)
        .ifPresent(seconds -> response.addHeader("Preference-Applied", "wait=" + seconds));
  }
}
