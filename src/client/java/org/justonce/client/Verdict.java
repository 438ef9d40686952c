package org.justonce.client;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.Set;

/**
 * What one try proves, and whether another try can help.
 *
 * @param evidence what it proves about the effect
 * @param retry whether to send the same request again
 */
record Verdict(Evidence evidence, boolean retry) {

  /** What a try proves about the effect. */
  enum Evidence {
    /** The request succeeded. */
    SUCCESS,
    /** The key's one answer is a refusal. This also settles the earlier tries. */
    STORED_REFUSAL,
    /** This try had no effect. It says nothing about the earlier ones. */
    NO_EFFECT,
    /** The request may have taken effect. The key's answer will tell. */
    DOUBT,
    /** A service behind the gateway may have acted. A later refusal does not disprove that. */
    LASTING_DOUBT
  }

  /**
   * Every other server error leaves doubt, also one that a later release adds. So do {@code busy}
   * and {@code idempotency-unavailable}: a leased operation may have called another system before.
   */
  private static final Set<String> SERVER_ERRORS_WITHOUT_EFFECT =
      Set.of("overloaded", "service-unreachable", "login-check-failed");

  private static final Set<Integer> COME_BACK_LATER = Set.of(408, 425, 429);

  /** Judges a try that got no whole answer. */
  static Verdict ofFailure(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateException) {
        return new Verdict(Evidence.NO_EFFECT, false);
      }
    }
    boolean unsent =
        failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException;
    return new Verdict(unsent ? Evidence.NO_EFFECT : Evidence.DOUBT, true);
  }

  /** Judges an answer to a request with a key, or to a safe request without one. */
  static Verdict ofAnswer(
      int status, HttpHeaders headers, Optional<Problem> problem, boolean keyed) {
    boolean replayed = isReplay(headers);
    boolean pointsToResult = status == 302 || status == 303;
    if (status < 300 || status == 304 || (pointsToResult && replayed)) {
      return new Verdict(Evidence.SUCCESS, false);
    }
    if (headers.firstValue("Justonce-Effect").filter("unknown"::equals).isPresent()) {
      // the gateway passes on an error of its service; 409 is what one says while it still works
      return new Verdict(
          Evidence.LASTING_DOUBT,
          problem
              .map(Problem::retryable)
              .orElse(status >= 500 || status == 409 || COME_BACK_LATER.contains(status)));
    }
    if (problem.isPresent()) {
      boolean stored = replayed || problem.get().usesUpKey();
      return new Verdict(
          evidence(status, problem.get().code(), stored), problem.get().retryable() && !stored);
    }
    if (replayed) {
      return new Verdict(status < 500 ? Evidence.STORED_REFUSAL : Evidence.DOUBT, false);
    }
    // A proxy wrote this, or a service behind the gateway. If the service did, a retry is replayed.
    boolean hidesInProgress = status == 409 && headers.firstValue("Retry-After").isPresent();
    if (status >= 500 || (keyed && (pointsToResult || hidesInProgress))) {
      return new Verdict(Evidence.DOUBT, true);
    }
    // A server answers 404 while its application starts.
    return new Verdict(
        Evidence.NO_EFFECT, COME_BACK_LATER.contains(status) || (keyed && status == 404));
  }

  static boolean isReplay(HttpHeaders headers) {
    return headers.firstValue("Idempotent-Replayed").orElse("").equalsIgnoreCase("true");
  }

  private static Evidence evidence(int status, String code, boolean stored) {
    return switch (code) {
      case "service-failed", "service-timeout" -> Evidence.LASTING_DOUBT;
      // An expired key was answered once, and nobody knows any more how.
      case "idempotency-request-in-progress", "idempotency-key-expired" -> Evidence.DOUBT;
      // The stored answer belongs to other bytes, perhaps to this request before a crash.
      case "idempotency-key-reused" -> Evidence.NO_EFFECT;
      default -> {
        if (status >= 500) {
          yield SERVER_ERRORS_WITHOUT_EFFECT.contains(code) ? Evidence.NO_EFFECT : Evidence.DOUBT;
        }
        yield stored ? Evidence.STORED_REFUSAL : Evidence.NO_EFFECT;
      }
    };
  }
}
