package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.dialect.SqlQuery;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetter;
import org.justonce.messaging.MessageCursor;
import org.justonce.platform.Database;
import org.justonce.provider.inbound.PaymentDeliveries;
import org.justonce.provider.inbound.PaymentResultsListener;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditedMoney;
import org.justonce.security.AuditedMoney.Outcome;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/** Stores the messages that operators closed: discarded dead letters and acknowledged failures. */
@ApplicationScoped
public class ClosedMessages {

  static final Duration RETENTION = Duration.ofDays(90);

  private static final String FROM_FAILURE =
      " FROM message_failure WHERE consumer = ? AND message_id = ? AND body_hash = ?";

  private static final String INSERT =
      """
      INSERT INTO closed_message (id, consumer, message_id, action, failure, body, actor, reason, closed_at, confirmed)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";

  private static final String BY_MESSAGE_ID =
      """
      SELECT consumer, action, failure, body, actor, reason, closed_at, confirmed FROM closed_message
      WHERE message_id = ? ORDER BY id DESC FETCH FIRST 25 ROWS ONLY""";

  @Inject private Database database;
  @Inject private AuditLog auditLog;
  @Inject private PaymentDeliveries payments;

  /**
   * A message that an operator discarded or acknowledged.
   *
   * @param failure the reason for the last failure; null if unknown
   * @param body the text of a dead letter, up to 65,536 characters; null if there is none
   * @param isConfirmed false if the broker has not confirmed that it deleted the dead letter
   */
  public record ClosedMessage(
      String consumer,
      String messageId,
      AuditAction action,
      String failure,
      String body,
      String actor,
      String reason,
      Instant at,
      boolean isConfirmed) {}

  /** Returns the latest 25 entries for the message id, newest first. Transaction: required. */
  @Transactional
  public List<ClosedMessage> findByMessageId(String messageId) {
    SqlQuery.RowReader<ClosedMessage> reader =
        row ->
            new ClosedMessage(
                row.getString(1),
                messageId,
                AuditAction.valueOf(row.getString(2)),
                row.getString(3),
                row.getString(4),
                row.getString(5),
                row.getString(6),
                row.getTimestamp(7).toInstant(),
                row.getInt(8) == 1);
    return database.read(BY_MESSAGE_ID, reader, messageId);
  }

  /**
   * Removes a message from the list of failures until it fails again. The broker's copy stays.
   *
   * <p>Transaction: required. Only one of several concurrent calls succeeds.
   *
   * @return false if the message is not in the list; nothing was changed
   */
  @Transactional
  public boolean acknowledge(MessageCursor message, String reason, String operator) {
    Object[] failureKey = {message.consumer(), message.messageId(), message.bodyHash()};
    List<String> failure =
        database.read("SELECT reason" + FROM_FAILURE, row -> row.getString(1), failureKey);
    if (failure.isEmpty() || database.execute("DELETE" + FROM_FAILURE, failureKey) == 0) {
      return false;
    }
    insert(
        new ClosedMessage(
            message.consumer(),
            message.messageId(),
            AuditAction.FAILURE_ACKNOWLEDGED,
            failure.get(0),
            null,
            operator,
            reason,
            StoredInstant.now(),
            true));
    auditLog.record(operator, AuditAction.FAILURE_ACKNOWLEDGED, message.messageId(), reason);
    return true;
  }

  /** Saves a dead letter and its money; returns the id for {@link #confirm}. Transaction: new. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  String saveBeforeDiscard(ConsumedQueue queue, DeadLetter letter, String reason, String operator) {
    String id = letter.message().id().name();
    // PostgreSQL cannot store NUL characters.
    Optional<String> text =
        Optional.ofNullable(letter.message().text()).map(body -> body.replace('\0', ' '));
    AuditAction action = AuditAction.DEAD_LETTER_DISCARDED;
    text.filter(body -> queue.consumer().equals(PaymentResultsListener.CONSUMER))
        .flatMap(body -> payments.keepDiscarded(id, body))
        .map(fact -> new AuditedMoney(null, fact.amountMinor(), fact.currency(), Outcome.DONE))
        .ifPresentOrElse(
            money -> auditLog.recordMoneyDecision(operator, action, id, reason, money),
            () -> auditLog.record(operator, action, id, reason));
    return insert(
        new ClosedMessage(
            queue.consumer(),
            id,
            action,
            letter.failure().map(DeadLetter.Failure::reason).orElse(null),
            text.orElse(null),
            operator,
            reason,
            StoredInstant.now(),
            false));
  }

  /** Records that the broker has deleted the dead letter. Transaction: new. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void confirm(String id) {
    database.execute("UPDATE closed_message SET confirmed = 1 WHERE id = ?", id);
  }

  private String insert(ClosedMessage message) {
    String id = Identifiers.next();
    database.execute(
        INSERT,
        id,
        message.consumer(),
        message.messageId(),
        message.action().name(),
        message.failure(),
        message.body(),
        message.actor(),
        message.reason(),
        Timestamp.from(message.at()),
        message.isConfirmed() ? 1 : 0);
    return id;
  }
}
