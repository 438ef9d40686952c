package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.justonce.idempotency.KeyRefused;
import org.justonce.platform.StoredInstant;

/**
 * Counts the refusals of keys in memory until they are stored, so that a refusal costs its request
 * no statement. Beyond a thousand keys at once, further keys are not counted.
 */
@ApplicationScoped
class FreshRefusals {

  private static final int MOST = 1000;

  private final Map<List<Object>, KeyRefusals.Refusals> counted = new HashMap<>();

  void refused(@Observes KeyRefused refusal) {
    Instant now = StoredInstant.now();
    count(new KeyRefusals.Refusals(refusal.id(), refusal.code(), 1, refusal.request(), now, now));
  }

  private synchronized void count(KeyRefusals.Refusals more) {
    List<Object> name = List.of(more.id(), more.code());
    if (counted.size() < MOST || counted.containsKey(name)) {
      counted.merge(name, more, KeyRefusals.Refusals::plus);
    }
  }

  /** Hands over what was counted, if anything. When the store throws, it stays counted. */
  void handTo(Consumer<List<KeyRefusals.Refusals>> store) {
    List<KeyRefusals.Refusals> taken = take();
    try {
      if (!taken.isEmpty()) {
        store.accept(taken);
      }
    } catch (RuntimeException e) {
      taken.forEach(this::count);
      throw e;
    }
  }

  private synchronized List<KeyRefusals.Refusals> take() {
    List<KeyRefusals.Refusals> taken = List.copyOf(counted.values());
    counted.clear();
    return taken;
  }
}
