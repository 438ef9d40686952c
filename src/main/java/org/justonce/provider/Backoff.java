package org.justonce.provider;

import java.time.Duration;

/** How long to wait before a provider is asked again. */
final class Backoff {

  private static final long SHORTEST_SECONDS = 2;
  private static final long LONGEST_SECONDS = 60;

  private Backoff() {}

  /** As long as it has failed already, so that the waits double; in whole seconds. */
  static Duration after(Duration failing) {
    return Duration.ofSeconds(
        Math.min(LONGEST_SECONDS, Math.max(SHORTEST_SECONDS, failing.toSeconds())));
  }
}
