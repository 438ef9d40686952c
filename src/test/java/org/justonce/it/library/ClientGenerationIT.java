package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.OpenApiDocument;
import org.justonce.it.rig.TestBed;
import org.justonce.order.event.WebhookEventQueue;

/** Tests that the OpenAPI document is short and gives code generators good names. */
class ClientGenerationIT {

  private static final int MAX_LENGTH_PER_OPERATION = 3_000;
  private static final String NAMED_SCHEMA = "/components/schemas/[^/]+";

  private final OpenApiDocument document;

  ClientGenerationIT(TestBed bed) {
    this.document = OpenApiDocument.of(bed.onPostgres());
  }

  private List<JsonObject> operationsAndWebhooks() {
    Stream<JsonObject> webhooks =
        document.json().getJsonObject("webhooks").values().stream()
            .map(webhook -> webhook.asJsonObject().getJsonObject("post"));
    return Stream.concat(document.operations().stream(), webhooks).toList();
  }

  private List<String> operationFieldValues(String field) {
    return operationsAndWebhooks().stream()
        .map(operation -> operation.getString(field, "none"))
        .toList();
  }

  /** Measures the document without the whitespace that the server adds. */
  @Test
  void theDocumentIsShort() {
    assertThat(document.json().toString())
        .hasSizeLessThan(MAX_LENGTH_PER_OPERATION * operationsAndWebhooks().size());
  }

  @Test
  void eachOperationHasANameOfItsOwnAndASummary() {
    assertThat(operationFieldValues("operationId"))
        .doesNotHaveDuplicates()
        .allMatch(name -> name.matches("[a-z]+([A-Z][a-z]+)+"));
    assertThat(operationFieldValues("summary"))
        .doesNotHaveDuplicates()
        .allMatch(summary -> summary.matches("[A-Z].{5,79}[^.]"));
  }

  @Test
  void eachOperationHasOneTagAndEachTagADescription() {
    Set<String> usedTags = new TreeSet<>();
    for (JsonObject operation : operationsAndWebhooks()) {
      assertThat(operation.getJsonArray("tags")).as(operation.getString("operationId")).hasSize(1);
      usedTags.add(operation.getJsonArray("tags").getString(0));
    }
    assertThat(document.json().getJsonArray("tags").getValuesAs(JsonObject.class))
        .allMatch(tag -> !tag.getString("description").isBlank())
        .extracting(tag -> tag.getString("name"))
        .containsExactlyInAnyOrderElementsOf(usedTags)
        .contains("orders", "payments", "payment requests", "callbacks");
  }

  @Test
  void eachTypeOfEventIsAWebhook() {
    assertThat(document.json().getJsonObject("webhooks").keySet())
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(WebhookEventQueue.TYPES.stream(), Stream.of("endpoint.test")).toList());
  }

  private Stream<Map.Entry<String, JsonObject>> schemasWithFields() {
    return document.json().getValue("/components/schemas").asJsonObject().entrySet().stream()
        .map(schema -> Map.entry(schema.getKey(), schema.getValue().asJsonObject()))
        .filter(schema -> schema.getValue().containsKey("properties"));
  }

  /** A request's schema rejects other fields, and a schema with {@code allOf} inherits some. */
  @Test
  void eachSchemaOfAResponseNamesItsRequiredFields() {
    assertThat(schemasWithFields())
        .filteredOn(
            schema ->
                Stream.of("required", "additionalProperties", "allOf")
                    .noneMatch(schema.getValue()::containsKey))
        .extracting(Map.Entry::getKey)
        .isEmpty();
  }

  /** openapi-typescript makes a field with a default mandatory. */
  @Test
  void noFieldHasADefault() {
    assertThat(schemasWithFields())
        .filteredOn(
            schema ->
                schema.getValue().getJsonObject("properties").values().stream()
                    .anyMatch(field -> field.asJsonObject().containsKey("default")))
        .extracting(Map.Entry::getKey)
        .isEmpty();
  }

  /** Generators invent class names for inline schemas. */
  @Test
  void eachObjectHasASchemaWithAName() {
    List<String> inlineObjects = new ArrayList<>();
    collectInlineObjects("", document.json(), inlineObjects);
    assertThat(inlineObjects).isEmpty();
  }

  private static void collectInlineObjects(
      String path, JsonValue value, List<String> inlineObjects) {
    if (value instanceof JsonArray array) {
      for (int i = 0; i < array.size(); i++) {
        collectInlineObjects(path + "/" + i, array.get(i), inlineObjects);
      }
    } else if (value instanceof JsonObject object) {
      if (isObjectType(object.get("type")) && !path.matches(NAMED_SCHEMA)) {
        inlineObjects.add(path);
      }
      object.forEach(
          (name, field) -> collectInlineObjects(path + "/" + name, field, inlineObjects));
    }
  }

  /** The {@code type} keyword holds either one type name or an array of them. */
  private static boolean isObjectType(JsonValue type) {
    if (type instanceof JsonArray names) {
      return names.stream().anyMatch(ClientGenerationIT::isObjectType);
    }
    return type instanceof JsonString name && name.getString().equals("object");
  }
}
