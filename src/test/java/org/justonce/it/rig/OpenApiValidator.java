package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import jakarta.json.JsonObject;
import java.net.http.HttpRequest;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import org.justonce.fixture.JsonText;

/** Validates real responses and events against the OpenAPI document that a server publishes. */
public final class OpenApiValidator {

  private static final String LOCATION = "file:///openapi.json";

  private final JsonObject document;
  private final SchemaRegistry schemas;

  public OpenApiValidator(OpenApiDocument published) {
    document = published.withOnlySchemaReferences();
    schemas =
        SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_2020_12,
            builder -> builder.schemas(Map.of(LOCATION, published.json().toString())));
  }

  /** Asserts that the operation documents this status, and that a JSON body fits its schema. */
  public Answer assertValid(Answer response) {
    HttpRequest request = response.response().request();
    JsonObject responses = operationOf(request).getJsonObject("responses");
    String status = String.valueOf(response.status());
    assertThat(responses).as("the responses to %s", request).containsKey(status);
    String mediaType = response.header("Content-Type").orElse("").replaceAll(";.*", "");
    if (mediaType.endsWith("json")) {
      assertFits(responses.getJsonObject(status), mediaType, response.text());
    }
    return response;
  }

  /** Asserts that the event fits the webhook of its type. */
  public void assertValidEvent(String event) {
    String type = JsonText.object(event).getString("type");
    assertFits(
        document.getValue("/webhooks/" + type + "/post/requestBody").asJsonObject(),
        "application/json",
        event);
  }

  /** A literal path, such as {@code /products/export}, wins over a template that also matches. */
  private JsonObject operationOf(HttpRequest request) {
    JsonObject paths = document.getJsonObject("paths");
    String template =
        paths.keySet().stream()
            .filter(
                path -> request.uri().getRawPath().matches(path.replaceAll("\\{\\w+}", "[^/]+")))
            .min(
                Comparator.comparingLong(
                    path -> path.chars().filter(letter -> letter == '{').count()))
            .orElseThrow(() -> new AssertionError("the document has no path for " + request));
    return paths.getJsonObject(template).getJsonObject(request.method().toLowerCase(Locale.ROOT));
  }

  private void assertFits(JsonObject described, String mediaType, String json) {
    JsonObject media = described.getJsonObject("content").getJsonObject(mediaType);
    String schema = media.getJsonObject("schema").getString("$ref");
    assertThat(
            schemas
                .getSchema(SchemaLocation.of(LOCATION + schema))
                .validate(json, InputFormat.JSON))
        .as("%s of %s", schema, json)
        .isEmpty();
  }
}
