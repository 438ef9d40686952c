package org.justonce.client;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/**
 * Decides how long an attempt may take and when the next one starts.
 *
 * @param deadline the time limit of a call, with all its attempts and backoffs
 * @param attemptTimeout the time limit of one attempt
 * @param initialBackoff the ceiling of the first backoff; it doubles with each attempt
 * @param maxBackoff the highest ceiling
 * @param random the source of jitter, from 0 to 1
 */
record RetrySchedule(
    Duration deadline,
    Duration attemptTimeout,
    Duration initialBackoff,
    Duration maxBackoff,
    InstantSource clock,
    Sleeper sleeper,
    DoubleSupplier random) {

  /** Blocks the calling thread; tests replace it. */
  interface Sleeper {
    void sleep(Duration duration) throws InterruptedException;
  }

  /** A clock that does not jump when the system's time is set. */
  static InstantSource monotonicClock() {
    Instant start = Instant.now();
    long startNanos = System.nanoTime();
    return () -> start.plusNanos(System.nanoTime() - startNanos);
  }

  /**
   * The backoff after a number of attempts; empty if no further attempt fits into the time that is
   * left. Jitter comes on top of {@code retryAfter}, or all clients would retry at the same moment.
   */
  Optional<Duration> backoff(int attempts, Duration retryAfter, Duration timeLeft) {
    // An attempt that has no time for its response would only turn "not done" into "unknown".
    Duration maxWait = timeLeft.minus(shorter(attemptTimeout, deadline.dividedBy(10)));
    if (maxWait.isNegative() || maxWait.isZero() || retryAfter.compareTo(maxWait) > 0) {
      return Optional.empty();
    }
    double ceilingNanos =
        Math.min(
            Math.scalb((double) initialBackoff.toNanos(), attempts - 1),
            (double) maxBackoff.toNanos());
    long backoffNanos = (long) (ceilingNanos * (1 + random.getAsDouble()) / 2);
    return Optional.of(shorter(retryAfter.plusNanos(backoffNanos), maxWait));
  }

  static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }
}
