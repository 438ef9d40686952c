package org.justonce.messaging.outbox;

import java.sql.Timestamp;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import org.justonce.fixture.TestDatabase;
import org.justonce.messaging.EventFilter;
import org.justonce.messaging.EventParking;
import org.justonce.messaging.OutboxEvents;
import org.justonce.messaging.StoredEvent;
import org.justonce.messaging.TestedMessaging;
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.outbox.OutboxClaims.Claimed;
import org.justonce.sql.StoredInstant;

/**
 * The outbox of a test's database, used as the application does: in a transaction for each step.
 */
public class OutboxRows extends OutboxClaims {

  private final TestDatabase database;
  private final RelayWakeUp commits;

  public OutboxRows(TestDatabase database) {
    this(database, new RelayWakeUp());
  }

  /** On the node whose transactions tell {@code commits} what they insert. */
  public OutboxRows(TestDatabase database, RelayWakeUp commits) {
    this.commits = commits;
    this.database = database;
  }

  @Override
  public Claimed claim(String owner, Duration duration, String after, int limit) {
    return database.commit(
        em -> new OutboxClaims(em, new EventOwner(), commits).claim(owner, duration, after, limit));
  }

  @Override
  public void markSent(Collection<WaitingEvent> events) {
    database.run(em -> new OutboxClaims(em).markSent(events));
  }

  @Override
  public void release(String owner, Collection<WaitingEvent> heads) {
    database.run(em -> new OutboxClaims(em).release(owner, heads));
  }

  @Override
  public void rest(String owner, Collection<WaitingEvent> heads) {
    database.run(em -> new OutboxClaims(em).rest(owner, heads));
  }

  @Override
  void markSentAndExpired(Collection<WaitingEvent> sent, Collection<WaitingEvent> expired) {
    database.run(em -> new OutboxClaims(em).markSentAndExpired(sent, expired));
  }

  @Override
  void recordFailures(SortedMap<String, String> reasonsById) {
    database.run(em -> new OutboxClaims(em).recordFailures(reasonsById));
  }

  public EventParking.Discard discard(String id) {
    return database.commit(em -> TestedMessaging.parking(em).discard(id));
  }

  public EventParking.Parking park(String id) {
    return database.commit(em -> TestedMessaging.parking(em).park(id));
  }

  public EventParking.Retry retry(String id) {
    return database.commit(em -> TestedMessaging.parking(em).retry(id));
  }

  public StoredEvent find(String id) {
    return database.commit(em -> TestedMessaging.events(em).find(id)).orElseThrow();
  }

  public StoredEvent.Sending sending(String id) {
    List<StoredEvent> event = List.of(find(id));
    return database.commit(em -> TestedMessaging.events(em).sending(event)).get(id);
  }

  /** The ids of a page. */
  public List<String> list(EventFilter filter, OutboxEvents.Order order, String after, int limit) {
    return database.commit(
        em ->
            TestedMessaging.events(em).list(filter, order, after, limit).stream()
                .map(StoredEvent::id)
                .toList());
  }

  /** An event whose id is its name. Its time is the node's, as that of a real one. */
  public void append(String id, String stream, int sequence) {
    database.execute(
        """
        INSERT INTO outbox (id, stream, sequence, type, payload, created_at)
        VALUES ('%1$s', '%2$s', %3$d, 'test', 'payload of %1$s', '%4$s')"""
            .formatted(id, stream, sequence, Timestamp.from(StoredInstant.now())));
  }

  /** As if an event that waits had been caused within this trace. */
  void trace(String id, String traceContext) {
    database.execute(
        "UPDATE outbox SET trace_context = '%s' WHERE id = '%s'".formatted(traceContext, id));
  }

  /** What a claim from the start gets, as the events' ids. */
  public List<List<String>> claimed(String owner, Duration duration, int limit) {
    return claim(owner, duration, START, limit).streams().stream()
        .map(stream -> stream.stream().map(WaitingEvent::id).toList())
        .toList();
  }

  /** As if the time of all claims were over. */
  public void endClaims() {
    database.execute(
        "UPDATE outbox SET claimed_until = '2000-01-01 00:00:00' WHERE claimed_until IS NOT NULL");
  }

  public long unsent() {
    return database.number("SELECT count(*) FROM outbox WHERE sent_at IS NULL");
  }

  public long held() {
    return database.number("SELECT count(*) FROM outbox WHERE claimed_until IS NOT NULL");
  }
}
