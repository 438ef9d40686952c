package org.justonce.messaging;

import java.time.Duration;
import java.util.function.LongSupplier;

/** The pause in which a busy relay lets events gather. It ends early when no more come. */
final class BatchLinger {

  /** So long without an event, and the rush counts as over. */
  static final Duration LULL = Duration.ofMillis(10);

  /** Lets time pass. */
  interface Sleep {
    void nanos(long nanos) throws InterruptedException;
  }

  private final LongSupplier events;
  private final LongSupplier nanos;
  private final Sleep sleep;

  /**
   * @param events how many have been committed on this node so far
   * @param nanos a clock as {@link System#nanoTime()}
   */
  BatchLinger(LongSupplier events, LongSupplier nanos, Sleep sleep) {
    this.nanos = nanos;
    this.events = events;
    this.sleep = sleep;
  }

  /** Waits so long, or until a {@link #LULL} has brought no event. */
  void await(Duration longest) throws InterruptedException {
    long end = nanos.getAsLong() + longest.toNanos();
    for (long left = longest.toNanos(); left > 0; left = end - nanos.getAsLong()) {
      long before = events.getAsLong();
      sleep.nanos(Math.min(left, LULL.toNanos()));
      if (events.getAsLong() == before) {
        return;
      }
    }
  }
}
