package org.justonce.portability;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses the upper bounds of the histogram buckets of timers.
 *
 * <p>Source: MicroProfile Metrics 5.1, {@code mp.metrics.distribution.timer.buckets}: the last
 * entry for a name wins, a name may end with a wildcard, and invalid durations are ignored.
 *
 * @param setting for example {@code first=5ms,1s;second=2m}
 */
record TimerBuckets(String setting) {
  private static final Pattern TIME = Pattern.compile("\\s*([0-9]{1,9})(ms|s|m|h|)\\s*");
  private static final Map<String, ChronoUnit> UNITS =
      Map.of(
          "",
          ChronoUnit.MILLIS,
          "ms",
          ChronoUnit.MILLIS,
          "s",
          ChronoUnit.SECONDS,
          "m",
          ChronoUnit.MINUTES,
          "h",
          ChronoUnit.HOURS);

  Duration[] of(String timer) {
    String times = "";
    for (String entry : setting.split(";", -1)) {
      String[] sides = entry.split("=", 2);
      if (sides.length == 2 && matches(sides[0].strip(), timer)) {
        times = sides[1];
      }
    }
    return Stream.of(times.split(","))
        .map(TIME::matcher)
        .filter(Matcher::matches)
        .map(time -> Duration.of(Long.parseLong(time.group(1)), UNITS.get(time.group(2))))
        .filter(time -> !time.isZero())
        .toArray(Duration[]::new);
  }

  private static boolean matches(String name, String timer) {
    return name.endsWith("*")
        ? timer.startsWith(name.substring(0, name.length() - 1))
        : timer.equals(name);
  }
}
