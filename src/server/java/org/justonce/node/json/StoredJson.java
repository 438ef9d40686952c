package org.justonce.node.json;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;

/** Parses JSON that the application has written itself, such as the value of a column. */
public final class StoredJson {

  private StoredJson() {}

  public static JsonObject parseObject(String text) {
    try (JsonReader reader = JSON.createReader(new StringReader(text))) {
      return reader.readObject();
    }
  }
}
