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

/** Finds the promises in an OpenAPI document, for {@link PublishedApi}. */
final class OpenApiReader {

  private static final Set<String> VERBS =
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
                    .filter(VERBS::contains)
                    .forEach(verb -> readOperation(verb, path, item)));
    return promises;
  }

  private void readOperation(String verb, String path, JsonObject item) {
    JsonObject operation = item.getJsonObject(verb);
    String place = verb.toUpperCase(Locale.ROOT) + " " + path.replaceAll("\\{[^}]*}", "{}");
    put(place, false);
    put(place + " login", needsLogin(operation));
    Stream.of(item, operation)
        .flatMap(owner -> array(owner, "parameters").stream())
        .map(this::resolved)
        .forEach(
            parameter ->
                put(
                    place + " " + parameter.getString("in") + ":" + name(parameter, path),
                    parameter.getBoolean("required", false),
                    shape(parameter)));
    if (operation.containsKey("requestBody")) {
      JsonObject body = resolved(operation.get("requestBody"));
      put(place + " request", body.getBoolean("required", false));
      readContent(place + " request", body);
    }
    objects(operation, "responses")
        .forEach(
            (status, response) -> {
              if (status.startsWith("2") || status.startsWith("3")) {
                readAnswer(place + PublishedApi.ANSWER + status, response);
              } else {
                readProblems(status, response);
              }
            });
  }

  private boolean needsLogin(JsonObject operation) {
    JsonArray ways = array(operation.containsKey("security") ? operation : document, "security");
    return !ways.isEmpty() && !ways.contains(JsonValue.EMPTY_JSON_OBJECT);
  }

  /** Clients do not see what a part of the path is called, only which part it is. */
  private static String name(JsonObject parameter, String path) {
    String name = parameter.getString("name");
    if (!parameter.getString("in").equals("path")) {
      return name;
    }
    String before = path.substring(0, path.indexOf("{" + name + "}") + 1);
    return String.valueOf(before.chars().filter(character -> character == '{').count());
  }

  private void readAnswer(String place, JsonObject response) {
    put(place, false);
    objects(response, "headers")
        .forEach((name, header) -> put(place + " header:" + name, false, shape(header)));
    readContent(place, response);
  }

  private void readProblems(String status, JsonObject response) {
    readAnswer(PublishedApi.PROBLEM, response);
    objects(response, "content").values().stream()
        .flatMap(media -> objects(media, "examples").keySet().stream())
        .forEach(code -> put(PublishedApi.PROBLEM + " " + status + " " + code, false));
  }

  private void readContent(String place, JsonObject owner) {
    objects(owner, "content")
        .forEach((type, media) -> put(place + " " + type, false, shape(media)));
  }

  private static JsonArray array(JsonObject owner, String name) {
    return owner.containsKey(name) ? owner.getJsonArray(name) : JsonValue.EMPTY_JSON_ARRAY;
  }

  private Map<String, JsonObject> objects(JsonObject owner, String name) {
    Map<String, JsonObject> objects = new TreeMap<>();
    owner
        .getOrDefault(name, JsonValue.EMPTY_JSON_OBJECT)
        .asJsonObject()
        .forEach((key, value) -> objects.put(key, resolved(value)));
    return objects;
  }

  private JsonObject resolved(JsonValue value) {
    JsonObject object = value.asJsonObject();
    return object.containsKey("$ref") ? resolved(target(object)) : object;
  }

  private JsonObject target(JsonObject reference) {
    return document.getValue(reference.getString("$ref").substring(1)).asJsonObject();
  }

  private JsonShape shape(JsonObject owner) {
    return JsonShape.of(owner.get("schema"), this::target);
  }

  private void put(String place, boolean required) {
    promises.put(place, new Promise(required, Set.of(), Set.of()));
  }

  private void put(String place, boolean required, JsonShape shape) {
    put(place, " ", required, shape);
  }

  private void put(String place, String beforeMembers, boolean required, JsonShape shape) {
    boolean isRead = PublishedApi.isAnswer(place);
    promises.put(place, new Promise(required, shape.types(), isRead ? Set.of() : shape.values()));
    shape
        .members()
        .forEach(
            (name, member) -> {
              boolean isItemOfMember = name.equals(JsonShape.ITEMS) && beforeMembers.equals(".");
              if (!isRead || !name.equals(JsonShape.OTHERS) || !member.isAnything()) {
                put(
                    place + (isItemOfMember ? "" : beforeMembers) + name,
                    ".",
                    shape.required().contains(name),
                    member);
              }
            });
  }
}
