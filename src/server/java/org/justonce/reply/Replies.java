package org.justonce.reply;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.TypedQuery;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.justonce.dialect.SqlQuery;
import org.justonce.log.CallContext;
import org.justonce.messaging.Delivery;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;

/**
 * Stores JMS replies in the transaction of the effect that they report. A node claims a reply for a
 * limited time before sending it. The column {@code asked} counts the requests for a reply.
 */
@ApplicationScoped
class Replies {

  private static final String DUE = "SELECT r FROM Reply r WHERE r.dueAt <= CURRENT_TIMESTAMP ";
  private static final String OLDEST_FIRST = "ORDER BY r.dueAt";

  /**
   * How long a reply is reserved for the node that received the request. Another node may have its
   * own broker, which would create the queue and swallow the reply.
   */
  private static final Duration LOCAL_RESERVATION = Duration.ofSeconds(10);

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;
  @Inject private Event<ReplyAppended> replyAppended;

  /** For the container. */
  Replies() {}

  Replies(EntityManager entityManager, Database database, Event<ReplyAppended> replyAppended) {
    this.entityManager = entityManager;
    this.database = database;
    this.replyAppended = replyAppended;
  }

  /**
   * Stores the reply to a message, and schedules its sending if there is a reply address.
   *
   * <p>Transaction: mandatory, shared with the inbox row and the effect.
   *
   * @param status the equivalent HTTP status
   */
  @Transactional(Transactional.TxType.MANDATORY)
  void add(Delivery delivery, Optional<ReplyAddress> to, int status, String jsonBody) {
    // The due time comes from the database's clock, which the claim also uses.
    database.execute(
        """
        INSERT INTO reply (id, consumer, message_id, status, body, trace_context,
          destination, topic, correlation, correlation_asked, asked, asked_at, due_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, %s, %s)"""
            .formatted(
                database.now(), to.isPresent() ? database.nowPlus(LOCAL_RESERVATION) : "NULL"),
        Identifiers.next(),
        delivery.consumer(),
        delivery.messageId(),
        status,
        jsonBody,
        CallContext.current().trace().stored(),
        to.map(ReplyAddress::destination).orElse(null),
        to.filter(ReplyAddress::isTopic).isPresent() ? 1 : 0,
        to.map(ReplyAddress::correlation).orElse(Correlation.by(null)).json(),
        1,
        to.isPresent() ? 1 : 0);
    if (to.isPresent()) {
      replyAppended.fire(new ReplyAppended(delivery.consumer(), delivery.messageId()));
    }
  }

  /** Schedules the stored reply to be sent again, to this address. Transaction: mandatory. */
  @Transactional(Transactional.TxType.MANDATORY)
  void scheduleResend(Delivery delivery, ReplyAddress to) {
    database.execute(
        """
        UPDATE reply SET destination = ?, topic = ?, correlation = ?,
          correlation_asked = asked + 1, asked = asked + 1, asked_at = %1$s, due_at = %2$s, failure = NULL
        WHERE consumer = ? AND message_id = ?"""
            .formatted(database.now(), database.nowPlus(LOCAL_RESERVATION)),
        to.destination(),
        to.isTopic() ? 1 : 0,
        to.correlation().json(),
        delivery.consumer(),
        delivery.messageId());
    replyAppended.fire(new ReplyAppended(delivery.consumer(), delivery.messageId()));
  }

  /** Locks and returns the stored reply to a message. Transaction: mandatory. */
  @Transactional(Transactional.TxType.MANDATORY)
  Optional<Reply> lock(Delivery delivery) {
    database.execute(
        "UPDATE reply SET asked = asked WHERE consumer = ? AND message_id = ?",
        delivery.consumer(),
        delivery.messageId());
    return entityManager
        .createQuery(
            "SELECT r FROM Reply r WHERE r.consumer = :consumer AND r.messageId = :messageId",
            Reply.class)
        .setParameter("consumer", delivery.consumer())
        .setParameter("messageId", delivery.messageId())
        .getResultList()
        .stream()
        .findFirst();
  }

