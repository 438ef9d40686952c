package org.justonce.idempotency;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.ProblemException;

/**
 * The optional limit of protected operations a second, for each tenant on this node. A second's
 * worth may come at once.
 */
@NodeSingleton
class RateLimits {

  private static final String ONE = " *([^,]+=)?[1-9][0-9]{0,5} *";
  static final Pattern FORM = Pattern.compile(ONE + "(," + ONE + ")*");
  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final String OTHERS = "";

  private final Map<String, Integer> limits = new HashMap<>();

  /** When each tenant's bucket is full again. */
  private final Cache<String, Long> fullAt =
      Caffeine.newBuilder().expireAfterWrite(Duration.ofMinutes(1)).executor(Runnable::run).build();

  @Inject
  RateLimits(@ConfigProperty(name = "justonce.idempotency.rate-limit") Optional<String> setting) {
    setting.stream()
        .flatMap(list -> Stream.of(list.split(",", -1)))
        .map(String::strip)
        .forEach(
            limit -> {
              int sign = limit.lastIndexOf('=');
              limits.put(
                  sign < 0 ? OTHERS : limit.substring(0, sign).strip(),
                  Integer.valueOf(limit.substring(sign + 1)));
            });
  }

  boolean isOn() {
    return !limits.isEmpty();
  }

  /**
   * Counts a request at this {@link System#nanoTime}.
   *
   * @throws ProblemException 429 {@code rate-limited}; the request does not count then
   */
  void require(String tenant, long now) {
    Integer limit = limits.getOrDefault(tenant, limits.get(OTHERS));
    if (limit != null) {
      fullAt
          .asMap()
          .compute(
              tenant,
              (same, full) -> {
                long debt = (full == null ? 0 : Math.max(0, full - now)) + SECOND / limit;
                if (debt > SECOND) {
                  throw new ProblemException(
                      IdempotencyProblem.RATE_LIMITED, "The limit is " + limit + " a second.");
                }
                return now + debt;
              });
    }
  }
}
