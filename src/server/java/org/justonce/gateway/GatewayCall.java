package org.justonce.gateway;

import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.justonce.gateway.RouteMetrics.Outcome;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.admission.KeyRules;
import org.justonce.idempotency.admission.Patience;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.replay.StoredResponse.Header;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.KeyAction;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/**
 * Handles one gateway request that has an idempotency key: forwards, replays or rejects it.
 *
 * <p>The service and the store share no transaction. If the effect at the service is unknown, the
 * key is abandoned: it stays bound to the request, and only a successful response completes it. The
 * route's delivery setting decides whether a retry may take the key over and be forwarded again.
 */
final class GatewayCall {

  /** Statuses from a proxy in front of the service, which leave the effect unknown. */
  private static final Set<Integer> PROXY_FAILURES = Set.of(502, 504);

  private static final String INCOMPLETE_BODY = "did not arrive whole";
  private static final String TOO_LARGE = "is larger than justonce.idempotency.max-response-bytes";

  private final KeyRules keyRules;
  private final HeldKeys heldKeys;
  private final ResponseStreamer streamer;
  private final Route route;
  private final HttpServletRequest request;

  /** Whether this call still has to complete, release or abandon the key. */
  private boolean holdsKey;

  GatewayCall(
      KeyRules keyRules, HeldKeys heldKeys, ResponseStreamer streamer, HttpServletRequest request) {
    this.keyRules = keyRules;
    this.heldKeys = heldKeys;
    this.streamer = streamer;
    this.route = streamer.service().route();
    this.request = request;
  }

  /**
   * Returns the response, or empty if it was already streamed. Waits for a concurrent request with
   * the same key as long as the caller's {@code Prefer: wait} allows.
   *
   * @throws ProblemException as {@link HeldKeys} and {@link KeyRules} do; 409, 410, 502, 504; 503
   *     {@code effect-unknown} on an at-most-once route
   */
  Optional<StoredResponse> respond(KeyClaim requestedClaim, ServiceRequest serviceRequest) {
    try {
      return replayOrForward(requestedClaim, serviceRequest);
    } catch (ProblemException e) {
      keyRules.note(requestedClaim, e);
      throw e;
    }
  }

  private Optional<StoredResponse> replayOrForward(
      KeyClaim requestedClaim, ServiceRequest serviceRequest) {
    // First claim without taking over a key that an earlier attempt has abandoned.
    KeyClaim claim = requestedClaim.takingNothingOver();
    ClaimResult result = claim(claim);
    if (result instanceof ClaimResult.Abandoned && !route.atMostOnce()) {
      // From here on, takesOver() means that the service may have received the request before.
      claim = requestedClaim;
      result = claim(claim);
    }
    return switch (result) {
      case ClaimResult.Claimed _ -> forward(claim, serviceRequest);
      case ClaimResult.Completed completed -> {
        keyRules.requireSame(completed.fingerprint(), claim.fingerprint());
        yield Optional.of(replay(completed.response()));
      }
      case ClaimResult.Running(boolean otherRequest) ->
          throw otherRequest
              ? keyRules.reused(claim)
              : new ProblemException(
                  IdempotencyProblem.REQUEST_IN_PROGRESS,
                  "The first request with this key is still running.");
      case ClaimResult.Expired _ -> throw IdempotencyProblem.keyExpired();
      case ClaimResult.Abandoned _ ->
          throw new ProblemException(
              CommonProblem.EFFECT_UNKNOWN,
              "The service may have processed an earlier attempt, and the route's delivery is"
                  + " at-most-once. Ask the service what it did.");
    };
  }

  /** Claims the key. Polls while an identical request, {@code Running(false)}, holds it. */
  private ClaimResult claim(KeyClaim claim) {
    try (Patience waitBudget = keyRules.patience(request)) {
      ClaimResult result = heldKeys.claim(claim);
      while (result.equals(new ClaimResult.Running(false)) && waitBudget.pause()) {
        result = heldKeys.claim(claim);
      }
      return result;
    }
  }

  private Optional<StoredResponse> forward(KeyClaim claim, ServiceRequest serviceRequest) {
    holdsKey = true;
    try (ServiceResponse response = streamer.service().send(serviceRequest)) {
      return shouldStore(response.head().status(), claim)
          ? storeAndRelay(claim, response)
          : relayWithoutStoring(claim, response);
    } catch (NoResponseException e) {
      relinquishKey(claim, e.kind() != NoResponseException.Kind.UNREACHABLE || claim.takesOver());
      throw e.asProblem(!route.atMostOnce());
    } finally {
      relinquishKey(claim, true);
    }
  }

  /** An error is not stored after a key takeover, as the earlier attempt may have caused it. */
  private boolean shouldStore(int status, KeyClaim claim) {
    return keyRules.isStored(status)
        && !route.harmlessStatuses().contains(status)
        && !(claim.takesOver() && status >= 400);
  }

