package org.justonce.it.rig;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The seconds and the server starts of the test classes of a run. */
final class RunCosts {

  private final int budget;
  private final Map<String, Duration> times = new HashMap<>();
  private final Map<String, Integer> starts = new TreeMap<>();

  /** With this budget of server starts. */
  RunCosts(int budget) {
    this.budget = budget;
  }

  /** Counts a start, and throws if it is above the budget. */
  synchronized void started(String testClass) {
    starts.merge(testClass, 1, Integer::sum);
    if (allStarts() > budget) {
      throw new AssertionError(
          "This tier may start %d servers, and these classes want more: %s. Use a shared server, or tag the test \"proof\"."
              .formatted(budget, starts));
    }
  }

  synchronized void ran(String testClass, Duration time) {
    times.put(testClass, time);
  }

  private int allStarts() {
    return starts.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** The slowest class first. */
  synchronized String table() {
    return times.entrySet().stream()
        .sorted(Map.Entry.<String, Duration>comparingByValue().reversed())
        .map(
            one ->
                "%7d %6d  %s\n"
                    .formatted(
                        one.getValue().toSeconds(),
                        starts.getOrDefault(one.getKey(), 0),
                        one.getKey()))
        .collect(
            Collectors.joining(
                "",
                "seconds starts  class\n",
                "Server starts: "
                    + allStarts()
                    + (budget == Integer.MAX_VALUE ? "" : " of " + budget)));
  }
}
