package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.justonce.admin.KeyRejectionStore.RejectionCount;
import org.justonce.idempotency.admission.KeyRefused;
import org.justonce.sql.StoredInstant;

/**
 * Counts rejections of idempotency keys in memory, so that a rejected request runs no extra SQL.
 * When the buffer is full, new keys are not counted until the next flush.
 */
@ApplicationScoped
class KeyRejectionBuffer {

  private static final int MAX_ENTRIES = 1000;

  private final Map<List<Object>, RejectionCount> counts = new HashMap<>();

  void onRejection(@Observes KeyRefused rejection) {
    Instant now = StoredInstant.now();
    count(new RejectionCount(rejection.id(), rejection.code(), 1, rejection.request(), now, now));
  }

  private synchronized void count(RejectionCount increment) {
    List<Object> keyAndCode = List.of(increment.id(), increment.code());
    if (counts.size() < MAX_ENTRIES || counts.containsKey(keyAndCode)) {
      counts.merge(keyAndCode, increment, RejectionCount::plus);
    }
  }

  /** Passes any buffered counts to the store. If the store throws, they stay in the buffer. */
  void flushTo(Consumer<List<RejectionCount>> store) {
    List<RejectionCount> batch = drain();
    try {
      if (!batch.isEmpty()) {
        store.accept(batch);
      }
    } catch (RuntimeException e) {
      batch.forEach(this::count);
      throw e;
    }
  }

  private synchronized List<RejectionCount> drain() {
    List<RejectionCount> batch = List.copyOf(counts.values());
    counts.clear();
    return batch;
  }
}
