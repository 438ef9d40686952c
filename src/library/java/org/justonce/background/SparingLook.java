package org.justonce.background;

import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Throttles a periodic database query to 5 % of elapsed time, by skipping runs after slow ones.
 * Even a query for a few rows is slow while a long transaction keeps the database from removing old
 * row versions. Not thread-safe.
 *
 * <p>The faster of the last two runs sets the delay, because a single run may just have waited for
 * a lock.
 */
public final class SparingLook {

  private static final int IDLE_TO_QUERY_TIME_RATIO = 19;

  private final LongSupplier nanoClock;
  private boolean lastRunSucceeded;
  private long nextRunAtNanos;
  private long lastDurationNanos = Long.MAX_VALUE;

  public SparingLook() {
    this(System::nanoTime);
  }

  SparingLook(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Runs the query; empty if this run is skipped. The run after a failure is never skipped. */
  public <T> Optional<T> look(Supplier<T> query) {
    long begin = nanoClock.getAsLong();
    if (lastRunSucceeded && begin - nextRunAtNanos < 0) {
      return Optional.empty();
    }
    lastRunSucceeded = false;
    T result = query.get();
    long end = nanoClock.getAsLong();
    nextRunAtNanos = end + IDLE_TO_QUERY_TIME_RATIO * Math.min(end - begin, lastDurationNanos);
    lastDurationNanos = end - begin;
    lastRunSucceeded = true;
    return Optional.of(result);
  }
}
