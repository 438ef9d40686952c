package org.justonce.provider;

import java.time.Duration;

/** How long to wait before a provider is asked again; in whole seconds. */
public final class Backoff {

  private static final long SHORTEST_SECONDS = 2;
  private static final long LONGEST_SECONDS = 60;

  /** After so many attempts, about an hour, a failure is unlikely to pass soon. */
  private static final int MANY_ATTEMPTS = 60;

  /** Shorter than the time for which an overdue order waits for its provider. */
  private static final Duration AFTER_MANY = Duration.ofMinutes(10);

  private Backoff() {}

  /** Of a provider: as long as it has failed already, so that the waits double. */
  static Duration after(Duration failing) {
    return Duration.ofSeconds(
        Math.min(LONGEST_SECONDS, Math.max(SHORTEST_SECONDS, failing.toSeconds())));
  }

  /** Of an item: the waits double with its attempts. */
  public static Duration after(int attempts) {
    return attempts < MANY_ATTEMPTS ? after(Duration.ofSeconds(1L << attempts)) : AFTER_MANY;
  }
}
