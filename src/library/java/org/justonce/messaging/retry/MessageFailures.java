package org.justonce.messaging.retry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.messaging.DeadLetter;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.MessageFailure;
import org.justonce.messaging.incoming.MessageIdentity;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;
import org.justonce.sql.LayersUnit;
import org.justonce.sql.PostponedChanges;

/**
 * Why messages fail, as rows that an operator can read: the last reason of each message that has
 * not taken effect. A message in the dead letter queue keeps its row.
 */
@ApplicationScoped
public class MessageFailures {

  private static final int MAX_REASON = 1024;

  @Inject @LayersUnit private EntityManager entityManager;

  @Inject private Database database;
  @Inject private PostponedChanges postponed;

  /**
   * Notes a failed delivery.
   *
   * <p>Transaction: a new one, after that of the delivery was rolled back.
   *
   * @param deliveryCount how often the broker has delivered it, as far as the broker knows
   * @param reason for an operator, cut to 1,024 characters
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void note(Delivery delivery, int deliveryCount, String reason) {
    insertOrUpdate(delivery.consumer(), MessageIdentity.of(delivery), deliveryCount, reason);
  }

  /** As {@link #note(Delivery, int, String)}, for what could not be read as one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void note(String consumer, MessageIdentity message, int deliveryCount, String reason) {
    insertOrUpdate(consumer, message, deliveryCount, reason);
  }

  private void insertOrUpdate(
      String consumer, MessageIdentity message, int deliveryCount, String reason) {
    String cutReason = cut(reason, MAX_REASON);
    boolean first =
        database.insertIfAbsent(
            """
            INSERT INTO message_failure
            (consumer, message_id, body_hash, delivery_count, reason, failed_at)
            VALUES (?, ?, ?, ?, ?, %s)"""
                .formatted(database.now()),
            consumer,
            message.name(),
            message.bodyHash(),
            deliveryCount,
            cutReason);
    if (!first) {
      entityManager
          .createQuery(
              """
              UPDATE MessageFailure f
              SET f.deliveryCount = :count, f.reason = :reason, f.failedAt = CURRENT_TIMESTAMP
              WHERE f.consumer = :consumer AND f.messageId = :name AND f.bodyHash = :bodyHash""")
          .setParameter("count", deliveryCount)
          .setParameter("reason", cutReason)
          .setParameter("consumer", consumer)
          .setParameter("name", message.name())
          .setParameter("bodyHash", message.bodyHash())
          .executeUpdate();
    }
  }

  /**
   * Forgets the failures of a message that has taken effect. They may be there though the broker
   * says that it is delivered for the first time: a broker that dies may lose its count.
   *
   * <p>Transaction: mandatory, its own.
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public void forget(Delivery delivery) {
    forgetInThisTransaction(delivery.consumer(), MessageIdentity.of(delivery));
  }

  /**
   * Forgets the failures of a message that is gone, or goes on under another id. Transaction: a new
   * one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void forget(String consumer, MessageIdentity message) {
    forgetInThisTransaction(consumer, message);
  }

  /**
   * Prepares to forget the failures of a message whose effect is about to run. A remote database
   * gets the statement in one of the effect's round trips, if the effect takes it along.
   *
   * <p>Transaction: that of the effect.
   *
   * @return what the caller runs after the effect, to execute the statements that are still due
   */
  public Runnable prepareToForget(String consumer, MessageIdentity message) {
    if (!postponed.expect()) {
      return () -> forgetInThisTransaction(consumer, message);
    }
    postponed.postpone(List.of(forgetting(consumer, message)));
    return postponed::run;
  }

  /** Forgets the failures of a message at once. Transaction: the caller's. */
  public void forgetInThisTransaction(String consumer, MessageIdentity message) {
    database.executeTogether(List.of(forgetting(consumer, message)));
  }

  private static SqlChange forgetting(String consumer, MessageIdentity message) {
    return SqlChange.of(
        "DELETE FROM message_failure WHERE consumer = ? AND message_id = ? AND body_hash = ?",
        consumer,
        message.name(),
        message.bodyHash());
  }

  /** The last failure of each of these messages that has one. Transaction: required. */
  @Transactional
  public Map<MessageIdentity, DeadLetter.Failure> find(
      String consumer, List<MessageIdentity> messages) {
    Set<MessageIdentity> wanted = Set.copyOf(messages);
    return stored(consumer, messages.stream().map(MessageIdentity::name).toList())
        .filter(failure -> wanted.contains(failure.message()))
        .collect(Collectors.toMap(MessageFailure::message, MessageFailure::view));
  }

  /** Whether a message of that name has failed. Transaction: required. */
  @Transactional
  public boolean isNoted(String consumer, String name) {
    return stored(consumer, List.of(name)).findAny().isPresent();
  }

  private Stream<MessageFailure> stored(String consumer, List<String> names) {
    if (names.isEmpty()) {
      return Stream.empty();
    }
    database.connect();
    return entityManager
        .createQuery(
            """
            SELECT f FROM MessageFailure f
            WHERE f.consumer = :consumer AND f.messageId IN :names""",
            MessageFailure.class)
        .setParameter("consumer", consumer)
        .setParameter("names", names)
        .getResultStream();
  }

  /** PostgreSQL stores no NUL. */
  private static String cut(String text, int length) {
    String stored = text.replace('\0', ' ');
    if (stored.length() <= length) {
      return stored;
    }
    return stored.substring(
        0, Character.isHighSurrogate(stored.charAt(length - 1)) ? length - 1 : length);
  }
}
