package org.justonce.messaging;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.justonce.platform.Database;
import org.justonce.platform.LayersUnit;
import org.justonce.platform.StoredInstant;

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
        "SELECT m.consumer, m.message_id, m.body_hash, m.received_at FROM inbox m WHERE 1 = 1",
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
        FROM message_failure m WHERE 1 = 1""",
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
    List<Object> values = new ArrayList<>();
    StringBuilder sql = new StringBuilder(select);
    if (filter.consumer() != null) {
      sql.append(" AND m.consumer = ?");
      values.add(filter.consumer());
    }
    if (filter.messageId() != null) {
      sql.append(" AND m.message_id = ?");
      values.add(filter.messageId());
    }
    if (filter.after() != null) {
      sql.append(" AND ").append(instant).append(" > ?");
      values.add(Timestamp.from(filter.after()));
    }
    if (filter.before() != null) {
      sql.append(" AND ").append(instant).append(" < ?");
      values.add(Timestamp.from(filter.before()));
    }
    if (after != null) {
      Timestamp end = Timestamp.from(after.at());
      sql.append(" AND ").append(instant).append(" <= ? AND (").append(instant).append(" < ?");
      sql.append(" OR m.consumer > ? OR m.consumer = ?");
      sql.append(" AND (m.message_id > ? OR m.message_id = ? AND m.body_hash > ?))");
      Collections.addAll(
          values,
          end,
          end,
          after.consumer(),
          after.consumer(),
          after.messageId(),
          after.messageId(),
          after.bodyHash());
    }
    database.connect();
    sql.append(" ORDER BY ").append(instant);
    sql.append(" DESC, m.consumer, m.message_id, m.body_hash");
    sql.append(database.firstRows(limit)).append(database.withoutWaiting());
    Query query = entityManager.createNativeQuery(sql.toString());
    for (int i = 0; i < values.size(); i++) {
      query.setParameter(i + 1, values.get(i));
    }
    List<T> messages = new ArrayList<>();
    for (Object row : query.getResultList()) {
      messages.add(read.apply((Object[]) row));
    }
    return messages;
  }

  private static Instant instant(Object column) {
    return StoredInstant.ofResult(column);
  }
}
