package org.justonce.client;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.Set;

/** What one attempt proves about the request's effect, and whether a retry can help. */
record Verdict(Evidence evidence, boolean shouldRetry) {

  /** What an attempt proves about the effect. */
  enum Evidence {
    /** The request succeeded. */
    SUCCESS,
    /** A rejection is stored for the idempotency key, so no earlier attempt had an effect. */
    STORED_REJECTION,
    /** This attempt had no effect. It says nothing about the earlier ones. */
    NO_EFFECT,
    /** The request may have taken effect. A retry that gets the stored response decides that. */
    POSSIBLE_EFFECT,
    /** A service behind the gateway may have acted. A later rejection does not disprove that. */
    POSSIBLE_UPSTREAM_EFFECT
  }

  /**
   * Any 5xx problem code not listed here may have had an effect, including future codes, {@code
   * busy} and {@code idempotency-unavailable}, since the operation may already have called another
   * system.
   */
  private static final Set<String> SERVER_ERRORS_WITHOUT_EFFECT =
      Set.of("overloaded", "service-unreachable", "login-check-failed");

  private static final Set<Integer> RETRY_LATER_STATUSES = Set.of(408, 425, 429);

  /** Classifies an attempt that got no complete response. */
  static Verdict ofFailure(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateException) {
        return new Verdict(Evidence.NO_EFFECT, false);
      }
    }
    boolean unsent =
        failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException;
    return new Verdict(unsent ? Evidence.NO_EFFECT : Evidence.POSSIBLE_EFFECT, true);
  }

  /** Classifies a response to a request with a key, or to a safe request without one. */
  static Verdict ofResponse(
      int status, HttpHeaders headers, Optional<Problem> problem, boolean hasKey) {
    boolean replayed = isReplay(headers);
    boolean redirectsToResult = status == 302 || status == 303;
    if (status < 300 || status == 304 || (redirectsToResult && replayed)) {
      return new Verdict(Evidence.SUCCESS, false);
    }
    if (headers.firstValue("Justonce-Effect").filter("unknown"::equals).isPresent()) {
      // The gateway forwards an error of its upstream service. A 409 may mean still in progress.
      return new Verdict(
          Evidence.POSSIBLE_UPSTREAM_EFFECT,
          problem
              .map(Problem::retryable)
              .orElse(status >= 500 || status == 409 || RETRY_LATER_STATUSES.contains(status)));
    }
    if (problem.isPresent()) {
      boolean stored = replayed || problem.get().usesUpKey();
      return new Verdict(
          evidence(status, problem.get().code(), stored), problem.get().retryable() && !stored);
    }
    if (replayed) {
      return new Verdict(
          status < 500 ? Evidence.STORED_REJECTION : Evidence.POSSIBLE_EFFECT, false);
    }
    // The sender is a proxy, or an upstream service whose response a retry would get replayed.
    boolean mayBeInProgress = status == 409 && headers.firstValue("Retry-After").isPresent();
    if (status >= 500 || (hasKey && (redirectsToResult || mayBeInProgress))) {
      return new Verdict(Evidence.POSSIBLE_EFFECT, true);
    }
    // A server responds with 404 while its application starts.
    return new Verdict(
        Evidence.NO_EFFECT, RETRY_LATER_STATUSES.contains(status) || (hasKey && status == 404));
  }

  static boolean isReplay(HttpHeaders headers) {
    return headers.firstValue("Idempotent-Replayed").orElse("").equalsIgnoreCase("true");
  }

  private static Evidence evidence(int status, String code, boolean stored) {
    return switch (code) {
      case "service-failed", "service-timeout" -> Evidence.POSSIBLE_UPSTREAM_EFFECT;
      // An expired key had a response once, but that response is no longer stored.
      case "idempotency-request-in-progress", "idempotency-key-expired" -> Evidence.POSSIBLE_EFFECT;
      // The first request may be this one, sent with a token that has been renewed since.
      case "idempotency-key-taken" -> Evidence.POSSIBLE_EFFECT;
      // The stored response is for a different body, perhaps of this request before a crash.
      case "idempotency-key-reused" -> Evidence.NO_EFFECT;
      default -> {
        if (status >= 500) {
          yield SERVER_ERRORS_WITHOUT_EFFECT.contains(code)
              ? Evidence.NO_EFFECT
              : Evidence.POSSIBLE_EFFECT;
        }
        yield stored ? Evidence.STORED_REJECTION : Evidence.NO_EFFECT;
      }
    };
  }
}
