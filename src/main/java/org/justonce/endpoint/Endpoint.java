package org.justonce.endpoint;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * An address to which a tenant's events are sent.
 *
 * @param events the types that it hears of
 * @param offSince null while it is enabled
 * @param oldestWaitingSince since when its oldest event waits; null when none does
 */
public record Endpoint(
    String id,
    String tenant,
    String url,
    List<String> events,
    List<String> headerNames,
    State state,
    Instant createdAt,
    Instant offSince,
    Health health,
    Instant oldestWaitingSince) {

  /** Whether it is sent anything, and why not. */
  public enum State {
    ENABLED,
    /** By its tenant or an operator. */
    DISABLED,
    /** It has answered 410. */
    GONE,
    /** It has failed for days without one success. */
    GIVEN_UP,
    /** Nobody sees it any more. */
    DELETED
  }

  /**
   * How the last tries went.
   *
   * @param failures in a row
   * @param failingSince the first of them; null when there is none
   * @param pausedUntil before which nothing is tried; null unless it counts as down
   * @param lastTakenAt null when it has never taken an event
   */
  public record Health(
      int failures, Instant failingSince, Instant pausedUntil, Instant lastTakenAt) {

    Health afterSuccess(Instant now) {
      return new Health(0, null, null, now);
    }

    Health afterFailure(Attempt attempt, Instant now, DeliveryRules rules) {
      Duration pause =
          Collections.max(
              List.of(
                  rules.pauseOfEndpoint(failures + 1, attempt),
                  attempt.retryAfter(),
                  isPausedAt(now) ? Duration.between(now, pausedUntil) : Duration.ZERO));
      return new Health(
          failures + 1,
          failingSince == null ? now : failingSince,
          pause.isZero() ? null : now.plus(pause),
          lastTakenAt);
    }

    /** Somebody has said that it works again. */
    Health afresh() {
      return new Health(0, null, null, lastTakenAt);
    }

    /** Its pause is over; if it counted as down, it still does. */
    Health woken(Instant now) {
      return new Health(failures, failingSince, isDown() ? now : null, lastTakenAt);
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

  /** As the API shows it. */
  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("tenant", tenant)
        .add("url", url)
        .add("events", JSON.createArrayBuilder(events))
        .add("headerNames", JSON.createArrayBuilder(headerNames))
        .add("state", state.name())
        .add("createdAt", createdAt.toString())
        .add("offSince", Columns.json(offSince))
        .add("failingSince", Columns.json(health.failingSince()))
        .add("lastTakenAt", Columns.json(health.lastTakenAt()))
        .add("oldestWaitingSince", Columns.json(oldestWaitingSince))
        .build();
  }
}
