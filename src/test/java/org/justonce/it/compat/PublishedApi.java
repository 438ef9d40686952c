package org.justonce.it.compat;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The guarantees of an OpenAPI document, in a form that can be checked for backward compatibility.
 * A later document must accept the same requests and return at least the same response fields.
 *
 * <p>For errors, the problem codes, their statuses and the problem fields are guaranteed, but not
 * which operation returns them.
 *
 * @param guarantees the guarantees by location, such as {@code POST /api/v1/orders request
 *     application/json lines[].sku}
 */
record PublishedApi(Map<String, Guarantee> guarantees) {

  static final String RESPONSE_MARKER = " answer:";
  static final String PROBLEM_PREFIX = "problem";

  private static final String SEPARATOR = ": ";
  private static final String REQUIRED = "required";
  private static final String VALUE_PREFIX = " =";

  /**
   * The guarantee for one element of the API, such as a parameter or a field.
   *
   * @param required whether a request must have the element, or a response always has it
   * @param types the types in the notation of {@link JsonShape}; empty if the element has no value
   * @param values the values that a request may use; empty if they are not restricted
   */
  record Guarantee(boolean required, Set<String> types, Set<String> values) {

    private static Guarantee parse(String description) {
      List<String> parts = Arrays.asList(description.split(VALUE_PREFIX));
      Set<String> types = new TreeSet<>(Arrays.asList(parts.get(0).split(" ")));
      types.remove("");
      boolean required = types.remove(REQUIRED);
      return new Guarantee(required, types, new TreeSet<>(parts.subList(1, parts.size())));
    }

    private String describe() {
      String words =
          Stream.concat(required ? Stream.of(REQUIRED) : Stream.empty(), types.stream())
              .collect(Collectors.joining(" "));
      return words + values.stream().map(VALUE_PREFIX::concat).collect(Collectors.joining());
    }
  }

  static PublishedApi fromOpenApi(JsonObject document) {
    return new PublishedApi(new OpenApiReader(document).read());
  }

  /** Parses the format of {@link #lines}. */
  static PublishedApi parse(List<String> lines) {
    Map<String, Guarantee> guarantees = new TreeMap<>();
    for (String line : lines) {
      String[] parts = line.split(SEPARATOR, 2);
      guarantees.put(parts[0], Guarantee.parse(parts.length == 1 ? "" : parts[1]));
    }
    return new PublishedApi(guarantees);
  }

  /** Returns one line for each guarantee, sorted by location. */
  List<String> lines() {
    return guarantees.entrySet().stream()
        .map(
            entry -> {
              String description = entry.getValue().describe();
              return entry.getKey() + (description.isEmpty() ? "" : SEPARATOR + description);
            })
        .toList();
  }

  static boolean isResponse(String location) {
    return location.contains(RESPONSE_MARKER) || location.startsWith(PROBLEM_PREFIX);
  }

  /** Returns one description for each breaking change in the later API. */
  List<String> breakingChangesIn(PublishedApi later) {
    List<String> changes = new ArrayList<>();
    Set<String> removed = new TreeSet<>(guarantees.keySet());
    removed.removeAll(later.guarantees.keySet());
    removed.stream()
        .filter(location -> container(location, removed).isEmpty())
        .forEach(location -> changes.add(location + " is gone"));
    later.guarantees.forEach(
        (location, now) -> {
          Guarantee before = guarantees.get(location);
          if (before == null) {
            if (now.required && isInExistingRequestPart(location, later)) {
              changes.add(location + " is new and required");
            }
          } else if (isResponse(location)) {
            compareResponse(location, before, now, changes);
          } else {
            compareRequest(location, before, now, changes);
          }
        });
    return changes;
  }

  /** Returns whether the location is inside a part of a request that this API already has. */
  private boolean isInExistingRequestPart(String location, PublishedApi later) {
    return !isResponse(location)
        && container(location, later.guarantees.keySet())
            .filter(guarantees::containsKey)
            .isPresent();
  }

  /** Returns the innermost of the given locations that encloses {@code location}. */
  private static Optional<String> container(String location, Set<String> locations) {
    return locations.stream()
        .filter(outer -> location.startsWith(outer) && location.length() > outer.length())
        .filter(outer -> " .[".indexOf(location.charAt(outer.length())) >= 0)
        .max(Comparator.comparingInt(String::length));
  }

  private static void compareResponse(
      String location, Guarantee before, Guarantee now, List<String> changes) {
    if (before.required && !now.required) {
      changes.add(location + " may be missing now");
    }
    now.types.stream()
        .filter(type -> !JsonShape.isCoveredBy(type, before.types))
        .forEach(
            type ->
                changes.add(
                    "%s may be %s now, not only %s".formatted(location, type, before.types)));
  }

  private static void compareRequest(
      String location, Guarantee before, Guarantee now, List<String> changes) {
    if (now.required && !before.required) {
      changes.add(location + " is required now");
    }
    before.types.stream()
        .filter(type -> !JsonShape.isCoveredBy(type, now.types))
        // narrowing to int64 is safe, because the server has never accepted a wider integer
        .filter(type -> !(type.equals("integer") && now.types.contains("integer(int64)")))
        .forEach(
            type ->
                changes.add(
                    "%s may not be %s any more, only %s".formatted(location, type, now.types)));
    if (before.values.isEmpty() && !now.values.isEmpty()) {
      changes.add("%s may only be one of %s now".formatted(location, now.values));
    } else if (!now.values.isEmpty()) {
      before.values.stream()
          .filter(value -> !now.values.contains(value))
          .forEach(value -> changes.add("%s may not be %s any more".formatted(location, value)));
    }
  }
}
