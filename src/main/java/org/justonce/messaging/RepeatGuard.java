package org.justonce.messaging;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Knows when a relay may be about to repeat an event, and lets it pass a {@link WriteBarrier}
 * first. A new event for a healthy broker does not wait. For one thread.
 */
final class RepeatGuard {

  /**
   * Another relay may have waited in vain for the confirmation of an event of this age: no claim is
   * shorter.
   */
  private static final Duration OLD = Duration.ofSeconds(1);

  private final Runnable barrier;
  private final Supplier<Instant> clock;
  private boolean hasUnconfirmed;

  /** With {@link WriteBarrier#await}, or with nothing to do where the broker needs none. */
  RepeatGuard(Runnable barrier, Supplier<Instant> clock) {
    this.barrier = barrier;
    this.clock = clock;
  }

  /** The broker may have taken an event that it has not confirmed. */
  void noteUnconfirmed() {
    hasUnconfirmed = true;
  }

  /**
   * Passes the barrier if the streams may hold a repeat, and fails as that does.
   *
   * @param deadline by {@link System#nanoTime()}; the caller sends nothing after it
   * @throws IllegalStateException when the barrier has left no time to send
   */
  void before(List<List<WaitingEvent>> streams, long deadline) {
    if (isOver(deadline) || !(hasUnconfirmed || hasOld(streams))) {
      return;
    }
    pass();
    if (isOver(deadline)) {
      throw new IllegalStateException(
          "The broker took longer to write than justonce.outbox.claim allows");
    }
  }

  private static boolean isOver(long deadline) {
    return System.nanoTime() - deadline >= 0;
  }

  /** Passes the barrier in any case, and fails as that does. */
  void pass() {
    hasUnconfirmed = true;
    barrier.run();
    hasUnconfirmed = false;
  }

  /** An event from the future was dated by another clock, and may be of any age. */
  private boolean hasOld(List<List<WaitingEvent>> streams) {
    Instant now = clock.get();
    Instant longAgo = now.minus(OLD);
    return streams.stream()
        .flatMap(List::stream)
        .map(WaitingEvent::createdAt)
        .filter(Objects::nonNull)
        .anyMatch(created -> !created.isAfter(longAgo) || created.isAfter(now));
  }
}
