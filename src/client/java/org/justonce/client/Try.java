package org.justonce.client;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** How one try ended: with a whole answer or with a failure. */
record Try(
    Verdict verdict,
    Optional<HttpResponse<byte[]>> response,
    Optional<Problem> problem,
    Optional<Duration> retryAfter,
    Optional<Throwable> failure) {

  static Try answered(HttpResponse<byte[]> response, boolean keyed, Instant now) {
    Optional<Problem> problem = Problem.of(response.headers(), response.body());
    return new Try(
        Verdict.ofAnswer(response.statusCode(), response.headers(), problem, keyed),
        Optional.of(response),
        problem,
        RetryAfter.of(response.headers(), now),
        Optional.empty());
  }

  static Try failed(Throwable failure) {
    return without(Verdict.ofFailure(failure), failure);
  }

  /** The call ended before anything was sent. */
  static Try unsent(Throwable failure) {
    return without(new Verdict(Verdict.Evidence.NO_EFFECT, true), failure);
  }

  private static Try without(Verdict verdict, Throwable failure) {
    return new Try(
        verdict, Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(failure));
  }
}
