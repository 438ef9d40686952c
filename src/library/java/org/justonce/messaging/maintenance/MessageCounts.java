package org.justonce.messaging.maintenance;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import org.justonce.platform.Database;
import org.justonce.sql.LayersUnit;
import org.justonce.sql.StoredInstant;

/** Counts the message layer's rows that somebody should know of. */
@ApplicationScoped
class MessageCounts {

  @Inject @LayersUnit private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  MessageCounts() {}

  /** On the given entity manager. */
  MessageCounts(EntityManager entityManager) {
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
  }

  /**
   * What was counted; {@code NaN} where it is not known.
   *
   * @param waitingEvents events in the outbox that are not sent yet and that nobody keeps back
   * @param oldestWaitingSeconds since the oldest of them was appended, by the database's clock; 0
   *     when there is none
   * @param parkedEvents events that operators keep back: parked ones, and what comes after them in
   *     their streams
   * @param failures messages whose last delivery failed
   */
  record Counted(
      double waitingEvents, double oldestWaitingSeconds, double parkedEvents, double failures) {

    static final Counted UNKNOWN = new Counted(Double.NaN, Double.NaN, Double.NaN, Double.NaN);
  }

  /**
   * Counts without reading the events that were sent.
   *
   * <p>A condition inside {@code CASE} cannot use an index. That makes the database find an event's
   * neighbours by the index on stream and sequence. While its statistics say that nothing waits or
   * is parked, it would otherwise scan the index of all waiting or parked events for each row.
   *
   * <p>Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  Counted count() {
    database.connect();
    long unsent = count("SELECT COUNT(e) FROM OutboxEvent e WHERE e.sentAt IS NULL");
    long parked =
        count(
            """
            SELECT COUNT(DISTINCT e.id) FROM OutboxEvent p, OutboxEvent e
            WHERE p.parkedAt IS NOT NULL AND CASE WHEN p.sentAt IS NULL THEN 1 ELSE 0 END = 1
            AND e.stream = p.stream AND e.sequence >= p.sequence
            AND CASE WHEN e.sentAt IS NULL THEN 1 ELSE 0 END = 1""");
    long failures = count("SELECT COUNT(f) FROM MessageFailure f");
    return new Counted(Math.max(0, unsent - parked), oldestWaitingSeconds(), parked, failures);
  }

  private long count(String query) {
    return entityManager.createQuery(query, Long.class).getSingleResult();
  }

  /**
   * {@code sentAt} is null in all these rows. Sorting by it first keeps the database from scanning
   * the index on {@code createdAt}, which has the sent events too.
   */
  private double oldestWaitingSeconds() {
    return entityManager
        .createQuery(
            """
            SELECT e.createdAt, CURRENT_TIMESTAMP FROM OutboxEvent e WHERE e.sentAt IS NULL
            AND NOT EXISTS (SELECT p.id FROM OutboxEvent p WHERE p.stream = e.stream
              AND p.sequence <= e.sequence
              AND CASE WHEN p.parkedAt IS NULL THEN 0 ELSE 1 END = 1)
            ORDER BY e.sentAt, e.createdAt""",
            Object[].class)
        .setMaxResults(1)
        .getResultStream()
        .findFirst()
        .map(MessageCounts::seconds)
        .orElse(0.0);
  }

  private static double seconds(Object[] row) {
    Instant now = StoredInstant.ofResult(row[1]);
    return Math.max(0, Duration.between((Instant) row[0], now).toNanos() / 1e9);
  }
}
