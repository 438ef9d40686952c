package org.justonce.messaging;

import static org.justonce.text.SharedJson.JSON;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import org.justonce.log.CallContext;
import org.justonce.messaging.jms.Address;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.outbox.MessagePayload;
import org.justonce.messaging.outbox.OutboxBroker;
import org.justonce.messaging.outbox.OutboxStore;
import org.justonce.platform.SqlChange;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;
import org.justonce.text.Sha256;

/**
 * Stores JMS messages in the database, in the caller's transaction. A relay sends them after the
 * commit, so a message is sent exactly if what it tells was committed. After a crash it may be sent
 * again, with the same {@code messageId}.
 *
 * <p>{@link #send} takes a message of your own design. {@link #append} wraps an event in Justonce's
 * JSON envelope. When either throws, the transaction is rolled back.
 */
@ApplicationScoped
public class Outbox {

  /** The row's {@code type} of a message that is no event. */
  private static final String MESSAGE_TYPE = "message";

  /** Keeps the streams that the outbox numbers apart from those that callers number. */
  private static final String ORDER_KEY_PREFIX = "key:";

  @Inject private OutboxStore store;
  @Inject private OutboxBroker broker;

  /** For the container. */
  public Outbox() {}

  Outbox(OutboxStore store, OutboxBroker broker) {
    this.store = store;
    this.broker = broker;
  }

  /**
   * Sends the message once this transaction has committed.
   *
   * <p>Transaction: mandatory.
   *
   * @return the id of its row, which is also its message id unless you have set one
   * @throws IllegalArgumentException when any string of the message has half a surrogate pair
   * @throws IllegalStateException when the application has no connection factory for its
   *     destination
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public String send(OutboxMessage message) {
    String id = Identifiers.next();
    Instant now = StoredInstant.now();
    OutgoingMessage outgoing = message.withId(id);
    WaitingEvent row =
        new WaitingEvent(
            id,
            message.orderKey() == null ? id : storedName(ORDER_KEY_PREFIX + message.orderKey()),
            1,
            MESSAGE_TYPE,
            MessagePayload.write(outgoing, now),
            CallContext.current().trace().stored(),
            now);
    row.requireStorable();
    storeMessage(row, outgoing);
    return id;
  }

  /** Returns the name under which a stream is stored: a long order key is replaced by its hash. */
  static String storedName(String stream) {
    int prefix = ORDER_KEY_PREFIX.length();
    return stream.startsWith(ORDER_KEY_PREFIX) && stream.length() > WaitingEvent.MAX_NAME_LENGTH
        ? ORDER_KEY_PREFIX + Sha256.hex(stream).substring(0, WaitingEvent.MAX_NAME_LENGTH - prefix)
        : stream;
  }

  /**
   * Appends an event to its stream. It belongs to the trace of what the thread is working on.
   *
   * <p>Transaction: mandatory, the one that makes the event true.
   *
   * @param stream what the events of one order share, 1 to 64 characters
   * @param sequence from 1, without gaps, assigned under the lock of the stream's subject
   * @param type in the past tense, for example {@code order.paid}; up to 64 characters
   * @param occurredAt when it happened
   * @param data the event's own members
   * @throws IllegalArgumentException when the stream has this sequence number already, stream or
   *     type is too long, or any string of the event has half a surrogate pair
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public void append(
      String stream, int sequence, String type, Instant occurredAt, JsonObject data) {
    append(event(stream, sequence, type, occurredAt, data));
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
    append(event(stream, sequence, type, occurredAt, data).boundFor(Address.parse(destination)));
  }

  private void append(WaitingEvent event) {
    event.requireStorable();
    if (!storeEvent(event)) {
      throw new IllegalArgumentException(
          "The stream %s already has an event with the number %d."
              .formatted(event.stream(), event.sequence()));
    }
  }

  /** Internal: where {@link org.justonce.testing.RecordingOutbox} replaces the database. */
  protected void storeMessage(WaitingEvent row, OutgoingMessage message) {
    broker.requireRouteFor(message);
    if (row.stream().equals(row.id())) {
      store.insert(row);
    } else {
      store.insertLast(row);
    }
  }

  /** Internal, like {@link #storeMessage}. Returns false if the event's number is taken. */
  protected boolean storeEvent(WaitingEvent event) {
    return store.insert(event);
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
    event.requireStorable();
    return store.insertion(event);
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
