package org.justonce.it.orders;

import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Site;

/** A product of one test, which an operator manages through the API. */
record SaleProduct(Api operator, String sku) {

  /** Creates a product that costs {@link Api#PRICE}. */
  static SaleProduct create(Site app, int units) {
    SaleProduct product = new SaleProduct(app.as(Api.OPERATOR), "sale-" + UUID.randomUUID());
    product.put(terms("EUR", Api.PRICE)).send().assertStatus(201);
    product.operator.moveStock(product.sku, units, "first").send().assertStatus(201);
    return product;
  }

  static String terms(String currency, long priceMinor) {
    return "\"name\":\"Sale\",\"currency\":\"%s\",\"priceMinor\":%d"
        .formatted(currency, priceMinor);
  }

  /** The request that replaces the product by one with these JSON members. */
  Call put(String members) {
    return operator
        .call("PUT", path(), ("{" + members + "}").getBytes(StandardCharsets.UTF_8))
        .header("Content-Type", "application/json");
  }

  void setPrice(long priceMinor) {
    put(terms("EUR", priceMinor)).send().assertStatus(200);
  }

  void withdraw() {
    operator.call("DELETE", path(), new byte[0]).send().assertStatus(200);
  }

  /** The available, reserved and sold units. */
  List<Integer> level() {
    JsonObject product = operator.get(path()).send().json();
    return List.of(product.getInt("available"), product.getInt("reserved"), product.getInt("sold"));
  }

  /** The body of an order for one unit; a null reference is left out. */
  String orderBody(String reference) {
    String body = Api.orderBody(sku, 1);
    return reference == null ? body : "{\"reference\":\"" + reference + "\"," + body.substring(1);
  }

  private String path() {
    return "/api/v1/products/" + sku;
  }
}
