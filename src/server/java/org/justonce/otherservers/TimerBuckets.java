package org.justonce.otherservers;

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
  private static final Pattern DURATION = Pattern.compile("\\s*([0-9]{1,9})(ms|s|m|h|)\\s*");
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

  Duration[] boundsFor(String timerName) {
    String bounds = "";
    for (String entry : setting.split(";", -1)) {
      String[] nameAndBounds = entry.split("=", 2);
      if (nameAndBounds.length == 2 && matches(nameAndBounds[0].strip(), timerName)) {
        bounds = nameAndBounds[1];
      }
    }
    return Stream.of(bounds.split(","))
        .map(DURATION::matcher)
        .filter(Matcher::matches)
        .map(time -> Duration.of(Long.parseLong(time.group(1)), UNITS.get(time.group(2))))
        .filter(time -> !time.isZero())
        .toArray(Duration[]::new);
  }

  private static boolean matches(String name, String timerName) {
    return name.endsWith("*")
        ? timerName.startsWith(name.substring(0, name.length() - 1))
        : timerName.equals(name);
  }
}
