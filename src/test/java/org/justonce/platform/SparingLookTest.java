package org.justonce.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the throttle that skips runs of a periodic query after slow runs. */
class SparingLookTest {

  private final AtomicLong clock = new AtomicLong(-7);
  private final SparingLook throttle = new SparingLook(clock::get);

  @Test
  void afterASlowQueryRunsAreSkippedForNineteenTimesItsDuration() {
    assertThat(throttle.look(() -> clock.addAndGet(10))).contains(3L);
    clock.addAndGet(189);
    assertThat(throttle.look(() -> "too soon")).isEmpty();
    clock.addAndGet(1);
    assertThat(throttle.look(() -> "a look")).contains("a look");
    assertThat(throttle.look(() -> "took no time before")).isPresent();
  }

  @Test
  void afterAFastQueryOnlyTwoSlowOnesCauseALongPause() {
    throttle.look(() -> clock.addAndGet(1));
    clock.addAndGet(19);
    assertThat(throttle.look(() -> clock.addAndGet(1000))).isPresent();
    clock.addAndGet(19);
    assertThat(throttle.look(() -> clock.addAndGet(1000))).isPresent();
    clock.addAndGet(18_999);
    assertThat(throttle.look(() -> "too soon")).isEmpty();
  }

  @Test
  void theRunAfterAFailedQueryIsNotSkipped() {
    assertThatThrownBy(
            () ->
                throttle.look(
                    () -> {
                      clock.addAndGet(10);
                      throw new IllegalStateException();
                    }))
        .isInstanceOf(IllegalStateException.class);
    assertThat(throttle.look(() -> "a look")).isPresent();
  }
}
