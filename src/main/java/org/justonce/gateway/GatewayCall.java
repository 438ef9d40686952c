package org.justonce.gateway;

import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.justonce.gateway.RouteFigures.Outcome;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.KeyClaim;
import org.justonce.idempotency.KeyRules;
import org.justonce.idempotency.Patience;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.idempotency.StoredAnswer.Header;
import org.justonce.platform.KeyAction;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/**
 * Decides about one request with a key: it goes to the service, it is replayed, or it is rejected.
 *
 * <p>The service and the store share no transaction. When the gateway cannot know what the service
 * has done, the key goes on standing for the request, and only a success settles it. The route says
 * whether a retry is sent again.
 */
final class GatewayCall {

  /** Of a proxy before the service, which knows as little as the gateway does. */
  private static final Set<Integer> PROXY_FAILURES = Set.of(502, 504);

  private static final String BROKEN = "did not arrive whole";
  private static final String TOO_LARGE = "is larger than justonce.idempotency.max-response-bytes";

  private final KeyRules rules;
  private final HeldKeys keys;
  private final ResponseStreamer streamer;
  private final Route route;
  private final HttpServletRequest request;

  /** Whether the key is this call's to complete or give back. */
  private boolean holdsKey;

  GatewayCall(
      KeyRules rules, HeldKeys keys, ResponseStreamer streamer, HttpServletRequest request) {
    this.rules = rules;
    this.keys = keys;
    this.streamer = streamer;
    this.route = streamer.service().route();
    this.request = request;
  }

  /**
   * The response; empty if it has been streamed. A concurrent request with the key is waited for as
   * long as the caller prefers.
   *
   * @throws ProblemException as {@link HeldKeys} and {@link KeyRules} do; 409, 410, 502, 504; 503
   *     {@code effect-unknown} on a route that sends nothing twice
   */
  Optional<StoredAnswer> respond(KeyClaim wanted, ServiceRequest forService) {
    try {
      return replayOrRun(wanted, forService);
    } catch (ProblemException e) {
      rules.note(wanted, e);
      throw e;
    }
  }

  private Optional<StoredAnswer> replayOrRun(KeyClaim wanted, ServiceRequest forService) {
    KeyClaim claim = wanted.takingNothingOver();
    ClaimResult result = claim(claim);
    if (result instanceof ClaimResult.Abandoned && !route.atMostOnce()) {
      // from here on, that it takes over means that the service may have had the request before
      claim = wanted;
      result = claim(claim);
    }
    if (result instanceof ClaimResult.Completed completed) {
      rules.requireSame(completed.fingerprint(), claim.fingerprint());
      return Optional.of(replay(completed.answer()));
    }
    if (result instanceof ClaimResult.Running running) {
      throw running.otherRequest()
          ? rules.reused()
          : new ProblemException(
              IdempotencyProblem.REQUEST_IN_PROGRESS,
              "The first request with this key is still running.");
    }
    if (result instanceof ClaimResult.Expired) {
      throw IdempotencyProblem.keyExpired();
    }
    if (result instanceof ClaimResult.Abandoned) {
      throw NoAnswerException.effectUnknown();
    }
    return run(claim, forService);
  }

  private ClaimResult claim(KeyClaim claim) {
    try (Patience patience = rules.patience(request)) {
      ClaimResult result = keys.claim(claim);
      while (result.equals(new ClaimResult.Running(false)) && patience.pause()) {
        result = keys.claim(claim);
      }
      return result;
    }
  }

  private Optional<StoredAnswer> run(KeyClaim claim, ServiceRequest forService) {
    holdsKey = true;
    try (ServiceResponse response = streamer.service().send(forService)) {
      return isResult(response.head().status(), claim)
          ? store(claim, response)
          : pass(claim, response);
    } catch (NoAnswerException e) {
      giveBack(claim, e.kind() != NoAnswerException.Kind.UNREACHABLE || claim.takesOver());
      throw e.asProblem(!route.atMostOnce());
    } finally {
      giveBack(claim, true);
    }
  }

  /** A service may reject a retry just because the earlier attempt runs, or has succeeded. */
  private boolean isResult(int status, KeyClaim claim) {
    return rules.isStored(status)
        && !route.harmlessStatuses().contains(status)
        && !(claim.takesOver() && status >= 400);
  }

  private Optional<StoredAnswer> pass(KeyClaim claim, ServiceResponse response)
      throws NoAnswerException {
    StoredAnswer head = streamer.caller().translate(response.head());
    boolean isUnknown = claim.takesOver() || !route.harmlessStatuses().contains(head.status());
    giveBack(claim, isUnknown);
    if (isUnknown && route.atMostOnce() && PROXY_FAILURES.contains(head.status())) {
      throw NoAnswerException.effectUnknown();
    }
    Optional<StoredAnswer> whole =
        streamer.pass(
            isUnknown ? HeaderFields.plus(head, "Justonce-Effect", "unknown") : head, response);
    count(Outcome.NOT_STORED);
    return whole;
  }

