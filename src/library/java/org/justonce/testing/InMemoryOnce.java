package org.justonce.testing;

import jakarta.enterprise.inject.Vetoed;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.justonce.idempotency.Once;
import org.justonce.idempotency.Once.KeyInUseException;

/** A {@link Once} that keeps its results in memory. */
@Vetoed
final class InMemoryOnce extends Once {

  private final InstantSource clock;
  private final Map<List<String>, byte[]> resultsByKey = new HashMap<>();
  private final Map<List<String>, Instant> expiriesByKey = new HashMap<>();
  private final Set<List<String>> running = new HashSet<>();

  InMemoryOnce(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  protected synchronized byte[] resultOf(
      String scope, String key, Duration retention, Supplier<byte[]> effect) {
    List<String> id = List.of(scope, key);
    Instant now = clock.instant();
    if (expiriesByKey.getOrDefault(id, now).isAfter(now)) {
      return resultsByKey.get(id);
    }
    if (!running.add(id)) {
      throw new KeyInUseException(scope);
    }
    try {
      byte[] result = effect.get();
      resultsByKey.put(id, result);
      expiriesByKey.put(id, now.plus(retention));
      return result;
    } finally {
      running.remove(id);
    }
  }
}
