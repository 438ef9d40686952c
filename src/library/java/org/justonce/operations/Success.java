package org.justonce.operations;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;

/** Builds the successful responses to operators. */
final class Success {

  private Success() {}

  /** The body that says what has become of a change. */
  static JsonObjectBuilder outcome(Enum<?> outcome) {
    return JSON.createObjectBuilder().add("outcome", outcome.name());
  }

  /** The body goes as bytes, so that no JSON provider of the host rewrites it. */
  static Response ok(JsonObjectBuilder body) {
    byte[] bytes = body.build().toString().getBytes(StandardCharsets.UTF_8);
    return Response.ok(bytes, MediaType.APPLICATION_JSON_TYPE).build();
  }
}
