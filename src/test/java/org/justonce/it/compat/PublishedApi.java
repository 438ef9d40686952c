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
 * What an OpenAPI document promises to clients, whatever its wording, and whether a later document
 * keeps it: a client may go on sending what it sent, and goes on finding what it read.
 *
 * <p>Of problems the codes with their statuses and the members are promised, not which operation
 * answers with them.
 *
 * @param promises by their place, as {@code POST /api/v1/orders request application/json
 *     lines[].sku}
 */
record PublishedApi(Map<String, Promise> promises) {

  static final String ANSWER = " answer:";
  static final String PROBLEM = "problem";

  private static final String FACTS = ": ";
  private static final String REQUIRED = "required";
  private static final String VALUE = " =";

  /**
   * What is promised of one place.
   *
   * @param required whether a request must have it, or an answer always has it
   * @param types as {@link JsonShape} has them; none for what has no value of its own
   * @param values the only ones that a request may have; empty when there are others
   */
  record Promise(boolean required, Set<String> types, Set<String> values) {

    private static Promise parse(String facts) {
      List<String> parts = Arrays.asList(facts.split(VALUE));
      Set<String> types = new TreeSet<>(Arrays.asList(parts.get(0).split(" ")));
      types.remove("");
      boolean required = types.remove(REQUIRED);
      return new Promise(required, types, new TreeSet<>(parts.subList(1, parts.size())));
    }

    private String facts() {
      String words =
          Stream.concat(required ? Stream.of(REQUIRED) : Stream.empty(), types.stream())
              .collect(Collectors.joining(" "));
      return words + values.stream().map(VALUE::concat).collect(Collectors.joining());
    }
  }

  /** Reads the document of a server. */
  static PublishedApi of(JsonObject document) {
    return new PublishedApi(new OpenApiReader(document).read());
  }

  /** Reads what {@link #lines} has written. */
  static PublishedApi parse(List<String> lines) {
    Map<String, Promise> promises = new TreeMap<>();
    for (String line : lines) {
      String[] parts = line.split(FACTS, 2);
      promises.put(parts[0], Promise.parse(parts.length == 1 ? "" : parts[1]));
    }
    return new PublishedApi(promises);
  }

  /** One for each promise, sorted. */
  List<String> lines() {
    return promises.entrySet().stream()
        .map(
            promise -> {
              String facts = promise.getValue().facts();
              return promise.getKey() + (facts.isEmpty() ? "" : FACTS + facts);
            })
        .toList();
  }

  static boolean isAnswer(String place) {
    return place.contains(ANSWER) || place.startsWith(PROBLEM);
  }

  /** What this promises and the later one does not keep, each in a sentence. */
  List<String> brokenBy(PublishedApi later) {
    List<String> broken = new ArrayList<>();
    Set<String> gone = new TreeSet<>(promises.keySet());
    gone.removeAll(later.promises.keySet());
    gone.stream()
        .filter(place -> container(place, gone).isEmpty())
        .forEach(place -> broken.add(place + " is gone"));
    later.promises.forEach(
        (place, now) -> {
          Promise before = promises.get(place);
          if (before == null) {
            if (now.required && isNewInKnown(place, later)) {
              broken.add(place + " is new and required");
            }
          } else if (isAnswer(place)) {
            compareRead(place, before, now, broken);
          } else {
            compareSent(place, before, now, broken);
          }
        });
    return broken;
  }

  /** Whether clients already send what the place is in. */
  private boolean isNewInKnown(String place, PublishedApi later) {
    return !isAnswer(place)
        && container(place, later.promises.keySet()).filter(promises::containsKey).isPresent();
  }

  /** The innermost of the places that this one is in. */
  private static Optional<String> container(String place, Set<String> places) {
    return places.stream()
        .filter(outer -> place.startsWith(outer) && place.length() > outer.length())
        .filter(outer -> " .[".indexOf(place.charAt(outer.length())) >= 0)
        .max(Comparator.comparingInt(String::length));
  }

  private static void compareRead(String place, Promise before, Promise now, List<String> broken) {
    if (before.required && !now.required) {
      broken.add(place + " may be missing now");
    }
    now.types.stream()
        .filter(type -> !JsonShape.isAmong(type, before.types))
        .forEach(
            type ->
                broken.add("%s may be %s now, not only %s".formatted(place, type, before.types)));
  }

  private static void compareSent(String place, Promise before, Promise now, List<String> broken) {
    if (now.required && !before.required) {
      broken.add(place + " is required now");
    }
    before.types.stream()
        .filter(type -> !JsonShape.isAmong(type, now.types))
        // the server has never read a wider integer
        .filter(type -> !(type.equals("integer") && now.types.contains("integer(int64)")))
        .forEach(
            type ->
                broken.add("%s may not be %s any more, only %s".formatted(place, type, now.types)));
    if (before.values.isEmpty() && !now.values.isEmpty()) {
      broken.add("%s may only be one of %s now".formatted(place, now.values));
    } else if (!now.values.isEmpty()) {
      before.values.stream()
          .filter(value -> !now.values.contains(value))
          .forEach(value -> broken.add("%s may not be %s any more".formatted(place, value)));
    }
  }
}
