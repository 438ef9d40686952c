package org.justonce.demo;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for what the server does in the background. */
final class Wait {

  static final Duration LONGEST = Duration.ofSeconds(60);

  private static final Duration POLL = Duration.ofMillis(100);

  private Wait() {}

  /**
   * The first result that is present.
   *
   * @throws DemoException if there is none in time
   */
  static <T> T forResult(String what, Supplier<Optional<T>> poll) {
    long begin = System.nanoTime();
    while (System.nanoTime() - begin < LONGEST.toNanos()) {
      Optional<T> result = poll.get();
      if (result.isPresent()) {
        return result.get();
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
    throw new DemoException("It has waited %d s for %s.".formatted(LONGEST.toSeconds(), what));
  }

  static void until(String what, BooleanSupplier condition) {
    forResult(what, () -> Optional.of(condition.getAsBoolean()).filter(holds -> holds));
  }
}
