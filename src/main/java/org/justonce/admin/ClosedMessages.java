package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetter;
import org.justonce.messaging.MessageCursor;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;
import org.justonce.security.AuditAction;

/** What is left of the messages that operators have given up. Each is also in the audit log. */
@ApplicationScoped
public class ClosedMessages {

  static final Duration KEPT = Duration.ofDays(90);

  private static final String OF_FAILURE =
      " FROM message_failure WHERE consumer = ? AND message_id = ? AND body_hash = ?";

  private static final String INSERT =
      """
      INSERT INTO closed_message (id, consumer, message_id, action, failure, body, actor, reason, closed_at, confirmed)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";

  private static final String NAMED =
      """
      SELECT consumer, action, failure, body, actor, reason, closed_at, confirmed FROM closed_message
      WHERE message_id = ? ORDER BY id DESC FETCH FIRST 25 ROWS ONLY""";

  @Inject private Database database;
  @Inject private AuditLog log;

  /**
   * A message that was given up.
   *
   * @param failure why it failed last; null when that is not known
   * @param body of a dead letter, up to 65,536 characters; null for none
   * @param isConfirmed false when the broker was asked to delete it, and has not said that it did
   */
  public record Closed(
      String consumer,
      String messageId,
      AuditAction action,
      String failure,
      String body,
      String actor,
      String reason,
      Instant at,
      boolean isConfirmed) {}

  /** The last 25 with this id, the latest first. Transaction: required. */
  @Transactional
  public List<Closed> named(String messageId) {
    SqlQuery.RowReader<Closed> reader =
        row ->
            new Closed(
                row.getString(1),
                messageId,
                AuditAction.valueOf(row.getString(2)),
                row.getString(3),
                row.getString(4),
                row.getString(5),
                row.getString(6),
                row.getTimestamp(7).toInstant(),
                row.getInt(8) == 1);
    return database.read(new SqlQuery<>(NAMED, reader), messageId);
  }

  /**
   * Takes a message off the failed ones, until it fails again. The message itself is not touched.
   *
   * <p>Transaction: required. Of rivals one does it.
   *
   * @return false when it is not among them; nothing was changed
   */
  @Transactional
  public boolean acknowledge(MessageCursor failed, String reason, String operator) {
    Object[] name = {failed.consumer(), failed.messageId(), failed.bodyHash()};
    List<String> failure =
        database.read(new SqlQuery<>("SELECT reason" + OF_FAILURE, row -> row.getString(1)), name);
    if (failure.isEmpty() || database.execute("DELETE" + OF_FAILURE, name) == 0) {
      return false;
    }
    keep(
        new Closed(
            failed.consumer(),
            failed.messageId(),
            AuditAction.FAILURE_ACKNOWLEDGED,
            failure.get(0),
            null,
            operator,
            reason,
            StoredInstant.now(),
            true));
    return true;
  }

  /**
   * Keeps a dead letter that is about to be discarded; the id to confirm. Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  String keepAhead(ConsumedQueue from, DeadLetter letter, String reason, String operator) {
    String text = letter.message().text();
    return keep(
        new Closed(
            from.consumer(),
            letter.message().id().name(),
            AuditAction.DEAD_LETTER_DISCARDED,
            letter.failure().map(DeadLetter.Failure::reason).orElse(null),
            // PostgreSQL stores no NUL
            text == null ? null : text.replace('\0', ' '),
            operator,
            reason,
            StoredInstant.now(),
            false));
  }

  /** Notes that the broker has deleted it. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void confirm(String id) {
    database.execute("UPDATE closed_message SET confirmed = 1 WHERE id = ?", id);
  }

  private String keep(Closed one) {
    String id = Identifiers.next();
    database.execute(
        INSERT,
        id,
        one.consumer(),
        one.messageId(),
        one.action().name(),
        one.failure(),
        one.body(),
        one.actor(),
        one.reason(),
        Timestamp.from(one.at()),
        one.isConfirmed() ? 1 : 0);
    log.record(one.actor(), one.action(), one.messageId(), one.reason());
    return id;
  }
}
