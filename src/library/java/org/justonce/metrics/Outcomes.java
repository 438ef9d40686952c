package org.justonce.metrics;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongConsumer;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.Tag;

/**
 * Counts outcomes on this node since its start: {@code justonce_outcomes_total}, by layer and
 * outcome. An {@link Outcome} that is fired as an event counts when its transaction has committed,
 * and not at all when it rolls back.
 */
@ApplicationScoped
public class Outcomes {

  private static final Metadata OUTCOMES =
      Metadata.builder()
          .withName("justonce_outcomes")
          .withDescription("Requests, payments and messages by layer and outcome.")
          .build();

  @Inject private Meters metrics;

  @Inject @Any private Instance<OutcomeCatalog> catalogs;

  private final ConcurrentMap<Outcome, LongConsumer> counters = new ConcurrentHashMap<>();

  void begin(@Observes @Initialized(ApplicationScoped.class) Object application) {
    catalogs.forEach(catalog -> catalog.outcomes().forEach(this::counter));
  }

  void committed(@Observes(during = TransactionPhase.AFTER_SUCCESS) Outcome outcome) {
    count(outcome);
  }

  /** Counts at once. */
  public void count(Outcome outcome) {
    counter(outcome).accept(1);
  }

  /**
   * How often one outcome has come about on this node since its start.
   *
   * @param name as it is counted: lower case, words joined by {@code _}
   * @param repeat whether it is one of a repeat, which took no second effect
   */
  public record Count(String layer, String name, boolean repeat, long count) {}

  /** All counts, by layer, in the order in which each layer lists its outcomes. */
  public List<Count> counts() {
    return catalogs.stream()
        .flatMap(catalog -> catalog.outcomes().stream())
        .map(
            outcome ->
                new Count(
                    outcome.layer(),
                    nameOf(outcome),
                    outcome.isRepeat(),
                    metrics.count(OUTCOMES, tags(outcome))))
        .sorted(Comparator.comparing(Count::layer))
        .toList();
  }

  private static String nameOf(Outcome outcome) {
    return outcome.name().toLowerCase(Locale.ROOT);
  }

  private LongConsumer counter(Outcome outcome) {
    return counters.computeIfAbsent(outcome, one -> metrics.counter(OUTCOMES, tags(one)));
  }

  private static Tag[] tags(Outcome outcome) {
    return new Tag[] {new Tag("layer", outcome.layer()), new Tag("outcome", nameOf(outcome))};
  }
}
