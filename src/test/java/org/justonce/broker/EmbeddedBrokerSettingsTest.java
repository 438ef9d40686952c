package org.justonce.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.messaging.Destinations;

class EmbeddedBrokerSettingsTest {

  private static EmbeddedBroker.Settings settings(
      int idCacheSize, int attempts, String delay, double multiplier, String longest) {
    return new EmbeddedBroker.Settings(
        "data",
        "user",
        "password",
        null,
        idCacheSize,
        attempts,
        Duration.parse(delay),
        multiplier,
        Duration.parse(longest),
        new Destinations(name -> Optional.empty()));
  }

  @Test
  void theLeastValuesAreHonoured() {
    assertThat(settings(1, 1, "PT0S", 1.0, "PT0S").maxDeliveryAttempts()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 10, PT1S, 2.0, PT30S, id-cache-size",
    "20000, 0, PT1S, 2.0, PT30S, max-delivery-attempts",
    "20000, -1, PT1S, 2.0, PT30S, max-delivery-attempts",
    "20000, 10, PT-1S, 2.0, PT30S, redelivery-delay",
    "20000, 10, PT1S, 0.9, PT30S, redelivery-multiplier",
    "20000, 10, PT1S, NaN, PT30S, redelivery-multiplier",
    "20000, 10, PT1S, 2.0, PT0.5S, max-redelivery-delay"
  })
  void whatCannotBeHonouredIsNamed(
      int idCacheSize, int attempts, String delay, double multiplier, String longest, String name) {
    assertThatThrownBy(() -> settings(idCacheSize, attempts, delay, multiplier, longest))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("justonce.broker." + name + " ");
  }
}
