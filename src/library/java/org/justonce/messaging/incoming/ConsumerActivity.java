package org.justonce.messaging.incoming;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the deliveries of each queue consumer on this node, whatever their outcome. The order
 * service compares these counts with the broker's, to detect a stalled queue.
 */
@ApplicationScoped
public class ConsumerActivity {

  /** Allows a null key, so that a missing consumer name fails in the delivery and not here. */
  private final Map<String, Count> counts = Collections.synchronizedMap(new HashMap<>());

  /** How many deliveries are in progress, and how many have ended since the start. */
  public record Count(int running, long ended) {
    private Count plus(Count other) {
      return new Count(running + other.running, ended + other.ended);
    }
  }

  /** Returns the counts of a consumer such as {@code orders}. */
  public Count of(String consumer) {
    return counts.getOrDefault(consumer, new Count(0, 0));
  }

  /** Counts a delivery as in progress. */
  public void begin(String consumer) {
    counts.merge(consumer, new Count(1, 0), Count::plus);
  }

  /** Counts a delivery that has begun as ended. */
  public void end(String consumer) {
    counts.merge(consumer, new Count(-1, 1), Count::plus);
  }
}
