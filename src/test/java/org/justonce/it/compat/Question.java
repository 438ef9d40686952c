package org.justonce.it.compat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;

/**
 * What a client asks, so that it can be asked again later.
 *
 * @param apiKey of the client
 * @param key under which a command is sent; empty for a look at what is there
 * @param body of the command; empty for none
 */
record Question(String apiKey, String path, String key, String body) {

  /** Those that a replay repeats, and the one that marks it. */
  private static final List<String> HEADERS =
      List.of("Content-Type", "Content-Language", "ETag", "Location", "Idempotent-Replayed");

  static Question look(String apiKey, String path) {
    return new Question(apiKey, path, "", "");
  }

  static Question read(JsonObject json) {
    return new Question(
        json.getString("apiKey"),
        json.getString("path"),
        json.getString("key"),
        json.getString("body"));
  }

  Question withBody(String other) {
    return new Question(apiKey, path, key, other);
  }

  Answer ask(AppServer server) {
    Api api = new Api(server, apiKey);
    if (key.isEmpty()) {
      return api.get(path).send();
    }
    return (body.isEmpty() ? api.post(path) : api.post(path, body)).key(key).send();
  }

  JsonObjectBuilder json() {
    return Json.createObjectBuilder()
        .add("apiKey", apiKey)
        .add("path", path)
        .add("key", key)
        .add("body", body);
  }

  /** Whatever of an answer is the same whenever it is repeated. */
  static JsonObject lasting(Answer answer) {
    JsonObjectBuilder headers = Json.createObjectBuilder();
    HEADERS.forEach(name -> answer.header(name).ifPresent(value -> headers.add(name, value)));
    return Json.createObjectBuilder()
        .add("status", answer.status())
        .add("headers", headers)
        .add("body", answer.text())
        .build();
  }
}
