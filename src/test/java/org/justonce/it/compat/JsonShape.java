package org.justonce.it.compat;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which values a schema describes, however its author has put it: references, combinations and
 * names of schemas leave no trace.
 *
 * <p>Of alternatives it knows the union: each member that one of them has, and as required what all
 * require. Sources: OpenAPI 3.1, section 4.8.24 "Schema Object", and for {@code nullable} 3.0.
 *
 * @param types JSON types with their formats, as {@code string(uuid)}; {@code any} for all
 * @param values the only ones; empty when there are others
 * @param members by name; the items of an array as {@code []}, other members of an object as {@code
 *     *}
 * @param required names of members
 */
record JsonShape(
    Set<String> types, Set<String> values, Map<String, JsonShape> members, Set<String> required) {

  static final String ANY_TYPE = "any";
  static final String ITEMS = "[]";
  static final String OTHERS = "*";

  private static final String NULL_TYPE = "null";
  private static final JsonShape ANY = ofType(ANY_TYPE, Set.of());
  private static final JsonShape NULL = ofType(NULL_TYPE, Set.of(NULL_TYPE));

  /** Members within members. Only a recursive schema has more, and they are like those above. */
  private static final int DEPTH = 8;

  private static JsonShape ofType(String type, Set<String> values) {
    return new JsonShape(Set.of(type), values, Map.of(), Set.of());
  }

  /**
   * Reads a schema.
   *
   * @param references finds what a {@code $ref} names
   */
  static JsonShape of(JsonValue schema, UnaryOperator<JsonObject> references) {
    return of(schema, references, DEPTH);
  }

  private static JsonShape of(JsonValue schema, UnaryOperator<JsonObject> references, int depth) {
    if (!(schema instanceof JsonObject stated) || stated.isEmpty()) {
      return ANY;
    }
    JsonShape shape = ofKeywords(stated, references, depth);
    if (stated.containsKey("$ref")) {
      shape = shape.and(of(references.apply(stated), references, depth));
    }
    for (JsonValue part : list(stated, "allOf")) {
      shape = shape.and(of(part, references, depth));
    }
    for (String choice : List.of("oneOf", "anyOf")) {
      shape =
          list(stated, choice).stream()
              .map(one -> of(one, references, depth))
              .reduce(JsonShape::or)
              .map(shape::and)
              .orElse(shape);
    }
    return stated.getBoolean("nullable", false) ? shape.or(NULL) : shape;
  }

  private static JsonShape ofKeywords(
      JsonObject schema, UnaryOperator<JsonObject> references, int depth) {
    Set<String> types = types(schema);
    if (types.equals(NULL.types)) {
      return NULL;
    }
    Map<String, JsonShape> members = new TreeMap<>();
    if (depth > 0) {
      Map<String, JsonValue> stated = new TreeMap<>();
      if (schema.containsKey("properties")) {
        stated.putAll(schema.getJsonObject("properties"));
      }
      if (schema.containsKey("items")) {
        stated.put(ITEMS, schema.get("items"));
      }
      JsonValue others = schema.getOrDefault("additionalProperties", JsonValue.TRUE);
      if (types.contains("object") && !others.equals(JsonValue.FALSE)) {
        stated.put(OTHERS, others);
      }
      stated.forEach((name, member) -> members.put(name, of(member, references, depth - 1)));
    }
    return new JsonShape(types, texts(stated(schema)), members, texts(list(schema, "required")));
  }

  private static Set<String> types(JsonObject schema) {
    Set<String> types = new TreeSet<>();
    if (schema.get("type") instanceof JsonArray several) {
      types.addAll(texts(several));
    } else if (schema.containsKey("type")) {
      types.add(schema.getString("type"));
    } else if (schema.containsKey("properties") || schema.containsKey("additionalProperties")) {
      types.add("object");
    } else if (schema.containsKey("items")) {
      types.add("array");
    } else {
      stated(schema).forEach(value -> types.add(typeOf(value)));
    }
    if (types.isEmpty()) {
      types.add(ANY_TYPE);
    }
    String format = schema.containsKey("format") ? "(" + schema.getString("format") + ")" : "";
    return types.stream()
        .map(type -> type.equals(NULL_TYPE) ? type : type + format)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String typeOf(JsonValue value) {
    return switch (value.getValueType()) {
      case TRUE, FALSE -> "boolean";
      case NUMBER -> ((JsonNumber) value).isIntegral() ? "integer" : "number";
      default -> value.getValueType().name().toLowerCase(Locale.ROOT);
    };
  }

  /** The only values, where they are stated. */
  private static List<JsonValue> stated(JsonObject schema) {
    return schema.containsKey("const") ? List.of(schema.get("const")) : list(schema, "enum");
  }

  private static List<JsonValue> list(JsonObject schema, String keyword) {
    return schema.get(keyword) instanceof JsonArray array ? array : List.of();
  }

  private static Set<String> texts(List<JsonValue> values) {
    return values.stream().map(JsonShape::text).collect(Collectors.toCollection(TreeSet::new));
  }

  private static String text(JsonValue value) {
    return value instanceof JsonString string ? string.getString() : value.toString();
  }

  /** What both describe. */
  private JsonShape and(JsonShape other) {
    Set<String> common = new TreeSet<>(types);
    common.removeIf(type -> !isAmong(type, other.types));
    other.types.stream().filter(type -> isAmong(type, types)).forEach(common::add);
    Set<String> allowed = values.isEmpty() ? other.values : new TreeSet<>(values);
    if (!values.isEmpty() && !other.values.isEmpty()) {
      allowed.retainAll(other.values);
    }
    return new JsonShape(
        common, allowed, merged(other, JsonShape::and), union(required, other.required));
  }

  /** What one of them describes. */
  private JsonShape or(JsonShape other) {
    Set<String> always = new HashSet<>(required);
    always.retainAll(other.required);
    if (types.equals(NULL.types)) {
      always = other.required;
    } else if (other.types.equals(NULL.types)) {
      always = required;
    }
    return new JsonShape(
        union(types, other.types),
        values.isEmpty() || other.values.isEmpty() ? Set.of() : union(values, other.values),
        merged(other, JsonShape::or),
        always);
  }

  private Map<String, JsonShape> merged(JsonShape other, BinaryOperator<JsonShape> common) {
    Map<String, JsonShape> all = new TreeMap<>(members);
    other.members.forEach((name, member) -> all.merge(name, member, common));
    return all;
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    return Stream.of(some, others)
        .flatMap(Set::stream)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Whether it says nothing. */
  boolean isAnything() {
    return equals(ANY);
  }

  /** Whether each value of the type is one of these types too. */
  static boolean isAmong(String type, Set<String> types) {
    return types.contains(type)
        || types.contains(ANY_TYPE)
        || types.contains(type.replaceAll("\\(.*", ""))
        || (type.startsWith("integer") && types.contains("number"));
  }
}
