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
import org.justonce.messaging.Delivery;
import org.justonce.platform.CallContext;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlQuery;

/**
 * Where answers wait in the database: one exists exactly if what it tells was committed. Of nodes
 * that want to send one, one has it for a while.
 */
@ApplicationScoped
class Replies {

  private static final String DUE = "SELECT r FROM Reply r WHERE r.dueAt <= CURRENT_TIMESTAMP ";
  private static final String IN_TURN = "ORDER BY r.dueAt";

  /**
   * For so long an answer is left to the node that has got the request. Another may have a broker
   * of its own, which would create the queue and take the answer.
   */
  private static final Duration HEAD_START = Duration.ofSeconds(10);

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;
  @Inject private Event<ReplyAppended> appended;

  /** For the container. */
  Replies() {}

  Replies(EntityManager entityManager, Database database, Event<ReplyAppended> appended) {
    this.entityManager = entityManager;
    this.database = database;
    this.appended = appended;
  }

  /**
   * Keeps the answer to a message, and has it sent if its sender asks for it.
   *
   * <p>Transaction: mandatory, that of the inbox row and of the effect.
   *
   * @param status of HTTP
   * @param body JSON
   */
  @Transactional(Transactional.TxType.MANDATORY)
  void add(Delivery delivery, Optional<ReplyAddress> to, int status, String body) {
    // due by the database's clock, which judges the claim
    database.execute(
        """
        INSERT INTO reply (id, consumer, message_id, status, body, trace_context,
          destination, topic, correlation_id, correlation, correlation_asked, asked, asked_at, due_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, %s, %s)"""
            .formatted(database.now(), to.isPresent() ? database.nowPlus(HEAD_START) : "NULL"),
        Identifiers.next(),
        delivery.consumer(),
        delivery.messageId(),
        status,
        body,
        CallContext.current().trace().stored(),
        to.map(ReplyAddress::destination).orElse(null),
        to.filter(ReplyAddress::isTopic).isPresent() ? 1 : 0,
        to.map(ReplyAddress::correlation).map(Correlation::column).orElse(null),
        to.map(ReplyAddress::correlation).orElse(Correlation.by(null)).json(),
        1,
        to.isPresent() ? 1 : 0);
    if (to.isPresent()) {
      appended.fire(new ReplyAppended(delivery.consumer(), delivery.messageId()));
    }
  }

  /**
   * Has the answer to a message sent again, to where it is asked for now. Transaction: mandatory.
   */
  @Transactional(Transactional.TxType.MANDATORY)
  void repeat(Delivery delivery, ReplyAddress to) {
    database.execute(
        """
        UPDATE reply SET destination = ?, topic = ?, correlation_id = ?, correlation = ?,
          correlation_asked = asked + 1, asked = asked + 1, asked_at = %1$s, due_at = %2$s, failure = NULL
        WHERE consumer = ? AND message_id = ?"""
            .formatted(database.now(), database.nowPlus(HEAD_START)),
        to.destination(),
        to.isTopic() ? 1 : 0,
        to.correlation().column(),
        to.correlation().json(),
        delivery.consumer(),
        delivery.messageId());
    appended.fire(new ReplyAppended(delivery.consumer(), delivery.messageId()));
  }

  /**
   * The stored reply to a message, which nobody else can ask for until the commit. Transaction:
   * mandatory.
   */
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
   * Claims answers that are due, the first ones first.
   *
   * <p>Transaction: a new one.
   *
   * @param duration after which another node may send them; whole seconds
   * @param limit above 0
   * @param butTo addresses whose answers stay
   * @param asked of this node since its last claim; their head start ends
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<Reply> claim(
      Duration duration, int limit, Collection<String> butTo, List<ReplyAppended> asked) {
    database.connect();
    makeDue(asked);
    List<Reply> due =
        due(butTo).setMaxResults(limit).getResultList().stream()
            .sorted(Comparator.comparing(Reply::id))
            .toList();
    List<Reply> own = new ArrayList<>();
    if (!due.isEmpty()) {
      int[] claimed =
          database.executeBatch(
              "UPDATE reply SET due_at = %s WHERE %s"
                  .formatted(
                      database.nowPlus(duration),
                      database.unlocked(
                          "reply", "id", "id = ? AND asked = ? AND due_at <= " + database.now())),
              keys(due));
      for (int i = 0; i < claimed.length; i++) {
        if (claimed[i] == 1) {
          own.add(due.get(i));
        }
      }
    }
    return own;
  }

  private void makeDue(List<ReplyAppended> asked) {
    if (!asked.isEmpty()) {
      database.updateUnlocked(
          "reply",
          "id",
          "due_at = asked_at",
          "consumer = ? AND message_id = ? AND due_at IS NOT NULL",
          asked.stream().map(one -> new Object[] {one.consumer(), one.messageId()}).toList());
    }
  }

  private TypedQuery<Reply> due(Collection<String> butTo) {
    if (butTo.isEmpty()) {
      return entityManager.createQuery(DUE + IN_TURN, Reply.class);
    }
    return entityManager
        .createQuery(DUE + "AND r.destination NOT IN :but " + IN_TURN, Reply.class)
        .setParameter("but", butTo);
  }

  /** Ends the attempts to send answers. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void end(Collection<Reply> replies) {
    database.executeBatch(
        "UPDATE reply SET due_at = NULL WHERE id = ? AND asked = ?", keys(replies));
  }

  /** Gives claimed answers back, to be sent after the pause. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void postpone(Collection<Reply> replies, Duration pause) {
    database.executeBatch(
        "UPDATE reply SET due_at = %s WHERE id = ? AND asked = ? AND due_at IS NOT NULL"
            .formatted(database.nowPlus(pause)),
        keys(replies));
  }

  /** Notes why their destination takes nothing. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void noteFailure(Collection<Reply> replies, String failure) {
    database.executeBatch(
        "UPDATE reply SET failure = ? WHERE id = ? AND asked = ?",
        keys(replies).stream().map(key -> new Object[] {failure, key[0], key[1]}).toList());
  }

  /** Those with a failure that are still retried, by destination. Transaction: a new one. */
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

  /** One that was asked for again meanwhile is another. */
  private static List<Object[]> keys(Collection<Reply> replies) {
    return replies.stream()
        .sorted(Comparator.comparing(Reply::id))
        .map(reply -> new Object[] {reply.id(), reply.asked()})
        .toList();
  }
}
