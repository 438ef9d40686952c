package org.justonce.messaging.outbox;

import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;

/**
 * Holds back outbox events that an operator has parked (suspended), and all later events of the
 * same stream. A stream is a sequence of events that must be sent in order.
 *
 * <p>Transaction: the outbox relay's, in which it claimed the first event of each stream.
 */
final class ParkedEventFilter {

  private final EntityManager entityManager;
  private final Database database;

  ParkedEventFilter(EntityManager entityManager, Database database) {
    this.entityManager = entityManager;
    this.database = database;
  }

  /** Returns the events of each stream that precede its first parked event. */
  List<List<WaitingEvent>> upToParked(List<List<WaitingEvent>> streams) {
    if (streams.isEmpty()) {
      return streams;
    }
    Map<String, Integer> parked = firstParkedSequenceByStream(streams);
    return streams.stream()
        .map(
            stream ->
                stream.stream()
                    .filter(
                        event ->
                            event.sequence()
                                < parked.getOrDefault(event.stream(), Integer.MAX_VALUE))
                    .toList())
        .toList();
  }

  /**
   * The CASE keeps the database off the index on {@code sent_at}, as in {@link OutboxBacklog}. The
   * query need not wait for locks, because nobody can park an event of a claimed stream.
   */
  private Map<String, Integer> firstParkedSequenceByStream(List<List<WaitingEvent>> streams) {
    Query query =
        entityManager.createNativeQuery(
            """
            SELECT p.stream, MIN(p.sequence) FROM outbox p
            WHERE p.parked_at IS NOT NULL AND p.stream IN (%s)
              AND CASE WHEN p.sent_at IS NULL THEN 1 ELSE 0 END = 1
            GROUP BY p.stream%s"""
                .formatted(
                    String.join(", ", Collections.nCopies(streams.size(), "?")),
                    database.withoutWaiting()));
    for (int i = 0; i < streams.size(); i++) {
      query.setParameter(i + 1, streams.get(i).get(0).stream());
    }
    Map<String, Integer> sequenceByStream = new HashMap<>();
    for (Object row : query.getResultList()) {
      Object[] columns = (Object[]) row;
      sequenceByStream.put((String) columns[0], ((Number) columns[1]).intValue());
    }
    return sequenceByStream;
  }
}
