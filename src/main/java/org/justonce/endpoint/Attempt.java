package org.justonce.endpoint;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.justonce.application.json.NullableText;

/**
 * One try to deliver an event.
 *
 * @param status of the answer; null when there was none
 * @param answer the first kilobyte of its body, as text; without a status, why there was none
 * @param retryAfter how long the endpoint has asked to be left alone; it is not stored
 */
public record Attempt(
    String id,
    String eventId,
    Instant triedAt,
    int durationMs,
    Integer status,
    String answer,
    Duration retryAfter) {

  Attempt(
      String id, String eventId, Instant triedAt, int durationMs, Integer status, String answer) {
    this(id, eventId, triedAt, durationMs, status, answer, Duration.ZERO);
  }

  public boolean isTaken() {
    return status != null && status / 100 == 2;
  }

  /** No answer, or one that says nothing of the event: too many requests, or a proxy's error. */
  boolean looksLikeAnOutage() {
    return status == null || status == 429 || (status >= 502 && status <= 504);
  }

  boolean isGone() {
    return Objects.equals(status, 410);
  }

  /** As the API shows it. */
  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("eventId", eventId)
        .add("triedAt", triedAt.toString())
        .add("durationMs", durationMs)
        .add("status", status == null ? JsonValue.NULL : JSON.createValue(status.intValue()))
        .add("answer", NullableText.of(status == null ? null : answer))
        .add("failure", NullableText.of(status == null ? answer : null))
        .build();
  }
}
