package org.justonce.gateway;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.justonce.gateway.RouteFigures.Outcome;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.platform.KeyHeader;

/**
 * Takes responses from a service to one caller. A small and quick one is returned, so that a slow
 * caller holds no place of the route. Others are streamed, and the result is empty.
 */
record ResponseStreamer(
    Service service, Service.Place place, CallerResponse caller, String method) {

  /** A request with such a method may be repeated without harm: RFC 9110, section 9.2.2. */
  private static final Set<String> IDEMPOTENT_METHODS =
      Set.of("GET", "HEAD", "OPTIONS", "PUT", "DELETE");

  /** Many frameworks send each response in chunks; only time tells it from a stream. */
  private static final Duration WAIT_FOR_CHUNKS = Duration.ofMillis(200);

  /** For a body whose end is announced, or that cannot be streamed. */
  private static final Duration WAIT_FOR_BODY = Duration.ofSeconds(1);

  /**
   * For a request without a key.
   *
   * @throws ProblemException 502, 504; 503 {@code overloaded}; 503 {@code effect-unknown} if a
   *     retry could act twice
   */
  Optional<StoredAnswer> forward(ServiceRequest request) {
    try (ServiceResponse response = service.send(request)) {
      Optional<StoredAnswer> whole = pass(caller.translate(response.head()), response);
      service.figures().count(Outcome.UNKEYED);
      return whole;
    } catch (NoAnswerException e) {
      throw e.asProblem(IDEMPOTENT_METHODS.contains(method));
    }
  }

  /** Only a read is rejected for want of a stream: other requests have had their effect. */
  Optional<StoredAnswer> pass(StoredAnswer head, ServiceResponse response)
      throws NoAnswerException {
    if (response.isSmall() || !becomeStream(response)) {
      Optional<StoredAnswer> whole =
          response.arrivesWithin(WAIT_FOR_BODY) ? response.whole() : Optional.empty();
      if (whole.isPresent()) {
        return Optional.of(HeaderFields.with(whole.get(), head.headers().stream()));
      }
      if (response.isSmall()) {
        becomeStream(response);
      } else if (KeyHeader.isSafe(method)) {
        throw Service.tooManyStreams();
      }
    }
    caller.stream(head, response, whole -> {});
    return Optional.empty();
  }

  /** Waits a moment, and returns whether the body has then ended or exceeded the limit. */
  static boolean isQuick(ServiceResponse response) throws NoAnswerException {
    return response.arrivesWithin(response.isSmall() ? WAIT_FOR_BODY : WAIT_FOR_CHUNKS);
  }

  /**
   * Streams the response. If all streams are taken, it keeps its place, and the route's timeout.
   *
   * @param beforeEnd see {@link CallerResponse#stream}
   */
  void stream(ServiceResponse response, Consumer<Optional<StoredAnswer>> beforeEnd)
      throws NoAnswerException {
    becomeStream(response);
    caller.stream(caller.translate(response.head()), response, beforeEnd);
  }

  private boolean becomeStream(ServiceResponse response) {
    boolean isStream = place.becomeStream();
    if (isStream) {
      response.liftDeadline();
    }
    return isStream;
  }
}
