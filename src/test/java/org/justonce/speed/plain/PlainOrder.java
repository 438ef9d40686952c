package org.justonce.speed.plain;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.time.OffsetDateTime;

/** A single-line order of the benchmark baseline. Its JSON mirrors that of Justonce. */
record PlainOrder(
    String id,
    String status,
    String currency,
    long totalMinor,
    OffsetDateTime createdAt,
    OffsetDateTime expiresAt,
    String sku,
    int quantity,
    long unitPriceMinor) {

  /** Cached, because looking up the provider for each order would be slow. */
  private static final JsonProvider JSON = JsonProvider.provider();

  JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("status", status)
        .add("currency", currency)
        .add("totalMinor", totalMinor)
        .add(
            "lines",
            JSON.createArrayBuilder()
                .add(
                    JSON.createObjectBuilder()
                        .add("sku", sku)
                        .add("quantity", quantity)
                        .add("unitPriceMinor", unitPriceMinor)))
        .add("payment", JsonValue.NULL)
        .add("createdAt", createdAt.toInstant().toString())
        .add("expiresAt", expiresAt.toInstant().toString())
        .add("reference", JsonValue.NULL)
        .add("metadata", JsonValue.EMPTY_JSON_OBJECT)
        .add("adjustments", JsonValue.EMPTY_JSON_ARRAY)
        .add("partialPayments", false)
        .add("paidMinor", 0)
        .add("dueMinor", totalMinor)
        .add("refundedMinor", 0)
        .add("disputedMinor", 0)
        .build();
  }

  JsonObject eventPayload() {
    return JSON.createObjectBuilder()
        .add("orderId", id)
        .add("status", status)
        .add("totalMinor", totalMinor)
        .add("currency", currency)
        .build();
  }
}
