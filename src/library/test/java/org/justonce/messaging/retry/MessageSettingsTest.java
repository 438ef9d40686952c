package org.justonce.messaging.retry;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MessageSettingsTest {

  @Test
  void aWaitMayBeUnlimitedOrNoneButNotNegative() {
    assertThatCode(() -> new MessageSettings(Optional.empty()).check()).doesNotThrowAnyException();
    assertThatCode(() -> new MessageSettings(Optional.of(Duration.ZERO)).check())
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> new MessageSettings(Optional.of(Duration.ofSeconds(-1))).check())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("justonce.messages.store-wait ");
  }
}
