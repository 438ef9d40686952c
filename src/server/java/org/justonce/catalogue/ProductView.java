package org.justonce.catalogue;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import org.justonce.text.NullableText;

/** A product with its stock, as the API and the console show it. The name may be null. */
public record ProductView(
    String sku,
    String name,
    String currency,
    long priceMinor,
    StockLevel stock,
    boolean withdrawn,
    boolean trackStock) {

  static ProductView of(Product product, StockLevel stock) {
    return new ProductView(
        product.sku(),
        product.name(),
        product.currency(),
        product.priceMinor(),
        stock,
        product.isWithdrawn(),
        product.tracksStock());
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("sku", sku)
        .add("name", NullableText.of(name))
        .add("currency", currency)
        .add("priceMinor", priceMinor)
        .add("available", stock.available())
        .add("reserved", stock.reserved())
        .add("sold", stock.sold())
        .add("withdrawn", withdrawn)
        .add("trackStock", trackStock)
        .build();
  }
}
