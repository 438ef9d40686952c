package org.justonce.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the throttle of a periodic query: {@code look} runs it, or skips it and returns empty. */
class SparingLookTest {

  private final AtomicLong clockNanos = new AtomicLong(-7);
  private final SparingLook throttle = new SparingLook(clockNanos::get);

  @Test
  void afterASlowQueryRunsAreSkippedForNineteenTimesItsDuration() {
    assertThat(throttle.look(() -> clockNanos.addAndGet(10))).contains(3L);
    clockNanos.addAndGet(189);
    assertThat(throttle.look(() -> "too soon")).isEmpty();
    clockNanos.addAndGet(1);
    assertThat(throttle.look(() -> "a look")).contains("a look");
    assertThat(throttle.look(() -> "took no time before")).isPresent();
  }

  @Test
  void afterAFastQueryOnlyTwoSlowOnesCauseALongPause() {
    throttle.look(() -> clockNanos.addAndGet(1));
    clockNanos.addAndGet(19);
    assertThat(throttle.look(() -> clockNanos.addAndGet(1000))).isPresent();
    clockNanos.addAndGet(19);
    assertThat(throttle.look(() -> clockNanos.addAndGet(1000))).isPresent();
    clockNanos.addAndGet(18_999);
    assertThat(throttle.look(() -> "too soon")).isEmpty();
  }

  @Test
  void theRunAfterAFailedQueryIsNotSkipped() {
    assertThatThrownBy(
            () ->
                throttle.look(
                    () -> {
                      clockNanos.addAndGet(10);
                      throw new IllegalStateException();
                    }))
        .isInstanceOf(IllegalStateException.class);
    assertThat(throttle.look(() -> "a look")).isPresent();
  }
}
