package org.justonce.messaging.inbox;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.transaction.Transactional;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;
import org.justonce.commitwatch.CommitGuard;
import org.justonce.container.SetupException;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.InboxEntry;
import org.justonce.messaging.MessageIdReusedException;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.metrics.Outcome;
import org.justonce.metrics.Outcomes;
import org.justonce.platform.Database;
import org.justonce.sql.LayersUnit;

/** The table of {@link InboxEntry} rows, whose primary key tells a new message from a duplicate. */
@ApplicationScoped
public class InboxStore {

  private static final int MAX_ATTEMPTS = 10;

  @Inject @LayersUnit private EntityManager entityManager;

  @Inject private Database database;
  @Inject private EffectErrors effectErrors;

  private Consumer<MessageOutcome> countAtCommit = _ -> {};
  private Consumer<MessageOutcome> countNow = _ -> {};

  /** For the container. */
  public InboxStore() {}

  /** On the given entity manager; counts nothing. */
  public InboxStore(EntityManager entityManager) {
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
    this.effectErrors = new EffectErrors();
  }

  @Inject
  void countIn(Event<Outcome> events, Outcomes outcomes) {
    countAtCommit = events::fire;
    countNow = outcomes::count;
  }

  /**
   * Inserts the delivery's entry. If a concurrent delivery has inserted the same entry, this waits
   * until that one has committed or rolled back.
   *
   * <p>Transaction: the caller's, in which the effect follows.
   *
   * @param comparesBodies false if a known id is a duplicate with any body
   * @return true if the message is new, and false if it is a duplicate
   * @throws MessageIdReusedException when the id came before with another body
   * @throws UnusableMessageException when the id or the consumer has half a surrogate pair
   */
  public boolean claim(Delivery delivery, boolean comparesBodies) {
    // A database would store "?" for half a surrogate pair, so that different ids become one.
    if (!StandardCharsets.UTF_8
        .newEncoder()
        .canEncode(delivery.consumer() + " " + delivery.messageId())) {
      throw new UnusableMessageException("The message id or the consumer contains broken Unicode.");
    }
    InboxEntry entry = new InboxEntry(delivery);
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      if (insertIfAbsent(delivery, entry)) {
        countAtCommit.accept(MessageOutcome.PROCESSED);
        return true;
      }
      Optional<String> storedHash = storedHash(delivery.consumer(), delivery.messageId());
      if (storedHash.isEmpty()) {
        continue; // The purge has deleted the entry since the insert.
      }
      if (comparesBodies && !entry.isDuplicateOf(storedHash.get())) {
        countNow.accept(MessageOutcome.ID_REUSED);
        throw new MessageIdReusedException(delivery);
      }
      countAtCommit.accept(MessageOutcome.DUPLICATE);
      return false;
    }
    throw new SetupException(
        "The inbox cannot read a row that it has. Set the isolation level of the data source to read committed.");
  }

  /**
   * Throws a {@link jakarta.persistence.RollbackException} if the claimed entry is gone. After a
   * JDBC error that the effect has caught, the database may have rolled back without the server's
   * knowledge. Then this query fails, or no longer finds the row.
   *
   * <p>Transaction: that of the claim.
   */
  public void requireEntry(Delivery delivery) {
    if (effectErrors.mayBeSwallowed()
        && storedHash(delivery.consumer(), delivery.messageId()).isEmpty()) {
      throw CommitGuard.rollbackException();
    }
  }

  /** Whether a message with this id has taken effect. Transaction: required. */
  @Transactional(Transactional.TxType.REQUIRED)
  public boolean containsId(String consumer, String messageId) {
    database.connect();
    return storedHash(consumer, messageId).isPresent();
  }

  /** Whether a message with this id and this body has taken effect. Transaction: required. */
  @Transactional(Transactional.TxType.REQUIRED)
  public boolean contains(Delivery delivery) {
    database.connect();
    return storedHash(delivery.consumer(), delivery.messageId())
        .filter(new InboxEntry(delivery)::isDuplicateOf)
        .isPresent();
  }

  /**
   * Inserts the entry by JDBC, on the entity manager's connection. The primary key decides between
   * concurrent deliveries. With {@code persist}, JPA would mark the loser's transaction for
   * rollback, but a duplicate must still commit its reply.
   */
  private boolean insertIfAbsent(Delivery delivery, InboxEntry entry) {
    return database.insertIfAbsent(
        "INSERT INTO inbox (consumer, message_id, body_hash, received_at) VALUES (?, ?, ?, %s)"
            .formatted(database.now()),
        delivery.consumer(),
        delivery.messageId(),
        entry.bodyHash());
  }

  /**
   * Selects columns, because a whole entity could come from the application's JPA cache. Derby
   * ignores trailing spaces, so it may find the row of another id; no message has that row's hash.
   */
  private Optional<String> storedHash(String consumer, String messageId) {
    return entityManager
        .createQuery(
            """
            SELECT e.messageId, e.bodyHash FROM InboxEntry e
            WHERE e.consumer = :consumer AND e.messageId = :messageId""",
            Object[].class)
        .setParameter("consumer", consumer)
        .setParameter("messageId", messageId)
        .setFlushMode(FlushModeType.COMMIT)
        .getResultList()
        .stream()
        .map(row -> messageId.equals(row[0]) ? (String) row[1] : "")
        .findFirst();
  }
}
