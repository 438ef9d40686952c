package org.justonce.messaging;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.transaction.Transactional;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.justonce.container.SetupException;
import org.justonce.container.StandaloneMode;
import org.justonce.messaging.inbox.CommittingTransaction;
import org.justonce.messaging.inbox.MessageOutcome;
import org.justonce.messaging.inbox.UnusableMessageException;
import org.justonce.metrics.Outcome;
import org.justonce.metrics.Outcomes;
import org.justonce.sql.Database;
import org.justonce.sql.LayersUnit;
import org.justonce.transaction.MixedResources;

/**
 * The message layer: makes a message take effect once, however often it is delivered. An {@link
 * InboxEntry} and the effect commit in one JTA transaction, so a delivery that failed leaves no
 * entry, and the next one tries again.
 */
@ApplicationScoped
public class Inbox {

  private static final int MAX_ATTEMPTS = 10;

  @Inject @LayersUnit private EntityManager entityManager;

  @Inject private Database database;

  private Consumer<MessageOutcome> countAtCommit = outcome -> {};
  private Consumer<MessageOutcome> countNow = outcome -> {};

  /** Runs work in a transaction that must commit. */
  private Consumer<Runnable> inTransaction = Runnable::run;

  /** Throws if the transaction is marked for rollback. */
  private Runnable requireActive = () -> {};

  private boolean effectsMayHideErrors = true;

  /** For the container. */
  public Inbox() {}

  @Inject
  void countIn(Event<Outcome> events, Outcomes outcomes) {
    countAtCommit = events::fire;
    countNow = outcomes::count;
  }

  @Inject
  void runIn(CommittingTransaction transaction, Instance<StandaloneMode> own) {
    inTransaction = transaction::run;
    requireActive = transaction::requireActive;
    effectsMayHideErrors = own.isUnsatisfied();
  }

  /** On the given entity manager; counts nothing. */
  Inbox(EntityManager entityManager) {
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
  }

  /**
   * Applies the effect unless this delivery's message has taken effect before.
   *
   * <p>A concurrent delivery of the same message waits until the first one ends: it is a duplicate
   * if that one committed, and takes its place if that one rolled back.
   *
   * <p>Transaction: required. Inbox row and effect are in it; what the effect throws rolls both
   * back.
   *
   * @return what the effect returned; empty for a duplicate, whose effect was not run
   * @throws MessageIdReusedException when the id came before with another body
   * @throws UnusableMessageException when the id or the consumer has half a surrogate pair
   * @throws jakarta.persistence.RollbackException when the effect returns but its transaction
   *     cannot commit, for example because the effect has caught the exception of a transactional
   *     bean
   * @throws jakarta.persistence.PersistenceException when the database fails
   */
  public <T> Optional<T> once(Delivery delivery, Supplier<T> effect) {
    AtomicReference<T> result = new AtomicReference<>();
    inTransaction.accept(
        () ->
            apply(
                delivery, true, () -> result.set(Objects.requireNonNull(effect.get())), () -> {}));
    return Optional.ofNullable(result.get());
  }

  /**
   * As {@link #once(Delivery, Supplier)}, with something to be done for a duplicate instead, in the
   * same transaction.
   */
  public void once(Delivery delivery, Runnable effect, Runnable onDuplicate) {
    inTransaction.accept(() -> apply(delivery, true, effect, onDuplicate));
  }

  /**
   * As {@link #once(Delivery, Runnable, Runnable)}, but a known id is a duplicate with any body.
   */
  void onceById(Delivery delivery, Runnable effect, Runnable onDuplicate) {
    inTransaction.accept(() -> apply(delivery, false, effect, onDuplicate));
  }

  private void apply(
      Delivery delivery, boolean comparesBodies, Runnable effect, Runnable onDuplicate) {
    if (!claim(delivery, comparesBodies)) {
      onDuplicate.run();
      return;
    }
    // The effect must not enlist a resource that cannot commit atomically with the database. A
    // listener's session that is enlisted already is harmless: its message would be redelivered.
    int before = MixedResources.count();
    effect.run();
    requireActive.run();
    MixedResources.requireNoMoreThan(before);
    // After a JDBC error that the effect has caught, the database may have rolled back without the
    // server's knowledge. Then this query fails, or no longer finds the row.
    if (effectsMayHideErrors && storedHash(delivery.consumer(), delivery.messageId()).isEmpty()) {
      throw CommittingTransaction.rollbackException();
    }
  }

  /** Whether a message has taken effect. Transaction: required. */
  @Transactional(Transactional.TxType.REQUIRED)
  boolean hasTaken(String consumer, String messageId) {
    database.connect();
    return storedHash(consumer, messageId).isPresent();
  }

  /** Whether a message with this id and this body has taken effect. Transaction: required. */
  @Transactional(Transactional.TxType.REQUIRED)
  boolean hasTaken(Delivery delivery) {
    database.connect();
    return storedHash(delivery.consumer(), delivery.messageId())
        .filter(new InboxEntry(delivery)::isDuplicateOf)
        .isPresent();
  }

  /** Persists the delivery's entry. Returns false if the message is a duplicate. */
  private boolean claim(Delivery delivery, boolean comparesBodies) {
    // A database would store "?" for half a surrogate pair, so that different ids become one.
    if (!StandardCharsets.UTF_8
        .newEncoder()
        .canEncode(delivery.consumer() + " " + delivery.messageId())) {
      throw new UnusableMessageException("The message id or the consumer contains broken Unicode.");
    }
    InboxEntry entry = new InboxEntry(delivery);
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      if (insertIfAbsent(entry)) {
        countAtCommit.accept(MessageOutcome.PROCESSED);
        return true;
      }
      Optional<String> storedHash = storedHash(entry.consumer(), entry.messageId());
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
   * Inserts the entry by JDBC, on the entity manager's connection. The primary key decides between
   * concurrent deliveries. With {@code persist}, JPA would mark the loser's transaction for
   * rollback, but a duplicate must still commit its reply.
   */
  private boolean insertIfAbsent(InboxEntry entry) {
    return database.insertIfAbsent(
        "INSERT INTO inbox (consumer, message_id, body_hash, received_at) VALUES (?, ?, ?, %s)"
            .formatted(database.now()),
        entry.consumer(),
        entry.messageId(),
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
