package org.justonce.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SparingLookTest {

  private final AtomicLong clock = new AtomicLong(-7);
  private final SparingLook sparing = new SparingLook(clock::get);

  @Test
  void afterALookThatTookLongTheNextAreLeftOutForNineteenTimesAsLong() {
    assertThat(sparing.look(() -> clock.addAndGet(10))).contains(3L);
    clock.addAndGet(189);
    assertThat(sparing.look(() -> "too soon")).isEmpty();
    clock.addAndGet(1);
    assertThat(sparing.look(() -> "a look")).contains("a look");
    assertThat(sparing.look(() -> "took no time before")).isPresent();
  }

  @Test
  void oneSlowLookAfterAQuickOneBringsNoLongRestButTwoDo() {
    sparing.look(() -> clock.addAndGet(1));
    clock.addAndGet(19);
    assertThat(sparing.look(() -> clock.addAndGet(1000))).isPresent();
    clock.addAndGet(19);
    assertThat(sparing.look(() -> clock.addAndGet(1000))).isPresent();
    clock.addAndGet(18_999);
    assertThat(sparing.look(() -> "too soon")).isEmpty();
  }

  @Test
  void afterALookThatFailedTheNextIsMade() {
    assertThatThrownBy(
            () ->
                sparing.look(
                    () -> {
                      clock.addAndGet(10);
                      throw new IllegalStateException();
                    }))
        .isInstanceOf(IllegalStateException.class);
    assertThat(sparing.look(() -> "a look")).isPresent();
  }
}
