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
 * Counts rejections of idempotency keys in memory, so that a rejected request runs no extra SQL.
 * When the buffer is full, new keys are not counted until the next flush.
 */
@ApplicationScoped
class KeyRejectionBuffer {

  private static final int MAX_ENTRIES = 1000;

  private final Map<List<Object>, KeyRejectionStore.RejectionCount> counts = new HashMap<>();

  void onRejection(@Observes KeyRefused rejection) {
    Instant now = StoredInstant.now();
    count(
        new KeyRejectionStore.RejectionCount(
            rejection.id(), rejection.code(), 1, rejection.request(), now, now));
  }

  private synchronized void count(KeyRejectionStore.RejectionCount increment) {
    List<Object> keyAndCode = List.of(increment.id(), increment.code());
    if (counts.size() < MAX_ENTRIES || counts.containsKey(keyAndCode)) {
      counts.merge(keyAndCode, increment, KeyRejectionStore.RejectionCount::plus);
    }
  }

  /** Passes any buffered counts to the store. If the store throws, they stay in the buffer. */
  void flushTo(Consumer<List<KeyRejectionStore.RejectionCount>> store) {
    List<KeyRejectionStore.RejectionCount> batch = drain();
    try {
      if (!batch.isEmpty()) {
        store.accept(batch);
      }
    } catch (RuntimeException e) {
      batch.forEach(this::count);
      throw e;
    }
  }

  private synchronized List<KeyRejectionStore.RejectionCount> drain() {
    List<KeyRejectionStore.RejectionCount> batch = List.copyOf(counts.values());
    counts.clear();
    return batch;
  }
}
