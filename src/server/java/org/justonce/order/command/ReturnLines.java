package org.justonce.order.command;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.util.List;

/** Converts the order lines that a refund restocks to and from JSON, for storage and the API. */
public final class ReturnLines {

  private ReturnLines() {}

  public static JsonArray json(List<PlaceOrder.Line> lines) {
    JsonArrayBuilder array = JSON.createArrayBuilder();
    for (PlaceOrder.Line line : lines) {
      array.add(JSON.createObjectBuilder().add("sku", line.sku()).add("quantity", line.quantity()));
    }
    return array.build();
  }

  /** Reads the lines that a refund has stored; null stands for none. */
  public static List<PlaceOrder.Line> parse(String stored) {
    if (stored == null) {
      return List.of();
    }
    try (JsonReader reader = JSON.createReader(new StringReader(stored))) {
      return read(reader.readArray());
    }
  }

  public static List<PlaceOrder.Line> read(JsonArray json) {
    return json.getValuesAs(
        (JsonObject line) -> new PlaceOrder.Line(line.getString("sku"), line.getInt("quantity")));
  }
}
