package org.justonce.payment.hold;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Instant;
import org.justonce.node.json.StoredJson;
import org.justonce.text.NullableText;

/**
 * A card authorization hold, as the API and order events show it.
 *
 * @param captureBefore when the hold expires; null if the provider gave no deadline
 * @param captureMinor the amount to capture; null while no capture is requested
 * @param reason why the hold ended or its capture failed; null for none
 */
public record AuthorizationView(
    AuthorizationStatus status,
    long amountMinor,
    Instant captureBefore,
    String provider,
    String providerRef,
    Long captureMinor,
    String reason) {

  public static AuthorizationView of(PaymentAuthorization hold) {
    AuthorizationSnapshot state = hold.snapshot();
    return new AuthorizationView(
        state.status(),
        hold.asPayment().amountMinor(),
        state.hold().captureBefore(),
        hold.asPayment().provider(),
        state.providerRef(),
        state.captureMinor() == 0 ? null : state.captureMinor(),
        hold.reason());
  }

  /** Reads the column in which {@link #json} was stored. */
  public static AuthorizationView parse(String column) {
    JsonObject json = StoredJson.parseObject(column);
    return new AuthorizationView(
        AuthorizationStatus.valueOf(json.getString("status")),
        json.getJsonNumber("amountMinor").longValueExact(),
        json.isNull("captureBefore") ? null : Instant.parse(json.getString("captureBefore")),
        json.getString("provider"),
        json.getString("providerRef"),
        json.get("captureMinor") instanceof JsonNumber amount ? amount.longValueExact() : null,
        json.getString("reason", null));
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("status", status.name())
        .add("amountMinor", amountMinor)
        .add("captureBefore", NullableText.of(captureBefore))
        .add("provider", provider)
        .add("providerRef", providerRef)
        .add("captureMinor", captureMinor == null ? JsonValue.NULL : JSON.createValue(captureMinor))
        .add("reason", NullableText.of(reason))
        .build();
  }
}
