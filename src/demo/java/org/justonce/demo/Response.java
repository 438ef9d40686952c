package org.justonce.demo;

import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.util.List;

/**
 * A successful HTTP response, or JMS reply.
 *
 * @param isReplay whether it has the header {@code Idempotent-Replayed}
 */
record Response(int status, boolean isReplay, String text) {

  private static final JsonProvider JSON = JsonProvider.provider();

  static JsonObject parse(String text) {
    try (JsonReader reader = JSON.createReader(new StringReader(text))) {
      return reader.readObject();
    }
  }

  JsonObject json() {
    return parse(text);
  }

  String id() {
    return json().getString("id");
  }

  List<JsonObject> items() {
    return json().getJsonArray("items").getValuesAs(JsonObject.class);
  }

  /** The API says 201 for a new effect, and 200 if the domain knew it by its reference. */
  Fate fate() {
    if (isReplay) {
      return Fate.API;
    }
    return status == 200 ? Fate.DOMAIN : Fate.EFFECT;
  }
}
