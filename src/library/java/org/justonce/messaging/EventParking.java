package org.justonce.messaging;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.util.Optional;
import java.util.function.Consumer;
import org.justonce.messaging.outbox.EventOwner;
import org.justonce.messaging.outbox.EventRetried;
import org.justonce.messaging.outbox.OutboxClaims;
import org.justonce.platform.Database;

/**
 * Keeps events of the outbox back, lets them go again, and discards them.
 *
 * <p>Whoever parks or retries takes the head of the event's stream first, as a relay does to claim
 * it: one statement, whose row count tells whether a relay has it. So of an operator and a relay
 * one comes first, and the other sees what it has done. If a relay sends the head in between, the
 * stream has a new head, and the method starts again.
 */
@ApplicationScoped
public class EventParking {

  @Inject private OutboxEvents events;
  @Inject private Database database;

  /** What wakes the relay when the transaction commits. */
  private Consumer<EventRetried> retried = event -> {};

  /** For the container. */
  EventParking() {}

  @Inject
  void wakeBy(Event<EventRetried> events) {
    retried = events::fire;
  }

  /** On the given entity manager; wakes nobody. */
  EventParking(EntityManager entityManager) {
    this.events = new OutboxEvents(entityManager);
    this.database = new Database(entityManager);
  }

  /**
   * What has become of a retry.
   *
   * @param waitsFor the first parked event before it in its stream, which has to be retried first;
   *     null when there is none, or the event is being sent or sent
   * @param changed whether the event's state has changed, so that the retry belongs in an audit log
   */
  public record Retry(Outcome outcome, String waitsFor, boolean changed) {

    /** What happens to the event. */
    public enum Outcome {
      /** It is not parked, has no backoff, and no relay has it: the next scan finds it. */
      RETRIED,
      /** It is not parked, but an event before it is: it waits for that one. */
      BEHIND_PARKED,
      /** It is not parked, and a relay has its stream; nothing was changed. */
      BEING_SENT,
      /** The broker has it; nothing was changed. */
      ALREADY_SENT,
      /** There is no such event, or it was discarded or has expired. */
      UNKNOWN
    }
  }

  /** What has become of the wish to park an event. */
  public enum Parking {
    /** It is not sent, nor what comes after it in its stream, until it is retried. */
    PARKED,
    /** It was so before; nothing was changed. */
    ALREADY_PARKED,
    /** A relay has its stream, and may be sending it; nothing was changed. */
    CLAIMED,
    /** The broker has it; nothing was changed. */
    ALREADY_SENT,
    /** There is no such event, or it was discarded or has expired. */
    UNKNOWN
  }

  /** What has become of the wish to discard an event. */
  public enum Discard {
    /** It is not sent, and the later events of its stream no longer wait for it. */
    DISCARDED,
    /** It was discarded before, or has expired; nothing was changed. */
    ALREADY_DROPPED,
    /** An earlier event of its stream waits; nothing was changed. */
    BEHIND_ANOTHER,
    /** A relay may be sending it; nothing was changed. */
    CLAIMED,
    /** The broker has it; nothing was changed. */
    ALREADY_SENT,
    /** There is no such event. */
    UNKNOWN
  }

