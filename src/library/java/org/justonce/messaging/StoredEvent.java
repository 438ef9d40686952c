package org.justonce.messaging;

import java.time.Instant;
import org.justonce.messaging.outbox.EventOwner;

/**
 * What an operator may know of an event: never its body.
 *
 * @param stream what it shares with the others of one order
 * @param sequence its place among them
 * @param type in the past tense
 * @param state by the database's clock
 * @param claimedBy the relay that has it; null unless it is being sent
 * @param claimedUntil when another relay may take it over; null unless it is being sent
 * @param createdAt when it happened
 * @param sentAt when a relay has noted that the broker has it; null before that, and if it was
 *     dropped
 * @param parkedAt since when it is parked; null when it is not
 */
public record StoredEvent(
    String id,
    String stream,
    int sequence,
    String type,
    State state,
    String claimedBy,
    Instant claimedUntil,
    Instant createdAt,
    Instant sentAt,
    Instant parkedAt) {

  /** Whether it is still to be sent, now or after a retry. */
  public boolean isPending() {
    return state.isPending();
  }

  /** What has become of an event up to this moment. */
  public enum State {
    /**
     * Not sent yet: for the next look of a relay, for the end of a rest after the broker has
     * refused it, or for an event before it in its stream.
     */
    WAITING(
        "e.sent_at IS NULL AND e.parked_at IS NULL AND ("
            + EventOwner.IS_UNCLAIMED
            + " OR e.claimed_until IS NULL OR e.claimed_until <= CURRENT_TIMESTAMP)"),

    /** The first unsent one of its stream, which a relay has claimed. */
    BEING_SENT(
        "e.sent_at IS NULL AND e.parked_at IS NULL AND NOT "
            + EventOwner.IS_UNCLAIMED
            + " AND e.claimed_until > CURRENT_TIMESTAMP"),

    /** Kept back by an operator, and with it what comes after it in its stream. */
    PARKED("e.sent_at IS NULL AND e.parked_at IS NOT NULL"),

    /** The broker has it. */
    SENT("e.sent_at IS NOT NULL AND e.dropped IS NULL"),

    /** An operator has decided that it is not sent. */
    DISCARDED("e.dropped = 'DISCARDED'"),

    /** Its time to live has ended before it was sent. */
    EXPIRED("e.dropped = 'EXPIRED'");

    private final String condition;

    State(String condition) {
      this.condition = condition;
    }

    boolean isPending() {
      return this == WAITING || this == BEING_SENT || this == PARKED;
    }

    /** SQL for the rows, called {@code e}, that are in this state. */
    String condition() {
      return condition;
    }
  }

  /**
   * Where an event goes, and how sending it has failed so far.
   *
   * @param destination such as {@code queue:orders}; null for {@code justonce.outbox.topic}
   * @param attempts how often a relay has failed to send it
   * @param lastError why the last of these attempts failed; null if none has
   */
  public record Sending(String destination, int attempts, String lastError) {}

  /**
   * How the body looks from outside.
   *
   * @param bytes its length in UTF-8
   * @param sha256 64 hexadecimal digits
   */
  public record Payload(int bytes, String sha256) {}
}
