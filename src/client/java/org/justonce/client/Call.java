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

/** All tries of one request, and what they prove together. One thread runs it, once. */
final class Call {

  private final HttpClient http;
  private final Schedule schedule;
  private final Optional<String> key;
  private final Instant end;

  private int tries;
  private boolean doubt;
  private boolean lastingDoubt;

  /**
   * @param key empty for a safe method
   * @param sentBefore whether an earlier call may have sent this key
   */
  Call(HttpClient http, Schedule schedule, Optional<String> key, boolean sentBefore) {
    this.http = http;
    this.schedule = schedule;
    this.key = key;
    this.end = schedule.clock().instant().plus(schedule.deadline());
    this.doubt = sentBefore;
  }

  Outcome run(HttpRequest original, String keyHeader, Consumer<Outcome> onRetry) {
    HttpRequest request;
    try {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      request = RepeatableRequest.of(original, keyHeader, key, left());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return outcomeAfter(Try.unsent(e));
    } catch (ExecutionException e) {
      return outcomeAfter(Try.unsent(e.getCause()));
    } catch (TimeoutException e) {
      return outcomeAfter(Try.unsent(e));
    }
    if (!hasTime()) {
      return outcomeAfter(Try.unsent(new TimeoutException("Reading the body took all the time")));
    }
    Duration timeout = original.timeout().orElse(schedule.tryTimeout());
    while (true) {
      Try last = send(request, Schedule.shorter(timeout, left()));
      Outcome outcome = outcomeAfter(last);
      if (!last.verdict().retry() || !pause(outcome, onRetry)) {
        return outcome;
      }
    }
  }

  /** The JDK's own timeout ends with the headers, so a stalled body would block it for ever. */
  private Try send(HttpRequest request, Duration timeout) {
    tries++;
    Future<HttpResponse<byte[]>> answer =
        http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray());
    try {
      HttpResponse<byte[]> response = answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      return Try.answered(response, key.isPresent(), schedule.clock().instant());
    } catch (ExecutionException e) {
      return Try.failed(e.getCause());
    } catch (TimeoutException e) {
      answer.cancel(true);
      return Try.failed(new HttpTimeoutException("No whole answer within " + timeout));
    } catch (InterruptedException e) {
      answer.cancel(true);
      Thread.currentThread().interrupt();
      return Try.failed(e);
    }
  }

  /** Waits for the next try; false if there is none. */
  private boolean pause(Outcome soFar, Consumer<Outcome> onRetry) {
    Optional<Duration> pause =
        schedule.pause(tries, soFar.retryAfter().orElse(Duration.ZERO), left());
    if (pause.isEmpty() || Thread.currentThread().isInterrupted()) {
      return false;
    }
    onRetry.accept(soFar);
    try {
      schedule.sleeper().sleep(pause.get());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return hasTime() && !Thread.currentThread().isInterrupted();
  }

  private Outcome outcomeAfter(Try last) {
    Evidence evidence = last.verdict().evidence();
    lastingDoubt |= evidence == Evidence.LASTING_DOUBT;
    doubt = lastingDoubt || evidence == Evidence.DOUBT || (doubt && evidence == Evidence.NO_EFFECT);
    Kind kind;
    if (evidence == Evidence.SUCCESS) {
      kind = Kind.DONE;
    } else if (doubt && key.isPresent()) {
      kind = Kind.UNKNOWN;
    } else {
      kind = isRefusal(last) ? Kind.REFUSED : Kind.NOT_DONE;
    }
    return new Outcome(kind, key, tries, last);
  }

  private static boolean isRefusal(Try last) {
    return !last.verdict().retry()
        && last.response().map(response -> response.statusCode() < 500).orElse(false);
  }

  private boolean hasTime() {
    return left().compareTo(Duration.ZERO) > 0;
  }

  private Duration left() {
    return Duration.between(schedule.clock().instant(), end);
  }
}
