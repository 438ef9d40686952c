package org.justonce.idempotency.administration;

import java.time.Instant;
import java.util.Optional;
import org.justonce.idempotency.RecordId;

/**
 * What an operator may know of a record: never its answer, only how that looks from outside.
 *
 * @param state by the database's clock
 * @param owner names the run that holds the key; null when none does
 * @param leaseUntil null without a lease
 * @param status of the answer; null before it
 * @param bodyBytes how long the answer's body is; null before the answer and without a body
 * @param completedAt null before the answer
 */
public record StoredRecord(
    RecordId id,
    String fingerprint,
    State state,
    String owner,
    Instant leaseUntil,
    Integer status,
    Long bodyBytes,
    Instant createdAt,
    Instant completedAt,
    Instant expiresAt) {

  /** What a record stands for at this moment. */
  public enum State {
    /** Held by a lease that is alive: retries get 409 {@code idempotency-request-in-progress}. */
    RUNNING("r.lease_until > CURRENT_TIMESTAMP"),

    /**
     * Its lease is over and there is no answer: the next retry of the same request runs the
     * operation, any other request gets 409 {@code idempotency-key-reused}.
     */
    ABANDONED(
        "r.lease_until <= CURRENT_TIMESTAMP AND r.state = 'PROCESSING'"
            + " AND r.expires_at > CURRENT_TIMESTAMP"),

    /** Answered: retries get the answer. */
    COMPLETED("r.state = 'COMPLETED' AND r.expires_at > CURRENT_TIMESTAMP"),

    /** Counts as absent and waits for the purge: the key is new. */
    EXPIRED(
        "r.expires_at <= CURRENT_TIMESTAMP"
            + " AND (r.lease_until IS NULL OR r.lease_until <= CURRENT_TIMESTAMP)");

    private final String condition;

    State(String condition) {
      this.condition = condition;
    }

    /** SQL for the rows, called {@code r}, that are in this state. */
    String condition() {
      return condition;
    }

    static State of(boolean answered, Instant leaseUntil, Instant expiresAt, Instant now) {
      if (leaseUntil != null && leaseUntil.isAfter(now)) {
        return RUNNING;
      }
      if (!expiresAt.isAfter(now)) {
        return EXPIRED;
      }
      return answered ? COMPLETED : ABANDONED;
    }
  }

  /** Where the page behind this record begins. */
  public RecordCursor cursor() {
    return new RecordCursor(expiresAt, id);
  }

  Optional<String> holder() {
    return Optional.ofNullable(owner);
  }
}
