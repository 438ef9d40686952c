package org.justonce.messaging.outbox;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Delays the sending of a batch of outbox events while more keep arriving, to fill the batch. */
final class BatchLinger {

  /** The wait ends early after this long without a new event. */
  static final Duration IDLE_TIMEOUT = Duration.ofMillis(10);

  /** Sleeps the calling thread; tests replace it. */
  interface Sleeper {
    void sleepNanos(long nanos) throws InterruptedException;
  }

  private final LongSupplier eventCount;
  private final LongSupplier nanoClock;
  private final Sleeper sleeper;

  /** {@code eventCount} supplies the number of events committed on this node so far. */
  BatchLinger(LongSupplier eventCount, LongSupplier nanoClock, Sleeper sleeper) {
    this.nanoClock = nanoClock;
    this.eventCount = eventCount;
    this.sleeper = sleeper;
  }

  /** Waits for the given time, or until no event has arrived for {@link #IDLE_TIMEOUT}. */
  void await(Duration maxWait) throws InterruptedException {
    long end = nanoClock.getAsLong() + maxWait.toNanos();
    for (long remainingNanos = maxWait.toNanos();
        remainingNanos > 0;
        remainingNanos = end - nanoClock.getAsLong()) {
      long countBeforeSleep = eventCount.getAsLong();
      sleeper.sleepNanos(Math.min(remainingNanos, IDLE_TIMEOUT.toNanos()));
      if (eventCount.getAsLong() == countBeforeSleep) {
        return;
      }
    }
  }
}
