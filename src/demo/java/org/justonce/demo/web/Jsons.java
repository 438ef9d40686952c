package org.justonce.demo.web;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.spi.JsonProvider;
import java.io.InputStream;
import java.io.StringReader;
import java.util.List;

/**
 * Builds and parses JSON. Unlike {@code jakarta.json.Json}, it looks for its provider only once.
 */
public final class Jsons {

  private static final JsonProvider PROVIDER = JsonProvider.provider();

  private Jsons() {}

  public static JsonObjectBuilder object() {
    return PROVIDER.createObjectBuilder();
  }

  public static JsonObjectBuilder object(JsonObject initialFields) {
    return PROVIDER.createObjectBuilder(initialFields);
  }

  public static JsonArrayBuilder array(List<?> values) {
    return PROVIDER.createArrayBuilder(values);
  }

  public static JsonObject parse(String text) {
    try (JsonReader reader = PROVIDER.createReader(new StringReader(text))) {
      return reader.readObject();
    }
  }

  /** Reads the stream, and closes it. */
  public static JsonObject read(InputStream stream) {
    try (JsonReader reader = PROVIDER.createReader(stream)) {
      return reader.readObject();
    }
  }

  public static List<JsonObject> objects(JsonObject parent, String arrayName) {
    return parent.getJsonArray(arrayName).getValuesAs(JsonObject.class);
  }

  public static long number(JsonObject parent, String name) {
    return parent.getJsonNumber(name).longValueExact();
  }
}
