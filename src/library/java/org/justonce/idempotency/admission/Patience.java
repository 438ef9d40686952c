package org.justonce.idempotency.admission;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.justonce.idempotency.claim.RunningKeys;
import org.justonce.throttle.FairQueue;

/**
 * How long one caller still waits for a running twin. Takes a place among the waiting when it first
 * waits, and keeps it until it is closed. Used by the request's thread alone.
 */
public final class Patience implements AutoCloseable {

  private static final String WAITED_SECONDS = Patience.class.getName();
  private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(50).toNanos();
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMillis(500).toNanos();

  private final HttpServletRequest request;
  private final int seconds;
  private final FairQueue.Lane places;
  private FairQueue.Permit place;
  private long deadline;
  private long pauseNanos = FIRST_PAUSE_NANOS;

  /** For so many seconds, if one of the places is free. */
  Patience(HttpServletRequest request, int seconds, FairQueue.Lane places) {
    this.request = request;
    this.seconds = seconds;
    this.places = places;
  }

  /** For how many seconds the request has been made to wait at most, if it has waited at all. */
  public static OptionalInt waitedSeconds(HttpServletRequest request) {
    return request.getAttribute(WAITED_SECONDS) instanceof Integer limit
        ? OptionalInt.of(limit)
        : OptionalInt.empty();
  }

  /** Waits until the call on this node has ended; false when the patience is over before. */
  public boolean awaitEnd(RunningKeys.RunningCall call) {
    if (!beginToWait()) {
      return false;
    }
    try {
      return call.awaitEnd(deadline - System.nanoTime());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Waits a moment before the store is asked again about a call on another node; false when the
   * patience is over.
   */
  public boolean pause() {
    if (!beginToWait()) {
      return false;
    }
    long left = deadline - System.nanoTime();
    if (left <= 0) {
      return false;
    }
    try {
      TimeUnit.NANOSECONDS.sleep(Math.min(left, pauseNanos));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
    pauseNanos = Math.min(2 * pauseNanos, LONGEST_PAUSE_NANOS);
    return true;
  }

  private boolean beginToWait() {
    if (place != null) {
      return true;
    }
    place = seconds == 0 ? null : places.tryAcquire(Permits.tenantOf(request)).orElse(null);
    if (place == null) {
      return false;
    }
    deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    request.setAttribute(WAITED_SECONDS, seconds);
    return true;
  }

  @Override
  public void close() {
    if (place != null) {
      place.close();
    }
  }
}
