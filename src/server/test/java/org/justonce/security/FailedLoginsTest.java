package org.justonce.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.Lifetime;

class FailedLoginsTest {

  private static final String ADDRESS = "192.0.2.1";
  private static final int MOST = 3;

  private final FailedLogins logins = logins(MOST, Duration.ofMinutes(10));

  private static FailedLogins logins(int most, Duration window) {
    return new FailedLogins(most, window);
  }

  private void fail(String address, int times) {
    for (int i = 0; i < times; i++) {
      logins.failed(address, "bad-" + i);
    }
  }

  @Test
  void nobodyWaitsBeforeTheLastFailure() {
    fail(ADDRESS, MOST - 1);
    assertThat(logins.secondsToWait(ADDRESS, "any")).isEmpty();
  }

  @Test
  void afterItAnUnknownKeyFromThereWaitsForTheRestOfTheTime() {
    fail(ADDRESS, MOST);
    assertThat(logins.secondsToWait(ADDRESS, "any").orElseThrow()).isBetween(1, 600);
  }

  @Test
  void aKeyThatIsSentAgainAndAgainWaitsAlone() {
    for (int i = 0; i < MOST; i++) {
      assertThat(logins.secondsToWait(ADDRESS, "replaced")).isEmpty();
      logins.failed(ADDRESS, "replaced");
    }
    assertThat(logins.secondsToWait(ADDRESS, "replaced")).isPresent();
    assertThat(logins.secondsToWait(ADDRESS, "its successor")).isEmpty();
  }

  @Test
  void othersDoNot() {
    fail(ADDRESS, MOST);
    assertThat(logins.secondsToWait("192.0.2.2", "any")).isEmpty();
  }

  @Test
  void norDoesAKeyThatWasGoodUntilItFails() {
    logins.succeeded("good");
    fail(ADDRESS, MOST);
    assertThat(logins.secondsToWait(ADDRESS, "good")).isEmpty();
    logins.failed("192.0.2.2", "good");
    assertThat(logins.secondsToWait(ADDRESS, "good")).isPresent();
  }

  @Test
  void theTimeBeginsWithTheFirstFailureAndEnds() {
    logins.failed(ADDRESS, "first");
    FailedLogins brief = logins(1, Duration.ofSeconds(1));
    Lifetime lockout = Lifetime.startingNow(Duration.ofSeconds(1));
    brief.failed(ADDRESS, "bad");

    lockout.awaitEnd(
        () -> {
          boolean hasEnded = brief.secondsToWait(ADDRESS, "any").isEmpty();
          // If later failures prolonged the lockout, it would never end.
          brief.failed(ADDRESS, "bad");
          return hasEnded;
        });

    fail(ADDRESS, MOST - 1);
    assertThat(logins.secondsToWait(ADDRESS, "any").orElseThrow())
        .as("what is left of ten minutes, at least a second after the first failure")
        .isBetween(1, 599);
  }

  @ParameterizedTest
  @CsvSource({
    "2001:db8:1:2:3:4:5:6, 2001:db8:1:2::9, true",
    "2001:db8:1:2:3:4:5:6, 2001:DB8:1:2::, true",
    "2001:db8:1:2:3:4:5:6, 2001:db8:1:3:3:4:5:6, false",
    "::ffff:192.0.2.1, ::ffff:192.0.2.2, false",
    "_hidden, _hidden, true",
    "_hidden, unknown, false",
    ":::::, :::::, true"
  })
  void anAddressOfIpv6StandsForItsNetwork(String one, String other, boolean same) {
    fail(one, MOST);
    assertThat(logins.secondsToWait(other, "any").isPresent()).isEqualTo(same);
  }
}
