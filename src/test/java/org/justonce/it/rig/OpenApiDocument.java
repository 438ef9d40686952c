package org.justonce.it.rig;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Set;

/**
 * The OpenAPI document that a server publishes.
 *
 * @param json as it is sent
 */
public record OpenApiDocument(JsonObject json) {

  private static final String SCHEMAS = "#/components/schemas/";

  /** What else stands in a path of the document is no operation. */
  private static final Set<String> VERBS =
      Set.of("get", "post", "put", "delete", "patch", "head", "options", "trace");

  public static OpenApiDocument of(Site site) {
    return new OpenApiDocument(site.as(null).get("/openapi?format=JSON").send().json());
  }

  /** Its operations, each once. */
  public List<JsonObject> operations() {
    return json.getJsonObject("paths").values().stream()
        .flatMap(path -> path.asJsonObject().entrySet().stream())
        .filter(member -> VERBS.contains(member.getKey()))
        .map(member -> member.getValue().asJsonObject())
        .toList();
  }

  /** The document with each reference but those to schemas replaced by what it refers to. */
  public JsonObject withoutReferences() {
    return resolved(json).asJsonObject();
  }

  private JsonValue resolved(JsonValue value) {
    if (value instanceof JsonArray array) {
      JsonArrayBuilder items = Json.createArrayBuilder();
      array.forEach(item -> items.add(resolved(item)));
      return items.build();
    }
    if (value instanceof JsonObject object) {
      String reference = object.getString("$ref", SCHEMAS);
      if (!reference.startsWith(SCHEMAS)) {
        return resolved(json.getValue(reference.substring(1)));
      }
      JsonObjectBuilder members = Json.createObjectBuilder();
      object.forEach((name, member) -> members.add(name, resolved(member)));
      return members.build();
    }
    return value;
  }
}
