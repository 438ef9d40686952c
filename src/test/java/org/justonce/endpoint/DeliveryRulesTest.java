package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryRulesTest {

  static final DeliveryRules USUAL =
      new DeliveryRules(Duration.ofSeconds(10), Duration.ofMinutes(30), Duration.ofDays(3), 16);

  @ParameterizedTest
  @CsvSource({"1, 2", "2, 4", "10, 1024", "11, 1800", "64, 1800", "100000, 1800"})
  void thePauseOfAnEventGrowsUpToTheLongest(int tries, long seconds) {
    assertThat(USUAL.pauseOfEvent(tries).toMillis()).isBetween(seconds * 800, seconds * 1000);
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "7, 0", "8, 1", "10, 2", "16, 16", "18, 30", "100000, 30"})
  void anEndpointPausesOnlyAfterManyFailuresAndNeverForLong(int failures, long seconds) {
    assertThat(USUAL.pauseOfEndpoint(failures)).hasSeconds(seconds);
  }
}
