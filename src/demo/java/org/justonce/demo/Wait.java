package org.justonce.demo;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Polls until a condition holds, such as the end of the server's background work. */
final class Wait {

  static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private Wait() {}

  static void withoutTimeout(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /** Throws {@link DemoException} if the condition does not hold within the timeout. */
  static void until(String description, BooleanSupplier condition) {
    long startNanos = System.nanoTime();
    while (System.nanoTime() - startNanos < TIMEOUT.toNanos()) {
      if (condition.getAsBoolean()) {
        return;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    throw new DemoException(
        "It has waited %d s for %s.".formatted(TIMEOUT.toSeconds(), description));
  }
}
