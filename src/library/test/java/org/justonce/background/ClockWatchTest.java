package org.justonce.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import jakarta.persistence.PersistenceException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;

/** A node whose clock is behind, before it serves. */
@Tag("landing")
class ClockWatchTest {

  private static final Duration BEHIND = Duration.ofMinutes(40);

  private final PeriodicWork work = new PeriodicWork(Thread::new);
  private final AtomicInteger looks = new AtomicInteger();

  @AfterEach
  void end() {
    work.stop();
    Instant now = Instant.now();
    StoredInstant.correct(now, now, now);
  }

  private void begin(Runnable beforeTheAnswer) {
    Database database =
        new Database() {
          @Override
          public Instant time() {
            looks.incrementAndGet();
            beforeTheAnswer.run();
            return Instant.now().plus(BEHIND);
          }
        };
    new ClockWatch(work, database).begin();
  }

  private static void assertCorrected() {
    assertThat(StoredInstant.now())
        .isCloseTo(Instant.now().plus(BEHIND), within(10, ChronoUnit.SECONDS));
  }

  @Test
  void itsTimesAreRight() {
    begin(() -> {});
    assertCorrected();
  }

  @Test
  void aLookThatFailsIsFollowedByAnother() {
    begin(
        () -> {
          if (looks.get() == 1) {
            throw new PersistenceException("the connection was cut");
          }
        });
    assertCorrected();
  }

  @Test
  void aDatabaseThatIsSlowTellsEnough() {
    begin(() -> LockSupport.parkNanos(Duration.ofMillis(600).toNanos()));
    assertCorrected();
  }

  @Test
  void aDatabaseThatIsVerySlowIsNotAskedOften() {
    begin(() -> LockSupport.parkNanos(Duration.ofSeconds(6).toNanos()));
    assertThat(looks).hasValue(1);
    assertCorrected();
  }
}