  /**
   * Lets a relay send an event: unparks it, and clears {@code claimed_until}, which holds the
   * backoff of its stream after a rejection by the broker. This node's relay wakes at the commit.
   *
   * <p>Transaction: required. A relay that has its stream keeps it, and sends as far as it has seen
   * the stream; what is no longer parked comes with the look after that.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public Retry retry(String id) {
    for (Optional<StoredEvent> found = undropped(id); ; found = undropped(id)) {
      if (found.isEmpty()) {
        return new Retry(Retry.Outcome.UNKNOWN, null, false);
      }
      StoredEvent event = found.get();
      if (event.sentAt() != null) {
        return new Retry(Retry.Outcome.ALREADY_SENT, null, false);
      }
      Optional<String> head = events.head(event.stream());
      if (head.isEmpty()) {
        continue;
      }
      boolean taken = take(head.get(), EventOwner.UNCLAIM + ", claimed_until = NULL");
      boolean unparked = unpark(id);
      if (taken || unparked) {
        retried.accept(new EventRetried(id));
        String waitsFor = events.waitsFor(event).orElse(null);
        return waitsFor == null
            ? new Retry(Retry.Outcome.RETRIED, null, true)
            : new Retry(Retry.Outcome.BEHIND_PARKED, waitsFor, unparked);
      }
      if (head.equals(events.head(event.stream()))) {
        return new Retry(Retry.Outcome.BEING_SENT, null, false);
      }
    }
  }

  /**
   * Keeps an event from being sent, and with it what comes after it in its stream, until it is
   * retried. What comes before it is sent. It is never purged.
   *
   * <p>Transaction: required. A relay whose claim was over before may still send it, if it was
   * paused; then it is sent, and no longer parked.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public Parking park(String id) {
    for (Optional<StoredEvent> found = undropped(id); ; found = undropped(id)) {
      if (found.isEmpty()) {
        return Parking.UNKNOWN;
      }
      StoredEvent event = found.get();
      if (event.sentAt() != null) {
        return Parking.ALREADY_SENT;
      }
      if (event.parkedAt() != null) {
        return Parking.ALREADY_PARKED;
      }
      Optional<String> head = events.head(event.stream());
      if (head.isEmpty()) {
        continue;
      }
      if (take(head.get(), EventOwner.UNCLAIM)) {
        if (markParked(id)) {
          return Parking.PARKED;
        }
      } else if (head.equals(events.head(event.stream()))) {
        return Parking.CLAIMED;
      }
    }
  }

  /**
   * Gives up the first waiting event of a stream. Its row stays as long as that of a sent event. If
   * an earlier attempt ended without the broker's response, the broker may have it all the same.
   *
   * <p>Transaction: required.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public Discard discard(String id) {
    Optional<StoredEvent> found = events.committed(id);
    boolean isHead = found.flatMap(event -> events.head(event.stream())).equals(Optional.of(id));
    if (isHead && take(id, OutboxClaims.endOfWait(database) + ", dropped = 'DISCARDED'")) {
      retried.accept(new EventRetried(id));
      return Discard.DISCARDED;
    }
    return events
        .committed(id)
        .map(
            event ->
                switch (event.state()) {
                  case SENT -> Discard.ALREADY_SENT;
                  case DISCARDED, EXPIRED -> Discard.ALREADY_DROPPED;
                  case WAITING, BEING_SENT, PARKED ->
                      isHead ? Discard.CLAIMED : Discard.BEHIND_ANOTHER;
                })
        .orElse(Discard.UNKNOWN);
  }

  private Optional<StoredEvent> undropped(String id) {
    return events.committed(id).filter(event -> event.isPending() || event.sentAt() != null);
  }

  /** Until the transaction ends no relay claims the stream, unless one has it already. */
  private boolean take(String head, String change) {
    return database.execute(
            """
            UPDATE outbox SET %s WHERE id = ? AND sent_at IS NULL
              AND (%s OR claimed_until IS NULL OR claimed_until <= %s)"""
                .formatted(change, EventOwner.IS_UNCLAIMED, database.now()),
            head)
        == 1;
  }

  private boolean markParked(String id) {
    return database.execute(
            "UPDATE outbox SET parked_at = %s WHERE id = ? AND sent_at IS NULL AND parked_at IS NULL"
                .formatted(database.now()),
            id)
        == 1;
  }

  private boolean unpark(String id) {
    return database.execute(
            "UPDATE outbox SET parked_at = NULL WHERE id = ? AND sent_at IS NULL AND parked_at IS NOT NULL",
            id)
        == 1;
  }
}
