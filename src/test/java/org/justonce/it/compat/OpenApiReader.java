package org.justonce.it.compat;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.justonce.it.compat.PublishedApi.Promise;

/**
 * Flattens an OpenAPI document into the entries of a {@link PublishedApi}, one for each operation,
 * parameter, header and field.
 */
final class OpenApiReader {

  private static final Set<String> HTTP_METHODS =
      Set.of("get", "post", "put", "delete", "patch", "head", "options", "trace");

  private final JsonObject document;
  private final Map<String, Promise> promises = new TreeMap<>();

  OpenApiReader(JsonObject document) {
    this.document = document;
  }

  Map<String, Promise> read() {
    objects(document, "paths")
        .forEach(
            (path, item) ->
                item.keySet().stream()
                    .filter(HTTP_METHODS::contains)
                    .forEach(verb -> readOperation(verb, path, item)));
    return promises;
  }

  private void readOperation(String verb, String path, JsonObject item) {
    JsonObject operation = item.getJsonObject(verb);
    String location = verb.toUpperCase(Locale.ROOT) + " " + path.replaceAll("\\{[^}]*}", "{}");
    put(location, false);
    put(location + " login", needsLogin(operation));
    Stream.of(item, operation)
        .flatMap(owner -> array(owner, "parameters").stream())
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
    objects(operation, "responses")
        .forEach(
            (status, response) -> {
              if (status.startsWith("2") || status.startsWith("3")) {
                readResponse(location + PublishedApi.RESPONSE + status, response);
              } else {
                readProblems(status, response);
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
    objects(response, "headers")
        .forEach((name, header) -> put(location + " header:" + name, false, shape(header)));
    readContent(location, response);
  }

  private void readProblems(String status, JsonObject response) {
    readResponse(PublishedApi.PROBLEM, response);
    objects(response, "content").values().stream()
        .flatMap(media -> objects(media, "examples").keySet().stream())
        .forEach(code -> put(PublishedApi.PROBLEM + " " + status + " " + code, false));
  }

  private void readContent(String location, JsonObject owner) {
    objects(owner, "content")
        .forEach((type, media) -> put(location + " " + type, false, shape(media)));
  }

  private static JsonArray array(JsonObject owner, String name) {
    return owner.containsKey(name) ? owner.getJsonArray(name) : JsonValue.EMPTY_JSON_ARRAY;
  }

  private Map<String, JsonObject> objects(JsonObject owner, String name) {
    Map<String, JsonObject> objects = new TreeMap<>();
    owner
        .getOrDefault(name, JsonValue.EMPTY_JSON_OBJECT)
        .asJsonObject()
        .forEach((key, value) -> objects.put(key, resolve(value)));
    return objects;
  }

  private JsonObject resolve(JsonValue value) {
    JsonObject object = value.asJsonObject();
    return object.containsKey("$ref") ? resolve(target(object)) : object;
  }

  private JsonObject target(JsonObject reference) {
    return document.getValue(reference.getString("$ref").substring(1)).asJsonObject();
  }

  private JsonShape shape(JsonObject owner) {
    return JsonShape.of(owner.get("schema"), this::target);
  }

  private void put(String location, boolean required) {
    promises.put(location, new Promise(required, Set.of(), Set.of()));
  }

  private void put(String location, boolean required, JsonShape shape) {
    put(location, " ", required, shape);
  }

  private void put(String location, String separator, boolean required, JsonShape shape) {
    boolean isResponse = PublishedApi.isResponse(location);
    promises.put(
        location, new Promise(required, shape.types(), isResponse ? Set.of() : shape.values()));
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
