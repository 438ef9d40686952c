package org.justonce.messaging;

import static org.justonce.text.SharedJson.JSON;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Instant;
import org.justonce.log.CallContext;
import org.justonce.messaging.outbox.EventOwner;
import org.justonce.messaging.outbox.OutboxTable;
import org.justonce.messaging.outbox.RelayWakeUp;
import org.justonce.platform.SqlChange;
import org.justonce.sql.Identifiers;
import org.justonce.sql.LayersUnit;

/** Where events wait in the database: an event exists exactly if what it tells was committed. */
@ApplicationScoped
public class Outbox {

  @Inject @LayersUnit private EntityManager entityManager;

  @Inject private RelayWakeUp relay;
  @Inject private EventOwner owner;
  @Inject private OutboxTable table;

  /** For the container. */
  public Outbox() {}

  Outbox(EntityManager entityManager, RelayWakeUp relay, EventOwner owner) {
    this.entityManager = entityManager;
    this.relay = relay;
    this.owner = owner;
    this.table = new OutboxTable();
  }

  private static final String INSERT =
      """
      INSERT INTO outbox
        (id, stream, sequence, type, payload, trace_context, created_at, claimed_by)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?)""";

  /**
   * Appends an event to its stream. It belongs to the trace of what the thread is working on.
   *
   * <p>Transaction: mandatory, the one that makes the event true.
   *
   * @param stream what the events of one order share, 1 to 64 characters
   * @param sequence from 1, without gaps, assigned under the lock of the stream's subject
   * @param type in the past tense, for example {@code order.paid}
   * @param occurredAt when it happened
   * @param data the event's own members
   * @throws IllegalArgumentException when any string of the event has half a surrogate pair
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public void append(
      String stream, int sequence, String type, Instant occurredAt, JsonObject data) {
    persist(event(stream, sequence, type, occurredAt, data));
  }

  /**
   * As {@link #append}, for another destination than {@code justonce.outbox.topic}. The event names
   * it in its field {@code destination}.
   *
   * @param destination {@code queue:} or {@code topic:}, and its name at the broker
   * @throws IllegalArgumentException for another form
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public void appendTo(
      String destination,
      String stream,
      int sequence,
      String type,
      Instant occurredAt,
      JsonObject data) {
    persist(event(stream, sequence, type, occurredAt, data).boundFor(destination));
  }

  private void persist(WaitingEvent event) {
    event.requireWellFormed();
    relay.afterCommit(event.id());
    entityManager.persist(
        new OutboxEvent(
            event.id(),
            event.stream(),
            event.sequence(),
            event.type(),
            event.payload(),
            event.traceContext(),
            event.createdAt(),
            owner.reservation()));
  }

  /**
   * The statement that does what {@link #append} does, for a caller that runs it in this
   * transaction together with others.
   *
   * <p>Transaction: mandatory.
   *
   * @param event made by {@link #event}
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public SqlChange appending(WaitingEvent event) {
    event.requireWellFormed();
    relay.afterCommit(event.id());
    return SqlChange.of(
        INSERT,
        event.id(),
        event.stream(),
        event.sequence(),
        event.type(),
        event.payload(),
        event.traceContext(),
        Timestamp.from(event.createdAt()),
        table.mayBeShared() ? owner.reservation() : null);
  }

  /** A new event, which is not appended yet. Parameters as of {@link #append}. */
  public static WaitingEvent event(
      String stream, int sequence, String type, Instant occurredAt, JsonObject data) {
    return event(Identifiers.next(), stream, sequence, type, occurredAt, data);
  }

  /**
   * A new event with an id of the caller's choice, for {@link #appending}.
   *
   * @param id a UUID version 7 in small letters, whose time is not in the future
   */
  public static WaitingEvent event(
      String id, String stream, int sequence, String type, Instant occurredAt, JsonObject data) {
    JsonObject payload =
        JSON.createObjectBuilder()
            .add("id", id)
            .add("type", type)
            .add("timestamp", occurredAt.toString())
            .add("sequence", sequence)
            .add("data", data)
            .build();
    String trace = CallContext.current().trace().stored();
    return new WaitingEvent(id, stream, sequence, type, payload.toString(), trace, occurredAt);
  }
}