  /**
   * Claims the replies that have been due for longest.
   *
   * <p>Transaction: a new one.
   *
   * @param duration how long other nodes may not send the claimed replies; whole seconds
   * @param limit above 0
   * @param skippedDestinations destinations whose replies are not claimed
   * @param localReplies the replies that this node stored since its last claim; they become due now
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<Reply> claim(
      Duration duration,
      int limit,
      Collection<String> skippedDestinations,
      List<ReplyAppended> localReplies) {
    database.connect();
    makeDue(localReplies);
    List<Reply> due =
        dueQuery(skippedDestinations).setMaxResults(limit).getResultList().stream()
            .sorted(Comparator.comparing(Reply::id))
            .toList();
    List<Reply> claimedReplies = new ArrayList<>();
    if (!due.isEmpty()) {
      int[] updateCounts =
          database.executeBatch(
              "UPDATE reply SET due_at = %s WHERE %s"
                  .formatted(
                      database.nowPlus(duration),
                      database.unlocked(
                          "reply", "id", "id = ? AND asked = ? AND due_at <= " + database.now())),
              keys(due));
      for (int i = 0; i < updateCounts.length; i++) {
        if (updateCounts[i] == 1) {
          claimedReplies.add(due.get(i));
        }
      }
    }
    return claimedReplies;
  }

  private void makeDue(List<ReplyAppended> localReplies) {
    if (!localReplies.isEmpty()) {
      database.updateUnlocked(
          "reply",
          "id",
          "due_at = asked_at",
          "consumer = ? AND message_id = ? AND due_at IS NOT NULL",
          localReplies.stream()
              .map(reply -> new Object[] {reply.consumer(), reply.messageId()})
              .toList());
    }
  }

  private TypedQuery<Reply> dueQuery(Collection<String> skippedDestinations) {
    if (skippedDestinations.isEmpty()) {
      return entityManager.createQuery(DUE + OLDEST_FIRST, Reply.class);
    }
    return entityManager
        .createQuery(DUE + "AND r.destination NOT IN :but " + OLDEST_FIRST, Reply.class)
        .setParameter("but", skippedDestinations);
  }

  /** Ends the attempts to send the replies. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void stopSending(Collection<Reply> replies) {
    database.executeBatch(
        "UPDATE reply SET due_at = NULL WHERE id = ? AND asked = ?", keys(replies));
  }

  /** Releases claimed replies, to be retried after the backoff. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void postpone(Collection<Reply> replies, Duration backoff) {
    database.executeBatch(
        "UPDATE reply SET due_at = %s WHERE id = ? AND asked = ? AND due_at IS NOT NULL"
            .formatted(database.nowPlus(backoff)),
        keys(replies));
  }

  /** Records why the replies could not be sent. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void recordFailure(Collection<Reply> replies, String failure) {
    database.executeBatch(
        "UPDATE reply SET failure = ? WHERE id = ? AND asked = ?",
        keys(replies).stream().map(key -> new Object[] {failure, key[0], key[1]}).toList());
  }

  /** Counts the failed replies that are still retried, by destination. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<UndeliverableReplies> undeliverable() {
    return database.read(
        new SqlQuery<>(
            """
    SELECT destination, COUNT(*), MIN(asked_at), MAX(failure) FROM reply
    WHERE due_at IS NOT NULL AND failure IS NOT NULL GROUP BY destination ORDER BY 3"""
                + database.withoutWaiting(),
            row ->
                new UndeliverableReplies(
                    row.getString(1),
                    row.getLong(2),
                    row.getTimestamp(3).toInstant(),
                    row.getString(4))));
  }

  /** The key includes the request count, so updates skip a reply that was requested again. */
  private static List<Object[]> keys(Collection<Reply> replies) {
    return replies.stream()
        .sorted(Comparator.comparing(Reply::id))
        .map(reply -> new Object[] {reply.id(), reply.requestCount()})
        .toList();
  }
}
