package org.justonce.it.compat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;

/**
 * An HTTP request that is stored as JSON, so that it can be repeated against a later build.
 *
 * @param apiKey the client's API key
 * @param key the idempotency key of a POST; empty for a GET
 * @param body the body of a POST; may be empty
 */
record RecordedRequest(String apiKey, String path, String key, String body) {

  /** The headers that a replay repeats, and the header that marks a replay. */
  private static final List<String> HEADERS =
      List.of("Content-Type", "Content-Language", "ETag", "Location", "Idempotent-Replayed");

  static RecordedRequest get(String apiKey, String path) {
    return new RecordedRequest(apiKey, path, "", "");
  }

  static RecordedRequest fromJson(JsonObject json) {
    return new RecordedRequest(
        json.getString("apiKey"),
        json.getString("path"),
        json.getString("key"),
        json.getString("body"));
  }

  RecordedRequest withBody(String newBody) {
    return new RecordedRequest(apiKey, path, key, newBody);
  }

  Answer send(AppServer server) {
    Api api = new Api(server, apiKey);
    if (key.isEmpty()) {
      return api.get(path).send();
    }
    return (body.isEmpty() ? api.post(path) : api.post(path, body)).key(key).send();
  }

  JsonObjectBuilder toJson() {
    return Json.createObjectBuilder()
        .add("apiKey", apiKey)
        .add("path", path)
        .add("key", key)
        .add("body", body);
  }

  /** Returns the parts of a response that are the same in every replay. */
  static JsonObject replayedParts(Answer response) {
    JsonObjectBuilder headers = Json.createObjectBuilder();
    HEADERS.forEach(name -> response.header(name).ifPresent(value -> headers.add(name, value)));
    return Json.createObjectBuilder()
        .add("status", response.status())
        .add("headers", headers)
        .add("body", response.text())
        .build();
  }
}
