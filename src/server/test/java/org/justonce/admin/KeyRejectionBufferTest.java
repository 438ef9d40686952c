package org.justonce.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.admission.KeyRefused;

/** Tests the in-memory counts of requests that were rejected because of their idempotency key. */
class KeyRejectionBufferTest {

  private final KeyRejectionBuffer buffer = new KeyRejectionBuffer();
  private final List<KeyRejectionStore.RejectionCount> stored = new ArrayList<>();

  private void reject(String key) {
    buffer.onRejection(
        new KeyRefused(new RecordId("acme", key), "idempotency-key-reused", "POST /"));
  }

  @Test
  void countsSurviveAFailedFlushAndAreStoredOnce() {
    reject("a");
    reject("a");
    assertThatThrownBy(
            () ->
                buffer.flushTo(
                    all -> {
                      throw new IllegalStateException("down");
                    }))
        .hasMessage("down");
    reject("a");

    buffer.flushTo(stored::addAll);
    buffer.flushTo(stored::addAll);

    assertThat(stored)
        .extracting(count -> count.id().key(), KeyRejectionStore.RejectionCount::times)
        .containsExactly(tuple("a", 3L));
  }

  @Test
  void aFloodOfKeysTakesBoundedMemory() {
    IntStream.range(0, 1500).forEach(i -> reject("k" + i));
    reject("k0");

    buffer.flushTo(stored::addAll);

    assertThat(stored).hasSize(1000).filteredOn(count -> count.times() == 2).hasSize(1);
  }
}
