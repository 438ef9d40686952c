package org.justonce.client;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/**
 * Decides how long a try may take and when the next one starts.
 *
 * @param deadline for all tries and pauses of a call
 * @param tryTimeout for one try
 * @param firstPause the ceiling of the first pause; it doubles with each try
 * @param longestPause where the doubling ends
 * @param random from 0 to 1
 */
record Schedule(
    Duration deadline,
    Duration tryTimeout,
    Duration firstPause,
    Duration longestPause,
    InstantSource clock,
    Sleeper sleeper,
    DoubleSupplier random) {

  /** Lets time pass. */
  interface Sleeper {
    void sleep(Duration pause) throws InterruptedException;
  }

  /** A clock that does not jump when the system's time is set. */
  static InstantSource steadyClock() {
    Instant start = Instant.now();
    long startNanos = System.nanoTime();
    return () -> start.plusNanos(System.nanoTime() - startNanos);
  }

  /**
   * The pause after a number of tries; empty if no further try fits into the time that is left.
   * Jitter comes on top of {@code retryAfter}, or all clients would return at the same moment.
   */
  Optional<Duration> pause(int tries, Duration retryAfter, Duration left) {
    // A try that has no time for its answer would only turn "not done" into "unknown".
    Duration room = left.minus(shorter(tryTimeout, deadline.dividedBy(10)));
    if (room.isNegative() || room.isZero() || retryAfter.compareTo(room) > 0) {
      return Optional.empty();
    }
    double ceilingNanos =
        Math.min(
            Math.scalb((double) firstPause.toNanos(), tries - 1), (double) longestPause.toNanos());
    long backoffNanos = (long) (ceilingNanos * (1 + random.getAsDouble()) / 2);
    return Optional.of(shorter(retryAfter.plusNanos(backoffNanos), room));
  }

  static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }
}
