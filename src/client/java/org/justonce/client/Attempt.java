package org.justonce.client;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** One sending of a request: its response or failure, and a verdict on its effect and a retry. */
record Attempt(
    Verdict verdict,
    Optional<HttpResponse<byte[]>> response,
    Optional<Problem> problem,
    Optional<Duration> retryAfter,
    Optional<Throwable> failure) {

  static Attempt ofResponse(HttpResponse<byte[]> response, boolean hasKey, Instant now) {
    Optional<Problem> problem = Problem.of(response.headers(), response.body());
    return new Attempt(
        Verdict.ofResponse(response.statusCode(), response.headers(), problem, hasKey),
        Optional.of(response),
        problem,
        RetryAfter.of(response.headers(), now),
        Optional.empty());
  }

  static Attempt ofFailure(Throwable failure) {
    return withoutResponse(Verdict.ofFailure(failure), failure);
  }

  /** Creates the result of a call that ended before anything was sent. */
  static Attempt ofUnsentRequest(Throwable failure) {
    return withoutResponse(new Verdict(Verdict.Evidence.NO_EFFECT, true), failure);
  }

  private static Attempt withoutResponse(Verdict verdict, Throwable failure) {
    return new Attempt(
        verdict, Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(failure));
  }
}
