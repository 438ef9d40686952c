package org.justonce.it.rig;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Records how long each test class took, and how many servers it started. */
final class RunCosts {

  private final int maxStarts;
  private final Map<String, Duration> times = new HashMap<>();
  private final Map<String, Integer> starts = new TreeMap<>();

  RunCosts(int maxStarts) {
    this.maxStarts = maxStarts;
  }

  /** Counts a server start, and throws if the run has exceeded its limit. */
  synchronized void recordStart(String testClass) {
    starts.merge(testClass, 1, Integer::sum);
    if (allStarts() > maxStarts) {
      throw new AssertionError(
          "This tier may start %d servers, and these classes want more: %s. Use a shared server, or tag the test \"proof\"."
              .formatted(maxStarts, starts));
    }
  }

  synchronized void recordTime(String testClass, Duration time) {
    times.put(testClass, time);
  }

  private int allStarts() {
    return starts.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Formats the costs as a table, with the slowest class first. */
  synchronized String table() {
    return times.entrySet().stream()
        .sorted(Map.Entry.<String, Duration>comparingByValue().reversed())
        .map(
            entry ->
                "%7d %6d  %s\n"
                    .formatted(
                        entry.getValue().toSeconds(),
                        starts.getOrDefault(entry.getKey(), 0),
                        entry.getKey()))
        .collect(
            Collectors.joining(
                "",
                "seconds starts  class\n",
                "Server starts: "
                    + allStarts()
                    + (maxStarts == Integer.MAX_VALUE ? "" : " of " + maxStarts)));
  }
}