  /** If the service may have acted, the key stays that of its request. */
  private void giveBack(KeyClaim claim, boolean isUnknown) {
    if (holdsKey && isUnknown) {
      keys.abandon(claim);
    } else if (holdsKey) {
      keys.release(claim);
    }
    holdsKey = false;
  }

  /**
   * The status is the service's word: whatever becomes of the body, its request is never sent
   * again.
   */
  private Optional<StoredAnswer> store(KeyClaim claim, ServiceResponse response)
      throws NoAnswerException {
    boolean isQuick;
    try {
      isQuick = ResponseStreamer.isQuick(response);
    } catch (NoAnswerException e) {
      return Optional.of(complete(claim, lost(response, BROKEN), Outcome.SERVICE_FAILED));
    }
    if (isQuick) {
      Optional<StoredAnswer> whole = response.whole();
      if (whole.isPresent()) {
        return Optional.of(
            complete(claim, streamer.caller().translate(whole.get()), Outcome.FIRST));
      }
      storeStreamed(claim, response, whole);
    }
    try {
      streamer.stream(response, whole -> storeStreamed(claim, response, whole));
      if (holdsKey) {
        // the caller has left, and may retry
        storeStreamed(claim, response, response.whole());
      }
    } finally {
      if (holdsKey) {
        storeLoss(claim, lost(response, BROKEN));
      }
    }
    count(Outcome.FIRST);
    return Optional.empty();
  }

  /**
   * Comes before the caller gets the end of a stream, so that only the key's one response looks
   * whole.
   *
   * @param whole empty if the body is too large
   * @throws ProblemException when the caller must not get the rest
   */
  private void storeStreamed(
      KeyClaim claim, ServiceResponse response, Optional<StoredAnswer> whole) {
    if (whole.isEmpty()) {
      storeLoss(claim, lost(response, TOO_LARGE));
    } else {
      storeAsOwner(claim, streamer.caller().translate(whole.get()));
    }
  }

  /** No retry can get the body, so this caller gets what there is even if the store is down. */
  private void storeLoss(KeyClaim claim, StoredAnswer loss) {
    try {
      storeAsOwner(claim, loss);
    } catch (ProblemException e) {
      if (e.problem().type() != GatewayProblem.ANSWER_NOT_STORED) {
        throw e;
      }
    }
  }

  private void storeAsOwner(KeyClaim claim, StoredAnswer answer) {
    holdsKey = false;
    if (keys.complete(claim, toStore(answer)).isPresent()) {
      throw new ProblemException(
          IdempotencyProblem.REQUEST_IN_PROGRESS, "Another request has taken the key over.");
    }
  }

  private StoredAnswer complete(KeyClaim claim, StoredAnswer answer, Outcome outcome) {
    holdsKey = false;
    Optional<StoredAnswer> successors = keys.complete(claim, toStore(answer));
    if (successors.isPresent()) {
      return replay(successors.get());
    }
    count(outcome);
    return answer;
  }

  private StoredAnswer toStore(StoredAnswer answer) {
    return HeaderFields.with(
        answer,
        answer.headers().stream()
            .filter(one -> !one.name().equalsIgnoreCase(StoredAnswer.REPLAYED))
            .filter(one -> route.replaysCookies() || !one.name().equalsIgnoreCase("Set-Cookie")));
  }

  private StoredAnswer replay(StoredAnswer stored) {
    count(Outcome.REPLAYED);
    return HeaderFields.plus(stored, StoredAnswer.REPLAYED, "true");
  }

  private void count(Outcome outcome) {
    streamer.service().figures().count(outcome);
  }

  /** With the place of what the service has made. */
  private StoredAnswer lost(ServiceResponse response, String how) {
    StoredAnswer head = streamer.caller().translate(response.head());
    Problem problem =
        Problem.of(
            GatewayProblem.SERVICE_ANSWER_LOST,
            "The service answered with status %d, but the body %s.".formatted(head.status(), how));
    List<Header> headers = new ArrayList<>(head.headers());
    headers.removeIf(header -> !header.name().matches("(?i)location|access-control-.*"));
    headers.add(new Header("Content-Type", Problem.MEDIA_TYPE));
    return new StoredAnswer(
        problem.status(),
        headers,
        problem.withKeyAction(KeyAction.REUSE).toBytes(request.getContextPath()));
  }
}
