package org.justonce.catalogue;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import org.justonce.application.json.NullableText;

/**
 * A product as the API shows it.
 *
 * @param sku its place in the list, too
 * @param json the representation
 */
public record ProductView(String sku, JsonObject json) {

  static ProductView of(Product product, StockLevel level) {
    return new ProductView(
        product.sku(),
        JSON.createObjectBuilder()
            .add("sku", product.sku())
            .add("name", NullableText.of(product.name()))
            .add("currency", product.currency())
            .add("priceMinor", product.priceMinor())
            .add("available", level.available())
            .add("reserved", level.reserved())
            .add("sold", level.sold())
            .add("withdrawn", product.isWithdrawn())
            .add("trackStock", product.tracksStock())
            .build());
  }
}
