package org.justonce.console.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rivals;

class FormDeedsTest {

  private final FormDeeds deeds = new FormDeeds();
  private final AtomicInteger done = new AtomicInteger();

  private Optional<FormDeeds.Done> send(String form) {
    return deeds.once(form, () -> "deed " + done.incrementAndGet());
  }

  @Test
  void aFormDoesItsDeedOnceAndTellsItsResultEachTime() {
    String form = deeds.open();
    assertThat(send(form)).contains(new FormDeeds.Done("deed 1", false));
    assertThat(send(form)).contains(new FormDeeds.Done("deed 1", true));
    assertThat(send(deeds.open())).contains(new FormDeeds.Done("deed 2", false));
  }

  @Test
  void aFormThatIsSentManyTimesAtOnceDoesItsDeedOnce() {
    String form = deeds.open();
    try (Rivals rivals = new Rivals()) {
      List<Optional<FormDeeds.Done>> ends = rivals.race(8, () -> send(form));
      assertThat(ends)
          .allSatisfy(end -> assertThat(end.orElseThrow().result()).isEqualTo("deed 1"));
      assertThat(ends).filteredOn(end -> !end.orElseThrow().before()).hasSize(1);
    }
    assertThat(done).hasValue(1);
  }

  @Test
  void aRefusedOrFailedDeedMayBeTriedAgain() {
    String form = deeds.open();
    assertThat(deeds.once(form, () -> null)).isEmpty();
    assertThatThrownBy(
            () ->
                deeds.once(
                    form,
                    () -> {
                      throw new IllegalStateException("rolled back");
                    }))
        .hasMessage("rolled back");
    assertThat(send(form)).contains(new FormDeeds.Done("deed 1", false));
  }

  @Test
  void whatIsNoFormOfTheSessionDoesNothing() {
    String oldest = deeds.open();
    IntStream.range(0, 64).forEach(i -> deeds.open());
    for (String form : Stream.of("", "made-up", oldest).toList()) {
      assertThat(deeds.isKnown(form)).isFalse();
      assertThat(send(form)).isEmpty();
    }
    assertThat(send(null)).isEmpty();
    assertThat(done).hasValue(0);
  }
}
