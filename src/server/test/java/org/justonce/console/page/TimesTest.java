package org.justonce.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimesTest {

  private static final Instant NOW = Instant.parse("2030-12-20T23:51:49.503930Z");

  @ParameterizedTest
  @CsvSource({
    "-PT59S, just now",
    "PT0.5S, just now",
    "-PT3M, 3 min ago",
    "-PT23H59M, 23 h ago",
    "-P1D, '19 Dec 2030, 23:51'",
    "PT30S, within a minute",
    "PT29M, in 29 min",
    "P12D, '1 Jan 2031, 23:51'"
  })
  void onlyATimeWithinADayIsShownRelativeToNow(Duration fromNow, String words) {
    assertThat(Times.relative(NOW.plus(fromNow), NOW)).isEqualTo(words);
  }

  @Test
  void theExactTimeNamesItsZone() {
    assertThat(new Times().exact(NOW.toString())).isEqualTo("2030-12-20 23:51:49 UTC");
  }
}
