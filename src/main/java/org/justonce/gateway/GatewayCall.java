package org.justonce.gateway;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.justonce.gateway.RouteFigures.Outcome;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.KeyClaim;
import org.justonce.idempotency.KeyRules;
import org.justonce.idempotency.Patience;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.idempotency.StoredAnswer.Header;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.KeyAction;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/**
 * Decides about one request of a known caller: it goes to the service, it is answered as it was
 * before, or it is refused.
 *
 * <p>The service and the store share no transaction. When the gateway cannot know what the service
 * has done, the key goes on standing for the request. The route says whether a retry is sent again.
 */
final class GatewayCall {

  /** Of a proxy before the service, which knows as little as the gateway does. */
  private static final Set<Integer> PROXY_FAILURES = Set.of(502, 504);

  /** A request with another method may be repeated without harm: RFC 9110, section 9.2.2. */
  private static final Set<String> IDEMPOTENT_METHODS =
      Set.of("GET", "HEAD", "OPTIONS", "PUT", "DELETE");

  private final KeyRules rules;
  private final HeldKeys keys;
  private final Service service;
  private final Forwarding forwarding;
  private final HttpServletRequest request;

  GatewayCall(
      KeyRules rules,
      HeldKeys keys,
      Service service,
      Forwarding forwarding,
      HttpServletRequest request) {
    this.rules = rules;
    this.keys = keys;
    this.service = service;
    this.forwarding = forwarding;
    this.request = request;
  }

  /**
   * The service's answer to a request without a key.
   *
   * @throws ProblemException 502, 504; 503 {@code effect-unknown} if a retry could act twice
   */
  StoredAnswer withoutKey(ServiceRequest forService) {
    try {
      return counted(Outcome.UNKEYED, forwarding.forCaller(service.send(forService)));
    } catch (NoAnswerException e) {
      if (e.kind() == NoAnswerException.Kind.TOO_LARGE) {
        throw new ProblemException(lostAnswer(e));
      }
      throw noAnswer(e, IDEMPOTENT_METHODS.contains(request.getMethod()));
    }
  }

  /**
   * The answer to a request with a key. A twin that runs is waited for as long as the caller
   * prefers.
   *
   * @throws ProblemException as {@link HeldKeys} and {@link KeyRules} do; 409, 410, 502, 504; 503
   *     {@code effect-unknown} on a route that sends nothing twice
   */
  StoredAnswer withKey(KeyClaim wanted, ServiceRequest forService) {
    try {
      return replayOrRun(wanted, forService);
    } catch (ProblemException e) {
      rules.note(wanted, e);
      throw e;
    }
  }

  private StoredAnswer replayOrRun(KeyClaim wanted, ServiceRequest forService) {
    KeyClaim claim = wanted.takingNothingOver();
    ClaimResult result = claim(claim);
    if (result instanceof ClaimResult.Abandoned && !service.route().atMostOnce()) {
      // from here on, that it takes over means that the service may have had the request before
      claim = wanted;
      result = claim(claim);
    }
    if (result instanceof ClaimResult.Completed completed) {
      rules.requireSame(completed.fingerprint(), claim.fingerprint());
      return replay(completed.answer());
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
      throw effectUnknown();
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

  private StoredAnswer run(KeyClaim claim, ServiceRequest forService) {
    StoredAnswer answer;
    try {
      answer = forwarding.forCaller(service.send(forService));
    } catch (NoAnswerException e) {
      return afterFailure(claim, e);
    } catch (RuntimeException | Error e) {
      keys.abandon(claim);
      throw e;
    }
    if (isFinal(answer.status(), claim)) {
      return store(claim, answer, Outcome.FIRST);
    }
    if (service.route().atMostOnce() && PROXY_FAILURES.contains(answer.status())) {
      keys.abandon(claim);
      throw effectUnknown();
    }
    giveBack(claim);
    return counted(Outcome.NOT_STORED, answer);
  }

  /** A service that knows keys answers 409 while the earlier try still runs there. */
  private boolean isFinal(int status, KeyClaim claim) {
    return rules.isStored(status)
        && !(claim.takesOver() && status == HttpServletResponse.SC_CONFLICT);
  }

  /** A status that has come is the service's word: its request is never sent again. */
  private StoredAnswer afterFailure(KeyClaim claim, NoAnswerException failure) {
    if (failure.head().filter(head -> isFinal(head.status(), claim)).isPresent()) {
      return store(
          claim, asAnswer(lostAnswer(failure), failure.head().get()), Outcome.SERVICE_FAILED);
    }
    if (failure.kind() == NoAnswerException.Kind.UNREACHABLE) {
      giveBack(claim);
    } else {
      keys.abandon(claim);
    }
    throw noAnswer(failure, !service.route().atMostOnce());
  }

  /** This try has done nothing. If an earlier one may have, the key stays that of its request. */
  private void giveBack(KeyClaim claim) {
    if (claim.takesOver()) {
      keys.abandon(claim);
    } else {
      keys.release(claim);
    }
  }

  private StoredAnswer store(KeyClaim claim, StoredAnswer answer, Outcome outcome) {
    return keys.complete(claim, rules.toStore(answer))
        .map(this::replay)
        .orElseGet(() -> counted(outcome, answer));
  }

  private StoredAnswer replay(StoredAnswer stored) {
    List<Header> headers = new ArrayList<>(stored.headers());
    headers.add(new Header(StoredAnswer.REPLAYED, "true"));
    return counted(Outcome.REPLAYED, new StoredAnswer(stored.status(), headers, stored.body()));
  }

  private StoredAnswer counted(Outcome outcome, StoredAnswer answer) {
    service.figures().count(outcome);
    return answer;
  }

  /** With the place of what the service has made. */
  private StoredAnswer asAnswer(Problem problem, StoredAnswer head) {
    List<Header> headers = new ArrayList<>(forwarding.forCaller(head).headers());
    headers.removeIf(header -> !header.name().equalsIgnoreCase("Location"));
    headers.add(new Header("Content-Type", Problem.MEDIA_TYPE));
    return new StoredAnswer(
        problem.status(),
        headers,
        problem.withKeyAction(KeyAction.REUSE).toBytes(request.getContextPath()));
  }

  private static Problem lostAnswer(NoAnswerException failure) {
    String body =
        failure.kind() == NoAnswerException.Kind.TOO_LARGE
            ? "is larger than justonce.idempotency.max-response-bytes"
            : "did not arrive whole";
    return Problem.of(
        GatewayProblem.SERVICE_ANSWER_LOST,
        "The service answered with status %d, but the body %s."
            .formatted(failure.head().orElseThrow().status(), body));
  }

  private static ProblemException noAnswer(NoAnswerException failure, boolean mayBeRepeated) {
    if (failure.kind() == NoAnswerException.Kind.UNREACHABLE) {
      return new ProblemException(
          GatewayProblem.SERVICE_UNREACHABLE, "The gateway cannot connect to the service.");
    }
    if (!mayBeRepeated) {
      return effectUnknown();
    }
    return failure.kind() == NoAnswerException.Kind.TIMEOUT
        ? new ProblemException(
            GatewayProblem.SERVICE_TIMEOUT, "The service did not answer in time.")
        : new ProblemException(GatewayProblem.SERVICE_FAILED, "The service gave no whole answer.");
  }

  private static ProblemException effectUnknown() {
    return new ProblemException(
        CommonProblem.EFFECT_UNKNOWN,
        "The service may have got this request, but no answer came. Ask the service what it did.");
  }
}
