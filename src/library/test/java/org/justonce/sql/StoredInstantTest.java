package org.justonce.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredInstantTest {

  @AfterEach
  void correct() {
    correct(Duration.ZERO);
  }

  /** As from a database that answers at once. */
  private static Optional<Duration> correct(Duration databaseAhead) {
    Instant now = Instant.now();
    return StoredInstant.correct(now, now.plus(databaseAhead), now);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT40M", "PT-40M", "P365D"})
  void aWrongClockIsCorrectedUntilItIsRightAgain(Duration behind) {
    assertThat(correct(behind)).isPresent();
    assertThat(StoredInstant.now())
        .isCloseTo(Instant.now().plus(behind), within(10, ChronoUnit.SECONDS));
    assertThat(correct(Duration.ZERO)).contains(Duration.ZERO);
    assertThat(StoredInstant.now()).isCloseTo(Instant.now(), within(10, ChronoUnit.SECONDS));
  }

  /** Else two events in a row could change places. */
  @Test
  void whatClocksDifferByAnywayChangesNothing() {
    assertThat(correct(Duration.ofMillis(900))).isEmpty();
    correct(Duration.ofSeconds(100));
    assertThat(correct(Duration.ofMillis(100_400))).isEmpty();
  }

  @Test
  void aSlowAnswerSaysOnlyWhatItCanAndAQuickOneTheRest() {
    Instant begin = Instant.now();
    Instant end = begin.plusSeconds(10);
    assertThat(StoredInstant.correct(begin, begin.plusSeconds(4), end)).isEmpty();
    assertThat(StoredInstant.correct(begin, begin.minusMillis(900), end)).isEmpty();
    assertThat(StoredInstant.correct(begin, end.plusMillis(900), end)).isEmpty();
    assertThat(StoredInstant.correct(begin, end.plusSeconds(100), end))
        .contains(Duration.ofSeconds(105));
    assertThat(StoredInstant.correct(begin, begin.plusSeconds(102), begin))
        .contains(Duration.ofSeconds(102));
    assertThat(StoredInstant.correct(begin, begin.plusSeconds(4), end)).contains(Duration.ZERO);
  }
}
