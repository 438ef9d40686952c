package org.justonce.messaging;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.justonce.platform.Database;
import org.justonce.sql.LayersUnit;
import org.justonce.sql.ListQuery;
import org.justonce.sql.StoredInstant;

/**
 * The messages that have taken effect, and those that have failed, for operators. Changes nothing,
 * and waits for nobody.
 */
@ApplicationScoped
@Transactional
public class MessageQueries {

  @Inject @LayersUnit private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  MessageQueries() {}

  /** On the given entity manager. */
  MessageQueries(EntityManager entityManager) {
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
  }

  /**
   * A page of messages that have taken effect, the newest first.
   *
   * <p>Transaction: required.
   *
   * @param filter its times are those of the effect
   * @param after the last message of the page before; null for the first page
   * @param limit at least 1
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  public List<TakenMessage> taken(MessageFilter filter, MessageCursor after, int limit) {
    return page(
        "SELECT m.consumer, m.message_id, m.body_hash, m.received_at FROM inbox m",
        "m.received_at",
        filter,
        after,
        limit,
        row ->
            new TakenMessage((String) row[0], (String) row[1], (String) row[2], instant(row[3])));
  }

  /**
   * A page of messages that have failed and not taken effect since, those that failed last first.
   *
   * <p>Transaction: required.
   *
   * @param filter its times are those of the last failure
   * @param after the last message of the page before; null for the first page
   * @param limit at least 1
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  public List<FailedMessage> failed(MessageFilter filter, MessageCursor after, int limit) {
    return page(
        """
        SELECT m.consumer, m.message_id, m.body_hash, m.delivery_count, m.reason, m.failed_at
        FROM message_failure m""",
        "m.failed_at",
        filter,
        after,
        limit,
        row ->
            new FailedMessage(
                (String) row[0],
                (String) row[1],
                (String) row[2],
                ((Number) row[3]).intValue(),
                (String) row[4],
                instant(row[5])));
  }

  private <T> List<T> page(
      String select,
      String instant,
      MessageFilter filter,
      MessageCursor after,
      int limit,
      Function<Object[], T> read) {
    return new ListQuery(select)
            .and("m.consumer = ?", filter.consumer())
            .and("m.message_id = ?", filter.messageId())
            .and(instant + " > ?", filter.after())
            .and(instant + " < ?", filter.before())
            .orderBy(instant + " DESC", "m.consumer", "m.message_id", "m.body_hash")
            .after(
                after,
                last -> List.of(last.at(), last.consumer(), last.messageId(), last.bodyHash()))
            .columns(entityManager, database, limit, database.withoutWaiting())
            .stream()
            .map(read)
            .collect(Collectors.toList());
  }

  private static Instant instant(Object column) {
    return StoredInstant.ofResult(column);
  }
}
