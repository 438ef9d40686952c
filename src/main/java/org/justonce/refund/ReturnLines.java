package org.justonce.refund;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import java.util.List;
import org.justonce.order.command.PlaceOrder;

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

  public static List<PlaceOrder.Line> read(JsonArray json) {
    return json.getValuesAs(
        (JsonObject line) -> new PlaceOrder.Line(line.getString("sku"), line.getInt("quantity")));
  }
}
