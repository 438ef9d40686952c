package org.justonce.endpoint;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.justonce.text.NullableText;

/**
 * A webhook endpoint: a URL to which a tenant's events are posted.
 *
 * @param events the event types that the endpoint subscribes to
 * @param disabledSince when the endpoint was switched off; null while it is enabled
 * @param oldestWaitingSince when the oldest pending event was queued; null if there is none
 */
public record Endpoint(
    String id,
    String tenant,
    String url,
    List<String> events,
    List<String> headerNames,
    State state,
    Instant createdAt,
    Instant disabledSince,
    Health health,
    Instant oldestWaitingSince) {

  /** Whether the endpoint receives events and, if not, why. */
  public enum State {
    ENABLED,
    /** Switched off by its tenant or an operator. */
    DISABLED,
    /** Switched off because it responded with 410. */
    GONE,
    /** Switched off because it failed for too long without a success. */
    GIVEN_UP,
    /** Hidden from API and console until it is purged. */
    DELETED
  }

  /**
   * The outcome of an endpoint's recent delivery attempts.
   *
   * @param failures the number of consecutive failures
   * @param failingSince the time of the first of these failures; null if there are none
   * @param pausedUntil the end of the endpoint's backoff; null unless it counts as down
   * @param lastSuccessAt when the endpoint last accepted an event; null if never
   */
  public record Health(
      int failures, Instant failingSince, Instant pausedUntil, Instant lastSuccessAt) {

    Health afterSuccess(Instant now) {
      return new Health(0, null, null, now);
    }

    Health afterFailure(Attempt attempt, Instant now, DeliveryRules rules) {
      Duration backoff =
          Collections.max(
              List.of(
                  rules.endpointBackoff(failures + 1, attempt),
                  attempt.retryAfter(),
                  isPausedAt(now) ? Duration.between(now, pausedUntil) : Duration.ZERO));
      return new Health(
          failures + 1,
          failingSince == null ? now : failingSince,
          backoff.isZero() ? null : now.plus(backoff),
          lastSuccessAt);
    }

    Health withoutFailures() {
      return new Health(0, null, null, lastSuccessAt);
    }

    /** Allows an attempt now. The result of {@link #isDown} does not change. */
    Health withBackoffEnded(Instant now) {
      return new Health(failures, failingSince, isDown() ? now : null, lastSuccessAt);
    }

    boolean isDown() {
      return pausedUntil != null;
    }

    boolean isPausedAt(Instant now) {
      return pausedUntil != null && pausedUntil.isAfter(now);
    }
  }

  public boolean isEnabled() {
    return state == State.ENABLED;
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("tenant", tenant)
        .add("url", url)
        .add("events", JSON.createArrayBuilder(events))
        .add("headerNames", JSON.createArrayBuilder(headerNames))
        .add("state", state.name())
        .add("createdAt", createdAt.toString())
        .add("offSince", NullableText.of(disabledSince))
        .add("failingSince", NullableText.of(health.failingSince()))
        .add("lastTakenAt", NullableText.of(health.lastSuccessAt()))
        .add("oldestWaitingSince", NullableText.of(oldestWaitingSince))
        .build();
  }
}
