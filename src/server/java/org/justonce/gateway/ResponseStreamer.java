package org.justonce.gateway;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.justonce.gateway.RouteMetrics.Outcome;
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.replay.StoredResponse;

/**
 * Relays a service's response to one caller. A small, quick response is buffered and returned, so
 * that a slow caller does not hold one of the route's concurrency permits. Any other response is
 * streamed under one of the node's separate stream permits, and the methods then return empty. A
 * response's "head" is its status and headers.
 */
record ResponseStreamer(
    UpstreamService service, UpstreamService.Permit permit, CallerResponse caller, String method) {

  /** A request with such a method may be repeated without harm: RFC 9110, section 9.2.2. */
  private static final Set<String> IDEMPOTENT_METHODS =
      Set.of("GET", "HEAD", "OPTIONS", "PUT", "DELETE");

  /** How long to buffer a large body, or a body of unknown length, before streaming it. */
  private static final Duration WAIT_FOR_CHUNKS = Duration.ofMillis(200);

  /** The wait for a small body of known length, or for any body when no stream permit is free. */
  private static final Duration WAIT_FOR_BODY = Duration.ofSeconds(1);

  /**
   * Forwards a request that has no idempotency key.
   *
   * @throws ProblemException 502, 504; 503 {@code overloaded}; 503 {@code effect-unknown} if a
   *     retry could act twice
   */
  Optional<StoredResponse> forward(ServiceRequest request) {
    try (ServiceResponse response = service.send(request)) {
      Optional<StoredResponse> buffered = relay(caller.rewriteHeaders(response.head()), response);
      service.metrics().count(Outcome.UNKEYED);
      return buffered;
    } catch (NoResponseException e) {
      throw e.asProblem(IDEMPOTENT_METHODS.contains(method));
    }
  }

  /** Buffers or streams the body. Only read-only requests fail for lack of a stream permit. */
  Optional<StoredResponse> relay(StoredResponse head, ServiceResponse response)
      throws NoResponseException {
    if (response.fitsInBuffer() || !trySwitchToStream(response)) {
      Optional<StoredResponse> buffered =
          response.arrivesWithin(WAIT_FOR_BODY) ? response.readFully() : Optional.empty();
      if (buffered.isPresent()) {
        return Optional.of(HeaderFields.withHeaders(buffered.get(), head.headers().stream()));
      }
      if (response.fitsInBuffer()) {
        trySwitchToStream(response);
      } else if (KeyHeader.isSafe(method)) {
        throw UpstreamService.tooManyStreams();
      }
    }
    caller.stream(head, response, buffered -> {});
    return Optional.empty();
  }

  /** Waits briefly, and returns whether the body has then ended or exceeded the buffer limit. */
  static boolean arrivesQuickly(ServiceResponse response) throws NoResponseException {
    return response.arrivesWithin(response.fitsInBuffer() ? WAIT_FOR_BODY : WAIT_FOR_CHUNKS);
  }

  /**
   * Streams the response. Without a free stream permit, the route's permit and timeout apply.
   *
   * @param beforeEnd see {@link CallerResponse#stream}
   */
  void stream(ServiceResponse response, Consumer<Optional<StoredResponse>> beforeEnd)
      throws NoResponseException {
    trySwitchToStream(response);
    caller.stream(caller.rewriteHeaders(response.head()), response, beforeEnd);
  }

  private boolean trySwitchToStream(ServiceResponse response) {
    boolean isStream = permit.trySwitchToStream();
    if (isStream) {
      response.cancelDeadline();
    }
    return isStream;
  }
}
