package org.justonce.it.compat;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.justonce.it.compat.PublishedApi.Guarantee;

/**
 * Flattens an OpenAPI document into the entries of a {@link PublishedApi}, one for each operation,
 * parameter, header and field.
 */
final class OpenApiReader {

  private static final Set<String> HTTP_METHODS =
      Set.of("get", "post", "put", "delete", "patch", "head", "options", "trace");

  private final JsonObject document;
  private final Map<String, Guarantee> guarantees = new TreeMap<>();

  OpenApiReader(JsonObject document) {
    this.document = document;
  }

  Map<String, Guarantee> read() {
    childObjects(document, "paths")
        .forEach(
            (path, pathItem) ->
                pathItem.keySet().stream()
                    .filter(HTTP_METHODS::contains)
                    .forEach(verb -> readOperation(verb, path, pathItem)));
    return guarantees;
  }

  private void readOperation(String verb, String path, JsonObject pathItem) {
    JsonObject operation = pathItem.getJsonObject(verb);
    String location = verb.toUpperCase(Locale.ROOT) + " " + path.replaceAll("\\{[^}]*}", "{}");
    put(location, false);
    put(location + " login", needsLogin(operation));
    Stream.of(pathItem, operation)
        .flatMap(parent -> array(parent, "parameters").stream())
        .map(this::resolve)
        .forEach(
            parameter ->
                put(
                    location + " " + parameter.getString("in") + ":" + name(parameter, path),
                    parameter.getBoolean("required", false),
                    shape(parameter)));
    if (operation.containsKey("requestBody")) {
      JsonObject body = resolve(operation.get("requestBody"));
      put(location + " request", body.getBoolean("required", false));
      readContent(location + " request", body);
    }
    childObjects(operation, "responses")
        .forEach(
            (status, response) -> {
              if (status.startsWith("2") || status.startsWith("3")) {
                readResponse(location + PublishedApi.RESPONSE_MARKER + status, response);
              } else {
                readErrorResponse(status, response);
              }
            });
  }

  private boolean needsLogin(JsonObject operation) {
    JsonArray requirements =
        array(operation.containsKey("security") ? operation : document, "security");
    return !requirements.isEmpty() && !requirements.contains(JsonValue.EMPTY_JSON_OBJECT);
  }

  /** Identifies a path parameter by its position, because clients never send its name. */
  private static String name(JsonObject parameter, String path) {
    String name = parameter.getString("name");
    if (!parameter.getString("in").equals("path")) {
      return name;
    }
    String before = path.substring(0, path.indexOf("{" + name + "}") + 1);
    return String.valueOf(before.chars().filter(character -> character == '{').count());
  }

  private void readResponse(String location, JsonObject response) {
    put(location, false);
    childObjects(response, "headers")
        .forEach((name, header) -> put(location + " header:" + name, false, shape(header)));
    readContent(location, response);
  }

  private void readErrorResponse(String status, JsonObject response) {
    readResponse(PublishedApi.PROBLEM_PREFIX, response);
    childObjects(response, "content").values().stream()
        .flatMap(media -> childObjects(media, "examples").keySet().stream())
        .forEach(code -> put(PublishedApi.PROBLEM_PREFIX + " " + status + " " + code, false));
  }

  private void readContent(String location, JsonObject parent) {
    childObjects(parent, "content")
        .forEach((type, media) -> put(location + " " + type, false, shape(media)));
  }

  private static JsonArray array(JsonObject parent, String name) {
    return parent.containsKey(name) ? parent.getJsonArray(name) : JsonValue.EMPTY_JSON_ARRAY;
  }

  private Map<String, JsonObject> childObjects(JsonObject parent, String name) {
    Map<String, JsonObject> objects = new TreeMap<>();
    parent
        .getOrDefault(name, JsonValue.EMPTY_JSON_OBJECT)
        .asJsonObject()
        .forEach((key, value) -> objects.put(key, resolve(value)));
    return objects;
  }

  private JsonObject resolve(JsonValue value) {
    JsonObject object = value.asJsonObject();
    return object.containsKey("$ref") ? resolve(referencedObject(object)) : object;
  }

  private JsonObject referencedObject(JsonObject reference) {
    return document.getValue(reference.getString("$ref").substring(1)).asJsonObject();
  }

  private JsonShape shape(JsonObject parent) {
    return JsonShape.of(parent.get("schema"), this::referencedObject);
  }

  private void put(String location, boolean required) {
    guarantees.put(location, new Guarantee(required, Set.of(), Set.of()));
  }

  private void put(String location, boolean required, JsonShape shape) {
    put(location, " ", required, shape);
  }

  private void put(String location, String separator, boolean required, JsonShape shape) {
    boolean isResponse = PublishedApi.isResponse(location);
    guarantees.put(
        location, new Guarantee(required, shape.types(), isResponse ? Set.of() : shape.values()));
    shape
        .fields()
        .forEach(
            (name, field) -> {
              boolean isItemOfField = name.equals(JsonShape.ITEMS) && separator.equals(".");
              if (!isResponse || !name.equals(JsonShape.ADDITIONAL_FIELDS) || !field.isAnything()) {
                put(
                    location + (isItemOfField ? "" : separator) + name,
                    ".",
                    shape.required().contains(name),
                    field);
              }
            });
  }
}
