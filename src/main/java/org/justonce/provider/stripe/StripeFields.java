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

  /** Empty when there is none. */
  static JsonObject object(JsonObject parent, String name) {
    return parent.get(name) instanceof JsonObject child ? child : JsonValue.EMPTY_JSON_OBJECT;
  }

  /** Null when there is none. */
  static String text(JsonObject parent, String name) {
    return parent.get(name) instanceof JsonString text ? text.getString() : null;
  }

  /** Stripe writes 0 for a time that there is not. */
  static String time(JsonObject parent, String name, int moreMs) {
    return parent.get(name) instanceof JsonNumber second
            && second.longValue() > 0
            && second.longValue() < Instant.MAX.getEpochSecond()
        ? Instant.ofEpochSecond(second.longValue()).plusMillis(moreMs).toString()
        : null;
  }

  /** Of an intent that is cancelled. API versions differ in the word. */
  static boolean hasLapsed(JsonObject intent) {
    return Set.of("automatic", "expired").contains(intent.getString("cancellation_reason", ""));
  }

  /** Whether a refund object only stands for a hold that has lapsed. */
  static boolean isOfLapse(JsonObject refund) {
    return "expired_uncaptured_charge".equals(text(refund, "reason"));
  }
}
