package org.justonce.demo;

import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.util.List;

/** A successful HTTP response or JMS reply. A replay has {@code Idempotent-Replayed} set. */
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

  /** Tells a new effect (201) from a duplicate by idempotency key (API) or reference (DOMAIN). */
  Disposition disposition() {
    if (isReplay) {
      return Disposition.API;
    }
    return status == 200 ? Disposition.DOMAIN : Disposition.EFFECT;
  }
}