  private Optional<StoredResponse> relayWithoutStoring(KeyClaim claim, ServiceResponse response)
      throws NoResponseException {
    StoredResponse head = streamer.caller().rewriteHeaders(response.head());
    boolean mayHaveActed = claim.takesOver() || !route.harmlessStatuses().contains(head.status());
    relinquishKey(claim, mayHaveActed);
    if (mayHaveActed && route.atMostOnce() && PROXY_FAILURES.contains(head.status())) {
      throw NoResponseException.effectUnknown();
    }
    Optional<StoredResponse> buffered =
        streamer.relay(
            mayHaveActed ? HeaderFields.withAddedHeader(head, "Justonce-Effect", "unknown") : head,
            response);
    count(Outcome.NOT_STORED);
    return buffered;
  }

  /** Frees the key or, if the service may have acted, leaves it bound to this request. */
  private void relinquishKey(KeyClaim claim, boolean mayHaveActed) {
    if (holdsKey && mayHaveActed) {
      heldKeys.abandon(claim);
    } else if (holdsKey) {
      heldKeys.release(claim);
    }
    holdsKey = false;
  }

  /** Completes the key even if the body is lost, as the status shows that the request has run. */
  private Optional<StoredResponse> storeAndRelay(KeyClaim claim, ServiceResponse response)
      throws NoResponseException {
    boolean arrivedQuickly;
    try {
      arrivedQuickly = ResponseStreamer.arrivesQuickly(response);
    } catch (NoResponseException e) {
      return Optional.of(
          complete(claim, bodyLostResponse(response, INCOMPLETE_BODY), Outcome.SERVICE_FAILED));
    }
    if (arrivedQuickly) {
      Optional<StoredResponse> buffered = response.readFully();
      if (buffered.isPresent()) {
        return Optional.of(
            complete(claim, streamer.caller().rewriteHeaders(buffered.get()), Outcome.FIRST));
      }
      storeStreamed(claim, response, buffered);
    }
    try {
      streamer.stream(response, buffered -> storeStreamed(claim, response, buffered));
      if (holdsKey) {
        // The caller disconnected, so read the rest of the body for its retry.
        storeStreamed(claim, response, response.readFully());
      }
    } finally {
      if (holdsKey) {
        storeBodyLost(claim, bodyLostResponse(response, INCOMPLETE_BODY));
      }
    }
    count(Outcome.FIRST);
    return Optional.empty();
  }

  /**
   * Stores a streamed response before its last bytes are sent, so that a caller never receives a
   * complete response that differs from the stored one.
   *
   * @param buffered empty if the body is too large
   * @throws ProblemException when the caller must not get the rest
   */
  private void storeStreamed(
      KeyClaim claim, ServiceResponse response, Optional<StoredResponse> buffered) {
    if (buffered.isEmpty()) {
      storeBodyLost(claim, bodyLostResponse(response, TOO_LARGE));
    } else {
      storeAsOwner(claim, streamer.caller().rewriteHeaders(buffered.get()));
    }
  }

  /** Tolerates a store outage: no retry can get the body, so this caller must still receive it. */
  private void storeBodyLost(KeyClaim claim, StoredResponse problemResponse) {
    try {
      storeAsOwner(claim, problemResponse);
    } catch (ProblemException e) {
      if (e.problem().type() != GatewayProblem.ANSWER_NOT_STORED) {
        throw e;
      }
    }
  }

  private void storeAsOwner(KeyClaim claim, StoredResponse response) {
    holdsKey = false;
    if (heldKeys.complete(claim, withReplayableHeaders(response)).isPresent()) {
      throw new ProblemException(
          IdempotencyProblem.REQUEST_IN_PROGRESS, "Another request has taken the key over.");
    }
  }

  private StoredResponse complete(KeyClaim claim, StoredResponse response, Outcome outcome) {
    holdsKey = false;
    Optional<StoredResponse> successorResponse =
        heldKeys.complete(claim, withReplayableHeaders(response));
    if (successorResponse.isPresent()) {
      return replay(successorResponse.get());
    }
    count(outcome);
    return response;
  }

  private StoredResponse withReplayableHeaders(StoredResponse response) {
    return HeaderFields.withHeaders(
        response,
        response.headers().stream()
            .filter(header -> !header.name().equalsIgnoreCase(StoredResponse.REPLAYED))
            .filter(
                header -> route.replaysCookies() || !header.name().equalsIgnoreCase("Set-Cookie")));
  }

  private StoredResponse replay(StoredResponse stored) {
    count(Outcome.REPLAYED);
    return HeaderFields.withAddedHeader(stored, StoredResponse.REPLAYED, "true");
  }

  private void count(Outcome outcome) {
    streamer.service().metrics().count(outcome);
  }

  /** Builds the problem response that replaces a lost body. It keeps {@code Location}. */
  private StoredResponse bodyLostResponse(ServiceResponse response, String reason) {
    StoredResponse head = streamer.caller().rewriteHeaders(response.head());
    Problem problem =
        Problem.of(
            GatewayProblem.SERVICE_ANSWER_LOST,
            "The service answered with status %d, but the body %s."
                .formatted(head.status(), reason));
    List<Header> headers = new ArrayList<>(head.headers());
    headers.removeIf(header -> !header.name().matches("(?i)location|access-control-.*"));
    headers.add(new Header("Content-Type", Problem.MEDIA_TYPE));
    return new StoredResponse(
        problem.status(),
        headers,
        problem.withKeyAction(KeyAction.REUSE).toBytes(request.getContextPath()));
  }
}
