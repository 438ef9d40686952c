package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OpenApiDocument;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** The OpenAPI document is short, and a client that is generated from it has good names. */
@ExtendWith(TestBedExtension.class)
class ClientGenerationIT {

  private static final int MAX_LENGTH_PER_OPERATION = 3_000;
  private static final String NAMED_SCHEMA = "/components/schemas/[^/]+";

  private final OpenApiDocument document;

  ClientGenerationIT(TestBed bed) {
    this.document = OpenApiDocument.of(bed.onPostgres());
  }

  private List<String> texts(String member) {
    return document.operations().stream()
        .map(operation -> operation.getString(member, "none"))
        .toList();
  }

  /** Without the blanks and line breaks that the server adds. */
  @Test
  void theDocumentIsShort() {
    assertThat(document.json().toString())
        .hasSizeLessThan(MAX_LENGTH_PER_OPERATION * document.operations().size());
  }

  @Test
  void eachOperationHasANameOfItsOwnAndASummary() {
    assertThat(texts("operationId"))
        .doesNotHaveDuplicates()
        .allMatch(name -> name.matches("[a-z]+([A-Z][a-z]+)+"));
    assertThat(texts("summary"))
        .doesNotHaveDuplicates()
        .allMatch(summary -> summary.matches("[A-Z].{5,79}[^.]"));
  }

  @Test
  void eachOperationHasOneTagAndEachTagADescription() {
    Set<String> used = new TreeSet<>();
    for (JsonObject operation : document.operations()) {
      assertThat(operation.getJsonArray("tags")).as(operation.getString("operationId")).hasSize(1);
      used.add(operation.getJsonArray("tags").getString(0));
    }
    assertThat(document.json().getJsonArray("tags").getValuesAs(JsonObject.class))
        .allMatch(tag -> !tag.getString("description").isBlank())
        .extracting(tag -> tag.getString("name"))
        .containsExactlyInAnyOrderElementsOf(used)
        .contains("orders", "payments", "payment requests", "callbacks");
  }

  /** Generators make up names for those that have none. */
  @Test
  void eachObjectHasASchemaWithAName() {
    List<String> withoutName = new ArrayList<>();
    findObjects("", document.json(), withoutName);
    assertThat(withoutName).isEmpty();
  }

  private static void findObjects(String place, JsonValue value, List<String> withoutName) {
    if (value instanceof JsonArray array) {
      for (int i = 0; i < array.size(); i++) {
        findObjects(place + "/" + i, array.get(i), withoutName);
      }
    } else if (value instanceof JsonObject object) {
      if (isOfObjects(object.get("type")) && !place.matches(NAMED_SCHEMA)) {
        withoutName.add(place);
      }
      object.forEach((name, member) -> findObjects(place + "/" + name, member, withoutName));
    }
  }

  /** The type is a name or a list of names. */
  private static boolean isOfObjects(JsonValue type) {
    if (type instanceof JsonArray several) {
      return several.stream().anyMatch(ClientGenerationIT::isOfObjects);
    }
    return type instanceof JsonString one && one.getString().equals("object");
  }
}
