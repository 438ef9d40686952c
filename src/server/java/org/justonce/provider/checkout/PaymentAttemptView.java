package org.justonce.provider.checkout;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.time.Instant;
import org.justonce.text.NullableText;

/**
 * An attempt to pay an order at a provider, as the admin API and the console show it.
 *
 * @param attempt counts from 1 for each order and provider
 * @param providerPaymentId the provider's id of the checkout session; null if none is known
 * @param endedAt null while the attempt is in progress, as is {@code endReason}
 */
public record PaymentAttemptView(
    String provider,
    int attempt,
    Instant begunAt,
    String providerPaymentId,
    Instant endedAt,
    String endReason) {

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("provider", provider)
        .add("attempt", attempt)
        .add("begunAt", begunAt.toString())
        .add("providerPaymentId", NullableText.of(providerPaymentId))
        .add("endedAt", NullableText.of(endedAt))
        .add("endReason", NullableText.of(endReason))
        .build();
  }
}
