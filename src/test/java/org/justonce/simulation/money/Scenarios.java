package org.justonce.simulation.money;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Draws scenarios at random, and prefers the pairs of values that have not occurred yet. */
final class Scenarios {
  /** Enough scenarios for every possible pair of values. */
  static final int DEFAULT_COUNT = 260;

  private final Set<Set<Enum<?>>> missingPairs = possiblePairs();
  private final Random random;

  private Scenarios(long seed) {
    random = new Random(seed);
  }

  static List<Scenario> generate(long seed, int count) {
    return Stream.generate(new Scenarios(seed)::next).limit(count).toList();
  }

  /** The pairs of values of two dimensions that {@link Exclusions} allows. */
  static Set<Set<Enum<?>>> possiblePairs() {
    return pairsOf(Dimensions.ALL.stream().flatMap(List::stream).toList());
  }

  private static Set<Set<Enum<?>>> pairsOf(List<Enum<?>> values) {
    Set<Set<Enum<?>>> pairs = new LinkedHashSet<>();
    for (Enum<?> first : values) {
      for (Enum<?> second : values) {
        if (!first.getDeclaringClass().isInstance(second)
            && Exclusions.allow(first, List.of(second))) {
          pairs.add(Set.of(first, second));
        }
      }
    }
    return pairs;
  }

  private Scenario next() {
    List<Enum<?>> start =
        missingPairs.isEmpty()
            ? List.of()
            : List.copyOf(List.copyOf(missingPairs).get(random.nextInt(missingPairs.size())));
    for (int attempt = 0; attempt < 1000; attempt++) {
      List<Enum<?>> values = complete(start);
      if (values.size() == Dimensions.ALL.size()) {
        missingPairs.removeAll(pairsOf(values));
        Scenario scenario = Scenario.PLAINEST;
        for (Enum<?> value : values) {
          scenario = scenario.with(value);
        }
        return scenario;
      }
    }
    throw new IllegalStateException("No exclusion names " + start + ", but no scenario has both");
  }

  /** Adds a value of each other dimension, unless the earlier choices exclude all of its values. */
  private List<Enum<?>> complete(List<Enum<?>> start) {
    List<Enum<?>> chosen = new ArrayList<>(start);
    for (List<Enum<?>> dimension :
        missingPairs.isEmpty() ? Dimensions.ALL : shuffled(Dimensions.ALL)) {
      if (Collections.disjoint(dimension, chosen)) {
        candidates(dimension).stream()
            .filter(value -> Exclusions.allow(value, chosen))
            .max(Comparator.comparingLong(value -> newPairCount(value, chosen)))
            .ifPresent(chosen::add);
      }
    }
    return chosen;
  }

  /**
   * Favours the plainest value, because the strictest checks need histories in which nobody errs.
   */
  private List<Enum<?>> candidates(List<Enum<?>> dimension) {
    List<Enum<?>> candidates = shuffled(dimension);
    if (random.nextInt(5) == 0) {
      candidates.add(0, dimension.get(0));
    }
    return candidates;
  }

  private long newPairCount(Enum<?> value, List<Enum<?>> chosen) {
    return chosen.stream()
        .filter(other -> missingPairs.contains(Set.<Enum<?>>of(value, other)))
        .count();
  }

  private <T> List<T> shuffled(List<T> items) {
    List<T> copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy;
  }
}
