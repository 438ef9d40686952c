package org.justonce.provider.stripe;

import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.Instant;
import java.util.Set;

/** Reads fields of Stripe's objects, which differ between API versions. */
final class StripeFields {

  private StripeFields() {}

  /** Returns a nested object, or an empty object if it is absent. */
  static JsonObject object(JsonObject parent, String name) {
    return parent.get(name) instanceof JsonObject child ? child : JsonValue.EMPTY_JSON_OBJECT;
  }

  /** Returns a string field, or null if it is absent. */
  static String text(JsonObject parent, String name) {
    return parent.get(name) instanceof JsonString text ? text.getString() : null;
  }

  /** Returns a field of epoch seconds, plus the offset, in ISO 8601; null if it is absent or 0. */
  static String time(JsonObject parent, String name, int offsetMs) {
    Instant time = instant(parent, name);
    return time == null ? null : time.plusMillis(offsetMs).toString();
  }

  /** Returns a field of epoch seconds; null if it is absent or 0. */
  static Instant instant(JsonObject parent, String name) {
    return parent.get(name) instanceof JsonNumber second
            && second.longValue() > 0
            && second.longValue() < Instant.MAX.getEpochSecond()
        ? Instant.ofEpochSecond(second.longValue())
        : null;
  }

  /** Whether a cancelled payment intent expired. API versions name this reason differently. */
  static boolean hasExpired(JsonObject intent) {
    return Set.of("automatic", "expired").contains(intent.getString("cancellation_reason", ""));
  }

  /** Whether a refund object only represents the release of an expired card authorization. */
  static boolean isExpiredHoldRelease(JsonObject refund) {
    return "expired_uncaptured_charge".equals(text(refund, "reason"));
  }
}
