package org.justonce.messaging.outbox;

import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;

/**
 * Finds the outbox events that can be sent next. A stream is a sequence of events that must be sent
 * in order. Its head is an unsent event whose predecessor is sent or does not exist. A stream is
 * left out while its head is claimed by a relay or parked (suspended) by an operator.
 *
 * <p>On PostgreSQL, one join reads the heads with their events. The other databases would sort the
 * whole backlog for that, so there the heads are searched first, without locks, and each stream is
 * then read by itself. That also avoids a deadlock on Derby, which locks the rows that it reads,
 * while writers lock a stream from its head on.
 *
 * <p>Transaction: the caller's.
 */
final class OutboxBacklog {

  /**
   * The CASE keeps the database from using the index on {@code sent_at} for the predecessor. That
   * plan is slow when a large backlog is newer than the statistics. The ORDER BY repeats the
   * columns of that index, so that the heads need no sort.
   */
  private static final String HEADS =
      """
      SELECT head.id, head.stream, head.sequence FROM outbox head
      WHERE head.sent_at IS NULL AND head.parked_at IS NULL AND %s
        AND (head.claimed_until IS NULL OR head.claimed_until <= %s)
        AND NOT EXISTS (SELECT 1 FROM outbox p WHERE p.stream = head.stream
          AND p.sequence = head.sequence - 1 AND CASE WHEN p.sent_at IS NULL THEN 1 ELSE 0 END = 1)
      ORDER BY head.sent_at, head.id""";

  private static final String SELECT_EVENTS =
      """
      SELECT NEW org.justonce.messaging.WaitingEvent(
        e.id, e.stream, e.sequence, e.type, e.payload, e.traceContext, e.createdAt), e.claimedBy
      """;

  /** Joins the heads, by the conditions of {@link #HEADS}, with the events of their streams. */
  private static final String FROM_ALL_STREAMS =
      """
      FROM OutboxEvent head, OutboxEvent e
      WHERE head.sentAt IS NULL AND head.parkedAt IS NULL AND head.id > :after
        AND (head.claimedUntil IS NULL OR head.claimedUntil <= CURRENT_TIMESTAMP)
        AND NOT EXISTS (SELECT p.id FROM OutboxEvent p WHERE p.stream = head.stream
          AND p.sequence = head.sequence - 1 AND CASE WHEN p.sentAt IS NULL THEN 1 ELSE 0 END = 1)
        AND %s AND e.stream = head.stream AND e.sequence >= head.sequence
      ORDER BY head.sentAt, head.id, e.sequence""";

  /** Includes the head's predecessor if it is unsent. */
  private static final String FROM_ONE_STREAM =
      """
      FROM OutboxEvent e WHERE e.stream = :stream AND e.sequence BETWEEN :predecessor AND :last
        AND (e.sequence <> :predecessor OR e.sentAt IS NULL)
      ORDER BY e.sequence""";

  private record Head(String id, String stream, int sequence) {}

  private final EntityManager entityManager;
  private final Database database;
  private final EventOwner application;
  private final RelayWakeUp commits;

  OutboxBacklog(
      EntityManager entityManager, Database database, EventOwner application, RelayWakeUp commits) {
    this.commits = commits;
    this.entityManager = entityManager;
    this.database = database;
    this.application = application;
  }

  /**
   * Reads this application's streams whose head has a greater id than {@code after}. A database
   * that would sort the whole backlog for a join reads them one by one.
   *
   * @return at most {@code limit} pairs of a {@link WaitingEvent} and its {@code claimedBy}
   */
  List<Object[]> events(String after, int limit) {
    if (!database.sortsBeforeLimit()) {
      String from = FROM_ALL_STREAMS.formatted(isSendable("head.claimedBy"));
      return entityManager
          .createQuery(SELECT_EVENTS + from, Object[].class)
          .setParameter("after", after)
          .setMaxResults(limit)
          .getResultList();
    }
    List<Head> heads = heads("head.id > ? AND " + isSendable("head.claimed_by"), after, limit);
    // Derby has shown heads that are not committed, and would wait for their transactions now.
    Map<String, Integer> uncommitted =
        database.hasSnapshots() ? Map.of() : commits.firstUncommittedByStream();
    List<Object[]> rows = new ArrayList<>();
    for (Head head : heads) {
      long committed =
          uncommitted.getOrDefault(head.stream(), Integer.MAX_VALUE) - (long) head.sequence();
      int wanted = (int) Math.min(limit - rows.size(), committed);
      if (wanted > 0) {
        rows.addAll(eventsFrom(head, wanted));
      }
    }
    return rows;
  }

  /**
   * Returns the lowest id below {@code before} of a head that another application must send. If it
   * is old, that application is gone, and the relay warns of it.
   */
  Optional<String> firstHeadOfOthers(String before) {
    return heads(
            "head.id < ? AND NOT " + application.ownershipCondition("head.claimed_by"), before, 1)
        .stream()
        .map(Head::id)
        .findFirst();
  }

  private String isSendable(String claimColumn) {
    return application.ownershipCondition(claimColumn) + application.andHasRoute("head");
  }

  private List<Head> heads(String condition, String id, int limit) {
    return database.readWithoutWaiting(
        HEADS.formatted(condition, database.now()) + database.firstRows(limit),
        row -> new Head(row.getString(1), row.getString(2), row.getInt(3)),
        id);
  }

  /** Returns nothing if the event was a head only by a change that has been rolled back since. */
  private List<Object[]> eventsFrom(Head head, int limit) {
    List<Object[]> rows =
        entityManager
            .createQuery(SELECT_EVENTS + FROM_ONE_STREAM, Object[].class)
            .setParameter("stream", head.stream())
            .setParameter("predecessor", head.sequence() - 1)
            .setParameter("last", (int) Math.min(head.sequence() - 1L + limit, Integer.MAX_VALUE))
            .getResultList();
    boolean isHead = !rows.isEmpty() && ((WaitingEvent) rows.get(0)[0]).id().equals(head.id());
    return isHead ? rows : List.of();
  }
}
