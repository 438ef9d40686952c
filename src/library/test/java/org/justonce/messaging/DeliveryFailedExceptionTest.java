package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeliveryFailedExceptionTest {

  @Test
  void itIsOneLineWhateverASenderHasWritten() {
    var failed =
        new DeliveryFailedException(
            "queue", "id\n[forged]", 3, "SomeException", new IllegalStateException());
    assertThat(failed)
        .hasMessage("Delivery 3 of message id [forged] to queue failed: SomeException")
        .hasNoCause();
    assertThat(failed.getStackTrace()).isEmpty();
  }
}
