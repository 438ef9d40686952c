package org.justonce.order.command;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.justonce.node.json.RequestDocument;
import org.justonce.text.StoredText;

/**
 * A surcharge or discount on an order's total, such as postage or a voucher.
 *
 * @param label the text to display, 1 to 64 characters
 * @param amountMinor in minor units of the order's currency; below 0 for a discount; at most
 *     {@value #MAX_MINOR} either way
 */
public record Adjustment(
    @NotNull @Size(min = 1, max = 64) @StoredText String label,
    @Min(-Adjustment.MAX_MINOR) @Max(Adjustment.MAX_MINOR) long amountMinor) {

  private static final long MAX_MINOR = 1_000_000_000_000L;

  static Adjustment read(RequestDocument document) {
    return new Adjustment(document.text("label"), document.int64("amountMinor"));
  }

  /** The adjustments as they are stored, and as the API shows them. */
  public static JsonArray json(List<Adjustment> adjustments) {
    var array = JSON.createArrayBuilder();
    for (Adjustment adjustment : adjustments) {
      array.add(
          JSON.createObjectBuilder()
              .add("label", adjustment.label)
              .add("amountMinor", adjustment.amountMinor));
    }
    return array.build();
  }

  public static List<Adjustment> fromJson(JsonArray stored) {
    return stored.stream().map(JsonValue::asJsonObject).map(Adjustment::fromJson).toList();
  }

  private static Adjustment fromJson(JsonObject stored) {
    return new Adjustment(
        stored.getString("label"), stored.getJsonNumber("amountMinor").longValueExact());
  }
}
