package org.justonce.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.justonce.messaging.jms.Destinations;

class EmbeddedBrokerSettingsTest {

  private static EmbeddedBroker.Settings settings(String delay, String longest) {
    return new EmbeddedBroker.Settings(
        "data",
        "user",
        "password",
        null,
        1,
        1,
        Duration.parse(delay),
        1.0,
        Duration.parse(longest),
        new Destinations(name -> Optional.empty()));
  }

  @Test
  void theLongestBackoffIsNotBelowTheFirst() {
    assertThat(settings("PT1S", "PT1S").maxRedeliveryDelay()).hasSeconds(1);
    assertThatThrownBy(() -> settings("PT1S", "PT0.5S"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("justonce.broker.max-redelivery-delay ");
  }
}
