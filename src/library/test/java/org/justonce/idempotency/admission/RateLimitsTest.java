package org.justonce.idempotency.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.justonce.platform.ProblemException;

class RateLimitsTest {

  private static int countAdmitted(RateLimits limits, String tenant, long atMillis) {
    int admitted = 0;
    for (int i = 0; i < 100; i++) {
      try {
        limits.acquire(tenant, Duration.ofMillis(atMillis).toNanos());
        admitted++;
      } catch (ProblemException e) {
        assertThat(e.problem().status()).isEqualTo(429);
      }
    }
    return admitted;
  }

  @Test
  void eachTenantHasItsOwnRefillingBucketAndRejectionsDoNotCount() {
    RateLimits limits = new RateLimits(Optional.of("10, acme=3"));

    assertThat(LongStream.of(0, 500, 9000).mapToInt(at -> countAdmitted(limits, "globex", at)))
        .containsExactly(10, 5, 10);
    assertThat(countAdmitted(limits, "initech", 9000)).isEqualTo(10);
    assertThat(countAdmitted(limits, "acme", 9000)).isEqualTo(3);
  }

  @Test
  void unlistedTenantsHaveNoLimitWithoutADefault() {
    assertThat(countAdmitted(new RateLimits(Optional.of("acme=3")), "globex", 0)).isEqualTo(100);
  }
}
