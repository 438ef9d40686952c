package org.justonce.accounting.report;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Instant;
import org.justonce.node.paging.ListCursor;
import org.justonce.text.NullableText;

/**
 * A payment, refund or dispute in the daily report. The payment's reference, the amount and the
 * currency are null if the provider's event was unreadable.
 *
 * @param at when the movement was first reported
 * @param providerRef the provider's id of the payment
 * @param reversalRef the provider's id of the refund or dispute; null for none
 * @param orderId null if the money belongs to no order
 */
public record MoneyMovement(
    String id,
    Instant at,
    MovementState state,
    String provider,
    String providerRef,
    String reversalRef,
    String orderId,
    Long amountMinor,
    String currency) {

  public ListCursor cursor() {
    return new ListCursor(at, id);
  }

  /** Returns the JSON name of the report column that includes this movement; null for none. */
  public String reportColumnName() {
    return amountMinor == null
        ? null
        : state.reportColumn().map(ReportColumn::jsonName).orElse(null);
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("at", at.toString())
        .add("type", state.type())
        .add("state", state.name())
        .add("countsAs", NullableText.of(reportColumnName()))
        .add("provider", provider)
        .add("providerRef", NullableText.of(providerRef))
        .add("refundOrDisputeRef", NullableText.of(reversalRef))
        .add("orderId", NullableText.of(orderId))
        .add("amountMinor", amountMinor == null ? JsonValue.NULL : JSON.createValue(amountMinor))
        .add("currency", NullableText.of(currency))
        .build();
  }
}
