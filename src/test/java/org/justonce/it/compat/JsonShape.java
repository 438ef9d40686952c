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
 * The normal form of a JSON schema, with references and combinators resolved, so that equivalent
 * schemas are equal.
 *
 * <p>Alternatives are merged: a field exists if any alternative has it, and is required if all
 * require it. Sources: OpenAPI 3.1, section 4.8.24 "Schema Object", and OpenAPI 3.0 for {@code
 * nullable}.
 *
 * @param types the JSON types with their formats, such as {@code string(uuid)}, or {@code any}
 * @param values the allowed values; empty if they are not restricted
 * @param fields the fields by name; {@code []} stands for array items, {@code *} for additional
 *     properties
 * @param required the names of the required fields
 */
record JsonShape(
    Set<String> types, Set<String> values, Map<String, JsonShape> fields, Set<String> required) {

  static final String ANY_TYPE = "any";
  static final String ITEMS = "[]";
  static final String ADDITIONAL_FIELDS = "*";

  private static final String NULL_TYPE = "null";
  private static final JsonShape ANY = ofType(ANY_TYPE, Set.of());
  private static final JsonShape NULL = ofType(NULL_TYPE, Set.of(NULL_TYPE));

  /** The limit on nesting. Only a recursive schema is deeper, and its deeper levels only repeat. */
  private static final int MAX_DEPTH = 8;

  private static JsonShape ofType(String type, Set<String> values) {
    return new JsonShape(Set.of(type), values, Map.of(), Set.of());
  }

  /** Normalizes a schema. The resolver returns the target of a {@code $ref}. */
  static JsonShape of(JsonValue schema, UnaryOperator<JsonObject> resolver) {
    return of(schema, resolver, MAX_DEPTH);
  }

  private static JsonShape of(JsonValue schema, UnaryOperator<JsonObject> resolver, int depth) {
    if (!(schema instanceof JsonObject declared) || declared.isEmpty()) {
      return ANY;
    }
    JsonShape shape = ofKeywords(declared, resolver, depth);
    if (declared.containsKey("$ref")) {
      shape = shape.and(of(resolver.apply(declared), resolver, depth));
    }
    for (JsonValue part : list(declared, "allOf")) {
      shape = shape.and(of(part, resolver, depth));
    }
    for (String choice : List.of("oneOf", "anyOf")) {
      shape =
          list(declared, choice).stream()
              .map(alternative -> of(alternative, resolver, depth))
              .reduce(JsonShape::or)
              .map(shape::and)
              .orElse(shape);
    }
    return declared.getBoolean("nullable", false) ? shape.or(NULL) : shape;
  }

  private static JsonShape ofKeywords(
      JsonObject schema, UnaryOperator<JsonObject> resolver, int depth) {
    Set<String> types = types(schema);
    if (types.equals(NULL.types)) {
      return NULL;
    }
    Map<String, JsonShape> fields = new TreeMap<>();
    if (depth > 0) {
      Map<String, JsonValue> declared = new TreeMap<>();
      if (schema.containsKey("properties")) {
        declared.putAll(schema.getJsonObject("properties"));
      }
      if (schema.containsKey("items")) {
        declared.put(ITEMS, schema.get("items"));
      }
      JsonValue others = schema.getOrDefault("additionalProperties", JsonValue.TRUE);
      if (types.contains("object") && !others.equals(JsonValue.FALSE)) {
        declared.put(ADDITIONAL_FIELDS, others);
      }
      declared.forEach((name, field) -> fields.put(name, of(field, resolver, depth - 1)));
    }
    return new JsonShape(
        types, strings(allowedValues(schema)), fields, strings(list(schema, "required")));
  }

  private static Set<String> types(JsonObject schema) {
    Set<String> types = new TreeSet<>();
    if (schema.get("type") instanceof JsonArray typeNames) {
      types.addAll(strings(typeNames));
    } else if (schema.containsKey("type")) {
      types.add(schema.getString("type"));
    } else if (schema.containsKey("properties") || schema.containsKey("additionalProperties")) {
      types.add("object");
    } else if (schema.containsKey("items")) {
      types.add("array");
    } else {
      allowedValues(schema).forEach(value -> types.add(typeOf(value)));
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

  private static List<JsonValue> allowedValues(JsonObject schema) {
    return schema.containsKey("const") ? List.of(schema.get("const")) : list(schema, "enum");
  }

  private static List<JsonValue> list(JsonObject schema, String keyword) {
    return schema.get(keyword) instanceof JsonArray array ? array : List.of();
  }

  private static Set<String> strings(List<JsonValue> values) {
    return values.stream().map(JsonShape::string).collect(Collectors.toCollection(TreeSet::new));
  }

  private static String string(JsonValue value) {
    return value instanceof JsonString string ? string.getString() : value.toString();
  }

  /** Returns the intersection of the two shapes, for {@code allOf}. */
  private JsonShape and(JsonShape other) {
    Set<String> common = new TreeSet<>(types);
    common.removeIf(type -> !isCoveredBy(type, other.types));
    other.types.stream().filter(type -> isCoveredBy(type, types)).forEach(common::add);
    Set<String> allowed = values.isEmpty() ? other.values : new TreeSet<>(values);
    if (!values.isEmpty() && !other.values.isEmpty()) {
      allowed.retainAll(other.values);
    }
    return new JsonShape(
        common, allowed, mergeFields(other, JsonShape::and), union(required, other.required));
  }

  /** Returns the union of the two shapes, for {@code oneOf} and {@code anyOf}. */
  private JsonShape or(JsonShape other) {
    Set<String> alwaysRequired = new HashSet<>(required);
    alwaysRequired.retainAll(other.required);
    if (types.equals(NULL.types)) {
      alwaysRequired = other.required;
    } else if (other.types.equals(NULL.types)) {
      alwaysRequired = required;
    }
    return new JsonShape(
        union(types, other.types),
        values.isEmpty() || other.values.isEmpty() ? Set.of() : union(values, other.values),
        mergeFields(other, JsonShape::or),
        alwaysRequired);
  }

  private Map<String, JsonShape> mergeFields(JsonShape other, BinaryOperator<JsonShape> merger) {
    Map<String, JsonShape> all = new TreeMap<>(fields);
    other.fields.forEach((name, field) -> all.merge(name, field, merger));
    return all;
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    return Stream.of(some, others)
        .flatMap(Set::stream)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns whether the shape allows every JSON value. */
  boolean isAnything() {
    return equals(ANY);
  }

  /** Returns whether every value of {@code type} also belongs to one of {@code types}. */
  static boolean isCoveredBy(String type, Set<String> types) {
    return types.contains(type)
        || types.contains(ANY_TYPE)
        || types.contains(type.replaceAll("\\(.*", ""))
        || (type.startsWith("integer") && types.contains("number"));
  }
}
