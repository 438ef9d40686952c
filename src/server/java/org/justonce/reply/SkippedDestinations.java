package org.justonce.reply;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Reply destinations that this node skips after a failed send, so that other nodes can try. */
final class SkippedDestinations {

  /** Destinations beyond this number are not skipped. */
  private static final int MAX_DESTINATIONS = 200;

  /** The {@link System#nanoTime} until which each destination is skipped. */
  private final Map<String, Long> skipUntilNanos = new HashMap<>();

  void add(String destination, Duration duration) {
    if (skipUntilNanos.size() < MAX_DESTINATIONS) {
      skipUntilNanos.put(destination, System.nanoTime() + duration.toNanos());
    }
  }

  Set<String> current() {
    long now = System.nanoTime();
    skipUntilNanos.values().removeIf(end -> end - now <= 0);
    return Set.copyOf(skipUntilNanos.keySet());
  }
}
