package org.justonce.client;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.justonce.client.Outcome.Kind;
import org.justonce.client.Verdict.Evidence;

/** A single-use call: sends one request with retries, and derives its outcome. */
final class Call {

  private final HttpClient http;
  private final RetrySchedule schedule;
  private final Optional<String> key;
  private final Instant deadline;

  private int attempts;
  private boolean mayHaveTakenEffect;
  private boolean upstreamMayHaveActed; // Upstream is a service behind the Justonce gateway.

  /**
   * Creates a call whose deadline counts from now.
   *
   * @param key the idempotency key; empty for a safe method
   * @param sentBefore whether an earlier call may have sent this key
   */
  Call(HttpClient http, RetrySchedule schedule, Optional<String> key, boolean sentBefore) {
    this.http = http;
    this.schedule = schedule;
    this.key = key;
    this.deadline = schedule.clock().instant().plus(schedule.deadline());
    this.mayHaveTakenEffect = sentBefore;
  }

  Outcome run(HttpRequest original, String keyHeader, Consumer<Outcome> onRetry) {
    HttpRequest request;
    try {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      request = RepeatableRequest.of(original, keyHeader, key, timeLeft());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return recordAttempt(Attempt.ofUnsentRequest(e));
    } catch (ExecutionException e) {
      return recordAttempt(Attempt.ofUnsentRequest(e.getCause()));
    } catch (TimeoutException e) {
      return recordAttempt(Attempt.ofUnsentRequest(e));
    }
    if (!hasTimeLeft()) {
      return recordAttempt(
          Attempt.ofUnsentRequest(new TimeoutException("Reading the body took all the time")));
    }
    Duration timeout = original.timeout().orElse(schedule.attemptTimeout());
    while (true) {
      Attempt lastAttempt = send(request, RetrySchedule.shorter(timeout, timeLeft()));
      Outcome outcome = recordAttempt(lastAttempt);
      if (!lastAttempt.verdict().shouldRetry() || !awaitRetry(outcome, onRetry)) {
        return outcome;
      }
    }
  }

  /** Times out on the future, because the JDK's request timeout does not cover a stalled body. */
  private Attempt send(HttpRequest request, Duration timeout) {
    attempts++;
    Future<HttpResponse<byte[]>> pendingResponse =
        http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray());
    try {
      HttpResponse<byte[]> response = pendingResponse.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      return Attempt.ofResponse(response, key.isPresent(), schedule.clock().instant());
    } catch (ExecutionException e) {
      return Attempt.ofFailure(e.getCause());
    } catch (TimeoutException e) {
      pendingResponse.cancel(true);
      return Attempt.ofFailure(new HttpTimeoutException("No whole answer within " + timeout));
    } catch (InterruptedException e) {
      pendingResponse.cancel(true);
      Thread.currentThread().interrupt();
      return Attempt.ofFailure(e);
    }
  }

  /** Waits for the next attempt. Returns false if the deadline or an interrupt prevents it. */
  private boolean awaitRetry(Outcome outcomeSoFar, Consumer<Outcome> onRetry) {
    Optional<Duration> backoff =
        schedule.backoff(attempts, outcomeSoFar.retryAfter().orElse(Duration.ZERO), timeLeft());
    if (backoff.isEmpty() || Thread.currentThread().isInterrupted()) {
      return false;
    }
    onRetry.accept(outcomeSoFar);
    try {
      schedule.sleeper().sleep(backoff.get());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return hasTimeLeft() && !Thread.currentThread().isInterrupted();
  }

  private Outcome recordAttempt(Attempt lastAttempt) {
    Evidence evidence = lastAttempt.verdict().evidence();
    upstreamMayHaveActed |= evidence == Evidence.POSSIBLE_UPSTREAM_EFFECT;
    mayHaveTakenEffect =
        upstreamMayHaveActed
            || evidence == Evidence.POSSIBLE_EFFECT
            || (mayHaveTakenEffect && evidence == Evidence.NO_EFFECT);
    Kind kind;
    if (evidence == Evidence.SUCCESS) {
      kind = Kind.DONE;
    } else if (mayHaveTakenEffect && key.isPresent()) {
      kind = Kind.UNKNOWN;
    } else {
      kind = isRejection(lastAttempt) ? Kind.REFUSED : Kind.NOT_DONE;
    }
    return new Outcome(kind, key, attempts, lastAttempt);
  }

  private static boolean isRejection(Attempt lastAttempt) {
    return !lastAttempt.verdict().shouldRetry()
        && lastAttempt.response().map(response -> response.statusCode() < 500).orElse(false);
  }

  private boolean hasTimeLeft() {
    return timeLeft().compareTo(Duration.ZERO) > 0;
  }

  private Duration timeLeft() {
    return Duration.between(schedule.clock().instant(), deadline);
  }
}
