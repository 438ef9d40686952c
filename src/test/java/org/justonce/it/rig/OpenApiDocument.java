package org.justonce.it.rig;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Set;

/** The OpenAPI document that a server publishes. */
public record OpenApiDocument(JsonObject json) {

  private static final String SCHEMAS = "#/components/schemas/";

  private static final Set<String> HTTP_METHODS =
      Set.of("get", "post", "put", "delete", "patch", "head", "options", "trace");

  public static OpenApiDocument of(Site app) {
    return of(app.server());
  }

  public static OpenApiDocument of(AppServer server) {
    return new OpenApiDocument(new Api(server, null).get("/openapi?format=JSON").send().json());
  }

  public List<JsonObject> operations() {
    return json.getJsonObject("paths").values().stream()
        .flatMap(path -> path.asJsonObject().entrySet().stream())
        .filter(field -> HTTP_METHODS.contains(field.getKey()))
        .map(field -> field.getValue().asJsonObject())
        .toList();
  }

  /** The document with each {@code $ref} inlined, except for references to schemas. */
  public JsonObject withOnlySchemaReferences() {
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
      JsonObjectBuilder fields = Json.createObjectBuilder();
      object.forEach((name, field) -> fields.add(name, resolved(field)));
      return fields.build();
    }
    return value;
  }
}
