package org.justonce.simulation.money;

import java.util.List;
import java.util.stream.Collectors;
import org.justonce.simulation.money.Dimensions.Funds;

/**
 * One value of each of the {@link Dimensions}, in their sequence. It determines a whole history.
 */
record Scenario(List<Enum<?>> values) {
  static final Scenario PLAINEST =
      new Scenario(Dimensions.ALL.stream().<Enum<?>>map(dimension -> dimension.get(0)).toList());

  /** Reads names such as {@code SPLIT,DISPUTE_LOST}. Other dimensions get their plainest value. */
  static Scenario parse(String names) {
    Scenario scenario = PLAINEST;
    for (String name : names.split(",", -1)) {
      scenario =
          scenario.with(
              Dimensions.ALL.stream()
                  .flatMap(List::stream)
                  .filter(value -> value.name().equals(name))
                  .findFirst()
                  .orElseThrow(
                      () -> new IllegalArgumentException("No dimension has the value " + name)));
    }
    return scenario;
  }

  <T extends Enum<T>> T get(Class<T> dimension) {
    return values.stream()
        .filter(dimension::isInstance)
        .map(dimension::cast)
        .findFirst()
        .orElseThrow();
  }

  boolean has(Enum<?> value) {
    return values.contains(value);
  }

  Scenario with(Enum<?> value) {
    return new Scenario(
        values.stream()
            .<Enum<?>>map(old -> old.getDeclaringClass().isInstance(value) ? value : old)
            .toList());
  }

  boolean isPossible() {
    return values.stream().allMatch(value -> Exclusions.allow(value, values));
  }

  /** The form that {@link #parse} reads. */
  String names() {
    return values.stream()
        .filter(value -> value instanceof Funds || !PLAINEST.has(value))
        .map(Enum::name)
        .collect(Collectors.joining(","));
  }
}
