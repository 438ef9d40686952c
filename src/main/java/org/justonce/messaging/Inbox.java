package org.justonce.messaging;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.justonce.platform.Database;
import org.justonce.platform.LayersUnit;
import org.justonce.platform.MixedResources;
import org.justonce.platform.Outcome;
import org.justonce.platform.Outcomes;
import org.justonce.platform.OwnApplication;
import org.justonce.platform.SetupException;
import org.justonce.platform.Sha256;

/**
 * Makes a delivery take effect once. The inbox row and the effect commit together, so a delivery
 * that failed leaves no row and the next one tries again.
 */
@ApplicationScoped
public class Inbox {

  private static final int MOST_ROUNDS = 10;

  @Inject @LayersUnit private EntityManager entityManager;

  @Inject private Database database;

  /** What counts when the transaction commits. */
  private Consumer<MessageOutcome> committed = outcome -> {};

  /** What counts at once. */
  private Consumer<MessageOutcome> refused = outcome -> {};

  /** Runs work in a transaction that must commit. */
  private Consumer<Runnable> inTransaction = Runnable::run;

  /** Throws if the transaction is marked for rollback. */
  private Runnable requireActive = () -> {};

  private boolean effectsMayHideErrors = true;

  /** For the container. */
  public Inbox() {}

  @Inject
  void countIn(Event<Outcome> events, Outcomes outcomes) {
    committed = events::fire;
    refused = outcomes::count;
  }

  @Inject
  void runIn(CommittingTransaction transaction, Instance<OwnApplication> own) {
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
   * @throws jakarta.persistence.RollbackException when the effect returns but its transaction
   *     cannot commit, for example because the effect has caught the exception of a transactional
   *     bean
   * @throws jakarta.persistence.PersistenceException when the database fails
   */
  public <T> Optional<T> once(Delivery delivery, Supplier<T> effect) {
    AtomicReference<T> result = new AtomicReference<>();
    inTransaction.accept(
        () -> apply(delivery, () -> result.set(Objects.requireNonNull(effect.get())), () -> {}));
    return Optional.ofNullable(result.get());
  }

  /**
   * As {@link #once(Delivery, Supplier)}, with something to be done for a duplicate instead, in the
   * same transaction.
   */
  public void once(Delivery delivery, Runnable effect, Runnable onDuplicate) {
    inTransaction.accept(() -> apply(delivery, effect, onDuplicate));
  }

  private void apply(Delivery delivery, Runnable effect, Runnable onDuplicate) {
    if (!isFirst(delivery)) {
      onDuplicate.run();
      return;
    }
    // a listener's own session may be there already: what it has received comes again
    int before = MixedResources.count();
    effect.run();
    requireActive.run();
    MixedResources.requireNoMoreThan(before);
    // After a JDBC error that the effect has caught, the database may have rolled back without the
    // server's knowledge. Then this query fails, or no longer finds the row.
    if (effectsMayHideErrors && bodyHashes(delivery.consumer(), delivery.messageId()).isEmpty()) {
      throw CommittingTransaction.rolledBack();
    }
  }

  /** Whether a message has taken effect. Transaction: required. */
  @Transactional(Transactional.TxType.REQUIRED)
  boolean hasTaken(String consumer, String messageId) {
    database.connect();
    return !bodyHashes(consumer, messageId).isEmpty();
  }

  /** Whether a message with this id and this body has taken effect. Transaction: required. */
  @Transactional(Transactional.TxType.REQUIRED)
  boolean hasTaken(Delivery delivery) {
    database.connect();
    return bodyHashes(delivery.consumer(), delivery.messageId())
        .contains(Sha256.hex(delivery.body()));
  }

  private boolean isFirst(Delivery delivery) {
    String bodyHash = Sha256.hex(delivery.body());
    List<String> known = List.of();
    for (int round = 0; known.isEmpty(); round++) {
      if (round == MOST_ROUNDS) {
        throw new SetupException(
            "The inbox cannot read a row that it has. Set the isolation level of the data source to read committed.");
      }
      if (insert(delivery, bodyHash)) {
        committed.accept(MessageOutcome.PROCESSED);
        return true;
      }
      // empty when the purge has taken the row away in between
      known = bodyHashes(delivery.consumer(), delivery.messageId());
    }
    if (!known.contains(bodyHash)) {
      refused.accept(MessageOutcome.ID_REUSED);
      throw new MessageIdReusedException(delivery);
    }
    committed.accept(MessageOutcome.DUPLICATE);
    return false;
  }

  private boolean insert(Delivery delivery, String bodyHash) {
    return database.insertIfAbsent(
        "INSERT INTO inbox (consumer, message_id, body_hash, received_at) VALUES (?, ?, ?, %s)"
            .formatted(database.now()),
        delivery.consumer(),
        delivery.messageId(),
        bodyHash);
  }

  /** At most one. */
  private List<String> bodyHashes(String consumer, String messageId) {
    return entityManager
        .createQuery(
            """
            SELECT e.bodyHash FROM InboxEntry e
            WHERE e.consumer = :consumer AND e.messageId = :messageId""",
            String.class)
        .setParameter("consumer", consumer)
        .setParameter("messageId", messageId)
        .setFlushMode(FlushModeType.COMMIT)
        .getResultList();
  }
}
