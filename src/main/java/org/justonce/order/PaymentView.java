package org.justonce.order;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import org.justonce.application.json.NullableText;
import org.justonce.application.paging.ListCursor;
import org.justonce.order.value.ResolutionAction;

/**
 * A payment as operators see it: applied, or unapplied with what has become of it.
 *
 * @param json the representation
 * @param cursor the payment's place in the list
 */
public record PaymentView(JsonObject json, ListCursor cursor) {

  /** Without the event that was received, which may be long. */
  public static PaymentView of(Payment payment) {
    return view(payment, json(payment));
  }

  /** With the event that was received, where the door keeps it. */
  public static PaymentView withEvent(Payment payment) {
    return view(payment, json(payment).add("rawEvent", NullableText.of(payment.rawEvent())));
  }

  private static PaymentView view(Payment payment, JsonObjectBuilder json) {
    return new PaymentView(json.build(), new ListCursor(payment.recordedAt(), payment.id()));
  }

  private static JsonObjectBuilder json(Payment payment) {
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("id", payment.id())
            .add("status", payment.status().name())
            .add("provider", payment.provider())
            .add("providerRef", NullableText.of(payment.reportedRef()))
            .add("bookedRef", NullableText.of(payment.isShare() ? payment.providerRef() : null))
            .add(
                "amountMinor",
                payment.amountMinor() == null
                    ? JsonValue.NULL
                    : JSON.createValue(payment.amountMinor()))
            .add("currency", NullableText.of(payment.currency()))
            .add("reason", NullableText.of(payment.reason()))
            .add("claimedOrderId", NullableText.of(payment.claimedOrderId()))
            .add("orderId", NullableText.of(payment.orderId()))
            .add("door", payment.door().name())
            .add("recordedAt", payment.recordedAt().toString())
            .add(
                "resolution",
                payment.resolution().map(a -> resolution(payment, a)).orElse(JsonValue.NULL));
    return payment.splitFrom() == null ? json : json.add("splitFrom", payment.splitFrom());
  }

  private static JsonValue resolution(Payment payment, ResolutionAction action) {
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("action", action.wireName())
            .add("by", payment.resolvedBy())
            .add("at", payment.resolvedAt().toString())
            .add("note", payment.resolutionNote());
    if (payment.settledAs() != null) {
      json.add("settledAs", payment.settledAs().id());
    }
    return json.build();
  }
}
