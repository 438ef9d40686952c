package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryAfterTest {
  @ParameterizedTest
  @CsvSource({
    "60, 60",
    "'Thu, 01 Jan 2026 00:02:00 GMT', 120",
    "'Wed, 31 Dec 2025 00:00:00 GMT', 0",
    "99999999999999999999999, 21600",
    "-1, 0",
    "soon, 0"
  })
  void secondsAndDatesAreReadUpToSixHours(String header, long seconds) {
    assertThat(RetryAfter.of(header, Instant.parse("2026-01-01T00:00:00Z"))).hasSeconds(seconds);
  }
}
