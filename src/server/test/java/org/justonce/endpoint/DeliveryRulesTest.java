package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the backoff of outbound webhooks. */
class DeliveryRulesTest {

  static final DeliveryRules DEFAULT_RULES =
      new DeliveryRules(Duration.ofSeconds(10), Duration.ofMinutes(30), Duration.ofDays(3), 16);

  @ParameterizedTest
  @CsvSource({"1, 2", "2, 4", "10, 1024", "11, 1800", "64, 1800", "100000, 1800"})
  void anEventsBackoffDoublesUpToTheMaximum(int attempts, long seconds) {
    assertThat(DEFAULT_RULES.eventBackoff(attempts).toMillis())
        .isBetween(seconds * 800, seconds * 1000);
  }

  @ParameterizedTest
  @CsvSource({
    "7, , 0",
    "8, , 1",
    "8, 429, 1",
    "10, 502, 2",
    "16, 504, 16",
    "100000, , 30",
    "999, 500, 0",
    "999, 404, 0",
    "1000, 500, 30"
  })
  void anEndpointBacksOffUpTo30SecondsWhenDownOrAfter1000Failures(
      int failures, Integer status, long seconds) {
    assertThat(DEFAULT_RULES.endpointBackoff(failures, new Attempt("a", "e", null, 0, status, "")))
        .hasSeconds(seconds);
  }
}
