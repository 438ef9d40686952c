package org.justonce.idempotency.admission;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.platform.ProblemException;

/**
 * Optionally limits each tenant's idempotent requests per second on this node. It is a token bucket
 * with a burst of one second's requests. The setting "10, acme=3" allows acme 3 and others 10.
 */
@NodeSingleton
public class RateLimits {

  private static final String ENTRY_REGEX = " *([^,]+=)?[1-9][0-9]{0,5} *";
  public static final Pattern SETTING_FORMAT =
      Pattern.compile(ENTRY_REGEX + "(," + ENTRY_REGEX + ")*");
  private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();
  private static final String DEFAULT_TENANT = "";

  private final Map<String, Integer> limitsByTenant = new HashMap<>();

  /** The {@link System#nanoTime} at which each tenant's bucket is full again. */
  private final Cache<String, Long> fullAtNanosByTenant =
      Caffeine.newBuilder().expireAfterWrite(Duration.ofMinutes(1)).executor(Runnable::run).build();

  @Inject
  RateLimits(@ConfigProperty(name = "justonce.idempotency.rate-limit") Optional<String> setting) {
    for (String entry : setting.map(list -> List.of(list.split(",", -1))).orElse(List.of())) {
      String limit = entry.strip();
      int separator = limit.lastIndexOf('=');
      String tenant = separator < 0 ? DEFAULT_TENANT : limit.substring(0, separator).strip();
      limitsByTenant.put(tenant, Integer.valueOf(limit.substring(separator + 1)));
    }
  }

  public boolean isEnabled() {
    return !limitsByTenant.isEmpty();
  }

  /**
   * Counts a request at this {@link System#nanoTime}.
   *
   * @throws ProblemException 429 {@code rate-limited}; the request does not count then
   */
  void acquire(String tenant, long nowNanos) {
    Integer limit = limitsByTenant.getOrDefault(tenant, limitsByTenant.get(DEFAULT_TENANT));
    if (limit != null) {
      fullAtNanosByTenant
          .asMap()
          .compute(
              tenant,
              (key, fullAtNanos) -> {
                long refillNanos =
                    (fullAtNanos == null ? 0 : Math.max(0, fullAtNanos - nowNanos))
                        + SECOND_NANOS / limit;
                if (refillNanos > SECOND_NANOS) {
                  throw new ProblemException(
                      IdempotencyProblem.RATE_LIMITED, "The limit is " + limit + " a second.");
                }
                return nowNanos + refillNanos;
              });
    }
  }
}
