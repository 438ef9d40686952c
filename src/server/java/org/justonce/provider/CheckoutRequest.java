package org.justonce.provider;

import jakarta.json.JsonObject;
import java.time.Instant;
import org.justonce.node.json.StoredJson;

/**
 * A request to a provider for a page on which the customer pays an order. It is the same each time
 * an attempt is sent, since providers reject a different request under a known key.
 *
 * @param key the idempotency key of the attempt
 * @param body provider-neutral JSON with the fields {@code orderId}, {@code amountMinor}, {@code
 *     currency}, and optionally {@code returnUrl}, {@code cancelUrl}, {@code locale} and {@code
 *     capture}
 * @param begunAt when the attempt was first sent
 * @param orderReference the shop's number of the order; null for none
 * @param orderExpiresAt until when the order waits for its payment
 * @param installationId the id by which this Justonce deployment recognizes its own payments
 */
public record CheckoutRequest(
    String key,
    String body,
    Instant begunAt,
    String orderReference,
    Instant orderExpiresAt,
    String installationId) {

  public JsonObject parseBody() {
    return StoredJson.parseObject(body);
  }
}
