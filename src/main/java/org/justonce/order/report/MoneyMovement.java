package org.justonce.order.report;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Instant;
import org.justonce.application.json.NullableText;
import org.justonce.application.paging.ListCursor;

/**
 * A payment that arrived, a refund or a dispute.
 *
 * @param id of the payment, refund or dispute
 * @param at when it was first told
 * @param state as it is now
 * @param providerRef the provider's name of the payment; null when it is not readable
 * @param backRef the provider's name of the refund or dispute; null for none
 * @param orderId the order whose money it is; null for none
 * @param amountMinor null when it is not readable
 * @param currency null when it is not readable
 */
public record MoneyMovement(
    String id,
    Instant at,
    MoneyState state,
    String provider,
    String providerRef,
    String backRef,
    String orderId,
    Long amountMinor,
    String currency) {

  /** Its place in the list of its day. */
  public ListCursor cursor() {
    return new ListCursor(at, id);
  }

  /** The sum in which it counts, as the API calls it; null for none. */
  public String countsAs() {
    return amountMinor == null ? null : state.figure().map(MoneyFigure::wireName).orElse(null);
  }

  /** As the API shows it. */
  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("at", at.toString())
        .add("type", state.type())
        .add("state", state.name())
        .add("countsAs", NullableText.of(countsAs()))
        .add("provider", provider)
        .add("providerRef", NullableText.of(providerRef))
        .add("refundOrDisputeRef", NullableText.of(backRef))
        .add("orderId", NullableText.of(orderId))
        .add("amountMinor", amountMinor == null ? JsonValue.NULL : JSON.createValue(amountMinor))
        .add("currency", NullableText.of(currency))
        .build();
  }
}
