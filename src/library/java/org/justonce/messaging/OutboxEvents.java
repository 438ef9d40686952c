package org.justonce.messaging;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import jakarta.transaction.Transactional;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.messaging.outbox.EventOwner;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;
import org.justonce.sql.LayersUnit;
import org.justonce.sql.ListQuery;
import org.justonce.sql.StoredInstant;
import org.justonce.text.Sha256;

/** The events of the outbox as operators see them; {@link EventParking} keeps them back. */
@ApplicationScoped
public class OutboxEvents {

  private static final String COLUMNS =
      """
      SELECT e.id, e.stream, e.sequence, e.type, e.created_at, e.sent_at, e.parked_at,
        CASE WHEN NOT %s THEN e.claimed_by END, e.claimed_until, CURRENT_TIMESTAMP, e.dropped
      FROM outbox e"""
          .formatted(EventOwner.IS_UNCLAIMED);

  @Inject @LayersUnit private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  OutboxEvents() {}

  /** On the given entity manager. */
  OutboxEvents(EntityManager entityManager) {
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
  }

  /** In which order events are listed. */
  public enum Order {
    NEWEST(" DESC"),
    OLDEST("");

    private final String direction;

    Order(String direction) {
      this.direction = direction;
    }

    private String[] of(Stream<String> columns) {
      return columns.map(column -> column + direction).toArray(String[]::new);
    }
  }

  /**
   * A page of events, by their ids. Reads without waiting for anybody.
   *
   * <p>Transaction: required.
   *
   * @param after the id of the last event of the page before; null for the first page
   * @param limit at least 1
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public List<StoredEvent> list(EventFilter filter, Order order, String after, int limit) {
    return page(filter, order, List.of("e.id"), after == null ? null : List.of(after), limit);
  }

  /**
   * As {@link #list}, by the time at which the events happened, for ids that do not grow with it. A
   * large table needs an index on (created_at, id).
   */
  @Transactional
  public List<StoredEvent> listByTime(EventFilter filter, Order order, String after, int limit) {
    List<Object> last =
        after == null
            ? null
            : List.of(
                find(after).map(StoredEvent::createdAt).orElseGet(() -> Identifiers.timeOf(after)),
                after);
    return page(filter, order, List.of("e.created_at", "e.id"), last, limit);
  }

  private List<StoredEvent> page(
      EventFilter filter, Order order, List<String> key, List<Object> last, int limit) {
    StoredEvent.State state = filter.state();
    ListQuery query =
        new ListQuery(COLUMNS)
            .and(state == null ? null : state.condition())
            .and(
                "e.stream = ?", filter.stream() == null ? null : Outbox.storedName(filter.stream()))
            .and("e.type = ?", filter.type())
            .orderBy(order.of(key.stream()))
            .after(last, values -> values);
    if (state != null && state.isPending()) {
      // the order of the index that finds them
      query.orderBy(order.of(Stream.concat(Stream.of("e.sent_at"), key.stream())));
    }
    return read(query, database.withoutWaiting(), limit);
  }

  private List<StoredEvent> read(ListQuery query, String end, int limit) {
    return query.columns(entityManager, database, limit, end).stream()
        .map(OutboxEvents::of)
        .collect(Collectors.toList());
  }

  private static StoredEvent of(Object[] row) {
    Instant sentAt = instant(row[5]);
    Instant parkedAt = sentAt == null ? instant(row[6]) : null;
    Instant claimedUntil = instant(row[8]);
    boolean claimed =
        row[7] != null && claimedUntil != null && claimedUntil.isAfter(instant(row[9]));
    StoredEvent.State state =
        row[10] instanceof String dropped
            ? StoredEvent.State.valueOf(dropped)
            : state(sentAt, parkedAt, claimed);
    boolean beingSent = state == StoredEvent.State.BEING_SENT;
    return new StoredEvent(
        (String) row[0],
        (String) row[1],
        ((Number) row[2]).intValue(),
        (String) row[3],
        state,
        beingSent ? (String) row[7] : null,
        beingSent ? claimedUntil : null,
        instant(row[4]),
        state == StoredEvent.State.SENT ? sentAt : null,
        parkedAt);
  }

  private static StoredEvent.State state(Instant sentAt, Instant parkedAt, boolean claimed) {
    if (sentAt != null) {
      return StoredEvent.State.SENT;
    }
    if (parkedAt != null) {
      return StoredEvent.State.PARKED;
    }
    return claimed ? StoredEvent.State.BEING_SENT : StoredEvent.State.WAITING;
  }

  private static Instant instant(Object column) {
    return StoredInstant.ofResult(column);
  }

  /**
   * The event with this id, if there is one. Transaction: required.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public Optional<StoredEvent> find(String id) {
    return byId(id, database.withoutWaiting());
  }

  /** As it is committed: what is decided by it must not be undone by others. */
  Optional<StoredEvent> committed(String id) {
    return byId(id, "");
  }

  private Optional<StoredEvent> byId(String id, String end) {
    return read(new ListQuery(COLUMNS).andAll("e.id = ?", List.of(id)), end, 1).stream()
        .findFirst();
  }

  /**
   * Returns the destination and the failed attempts of these events, by their ids. An event that
   * has been purged meanwhile is left out. Transaction: required.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public Map<String, StoredEvent.Sending> sending(List<StoredEvent> events) {
    if (events.isEmpty()) {
      return Map.of();
    }
    return new ListQuery("SELECT e.id, e.destination, e.attempts, e.last_error FROM outbox e")
            .and("e.id IN (?)", events.stream().map(StoredEvent::id).toList())
            .rows(
                database,
                row ->
                    Map.entry(
                        row.getString(1),
                        new StoredEvent.Sending(row.getString(2), row.getInt(3), row.getString(4))),
                events.size())
            .stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /**
   * How the body of an event looks from outside; empty when there is no such event. Transaction:
   * required.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public Optional<StoredEvent.Payload> payload(String id) {
    database.connect();
    return entityManager
        .createQuery("SELECT e.payload FROM OutboxEvent e WHERE e.id = :id", String.class)
        .setParameter("id", id)
        .getResultStream()
        .findFirst()
        .map(
            text ->
                new StoredEvent.Payload(
                    text.getBytes(StandardCharsets.UTF_8).length, Sha256.hex(text)));
  }

  /**
   * The first parked event before an unsent one in its stream, for which that one waits.
   * Transaction: required.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public Optional<String> waitsFor(StoredEvent event) {
    if (!event.isPending()) {
      return Optional.empty();
    }
    return firstId(
        " AND e.sequence < ? AND e.parked_at IS NOT NULL", event.stream(), event.sequence());
  }

  /** The id of the first unsent event of a stream; empty when all are sent. */
  Optional<String> head(String stream) {
    return firstId("", stream);
  }

  /** The first unsent event of a stream that also meets the condition. */
  private Optional<String> firstId(String condition, Object... values) {
    database.connect();
    Query query =
        entityManager.createNativeQuery(
            """
            SELECT e.id FROM outbox e WHERE e.stream = ? AND e.sent_at IS NULL%s
            ORDER BY e.sequence%s"""
                .formatted(condition, database.firstRows(1)));
    for (int i = 0; i < values.length; i++) {
      query.setParameter(i + 1, values[i]);
    }
    List<?> found = query.getResultList();
    return found.isEmpty() ? Optional.empty() : Optional.of((String) found.get(0));
  }
}
