package org.justonce.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.justonce.idempotency.KeyRefused;
import org.justonce.idempotency.RecordId;

class FreshRefusalsTest {

  private final FreshRefusals fresh = new FreshRefusals();
  private final List<KeyRefusals.Refusals> stored = new ArrayList<>();

  private void refuse(String key) {
    fresh.refused(new KeyRefused(new RecordId("acme", key), "idempotency-key-reused", "POST /"));
  }

  @Test
  void whatTheStoreHasNotTakenIsHandedOverOnceLater() {
    refuse("a");
    refuse("a");
    assertThatThrownBy(
            () ->
                fresh.handTo(
                    all -> {
                      throw new IllegalStateException("down");
                    }))
        .hasMessage("down");
    refuse("a");

    fresh.handTo(stored::addAll);
    fresh.handTo(stored::addAll);

    assertThat(stored)
        .extracting(one -> one.id().key(), KeyRefusals.Refusals::times)
        .containsExactly(tuple("a", 3L));
  }

  @Test
  void aFloodOfKeysTakesBoundedMemory() {
    IntStream.range(0, 1500).forEach(i -> refuse("k" + i));
    refuse("k0");

    fresh.handTo(stored::addAll);

    assertThat(stored).hasSize(1000).filteredOn(one -> one.times() == 2).hasSize(1);
  }
}
