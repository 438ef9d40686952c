package org.justonce.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * Checks that something which expires in real time, such as a lease, first holds and then ends.
 *
 * <p>A test cannot assert that a lease of one second still holds, because a busy machine may pause
 * the test for longer. It can assert that the end is not seen too early, which no pause can cause.
 */
public final class Lifetime {

  /** Allows for a store whose clock is coarser than the test's, or is being adjusted. */
  private static final Duration TOLERANCE = Duration.ofMillis(100);

  private final long startNanos = System.nanoTime();
  private final Duration length;

  private Lifetime(Duration length) {
    this.length = length;
  }

  /** Call this just before the step that starts the lifetime. */
  public static Lifetime startingNow(Duration length) {
    return new Lifetime(length);
  }

  /** Polls until the condition is true, and fails if that happens before the lifetime is over. */
  public void awaitEnd(Callable<Boolean> hasEnded) {
    await().pollDelay(Duration.ZERO).until(hasEnded);
    assertIsOver();
  }

  /** Fails unless the lifetime has passed. Call it as soon as the end was seen. */
  public void assertIsOver() {
    assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
        .as("the time until the end of a lifetime of %s", length)
        .isGreaterThanOrEqualTo(length.minus(TOLERANCE));
  }
}
