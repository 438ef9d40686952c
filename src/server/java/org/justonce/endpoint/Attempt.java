package org.justonce.endpoint;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.justonce.text.NullableText;

/**
 * One attempt to deliver an event to a webhook endpoint.
 *
 * @param status the HTTP status; null if there was no response
 * @param response the first kilobyte of the response body, or the reason why there was no response
 * @param retryAfter the delay that the endpoint requested with {@code Retry-After}; not stored
 */
public record Attempt(
    String id,
    String eventId,
    Instant triedAt,
    int durationMs,
    Integer status,
    String response,
    Duration retryAfter) {

  Attempt(
      String id, String eventId, Instant triedAt, int durationMs, Integer status, String response) {
    this(id, eventId, triedAt, durationMs, status, response, Duration.ZERO);
  }

  public boolean isSuccessful() {
    return status != null && status / 100 == 2;
  }

  /** Whether the failure seems unrelated to the event: no response, 429, or 502 to 504. */
  boolean looksLikeAnOutage() {
    return status == null || status == 429 || (status >= 502 && status <= 504);
  }

  boolean isGone() {
    return Objects.equals(status, 410);
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("eventId", eventId)
        .add("triedAt", triedAt.toString())
        .add("durationMs", durationMs)
        .add("status", status == null ? JsonValue.NULL : JSON.createValue(status.intValue()))
        .add("answer", NullableText.of(status == null ? null : response))
        .add("failure", NullableText.of(status == null ? response : null))
        .build();
  }
}
