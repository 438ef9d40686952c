package org.justonce.messaging;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.justonce.commitwatch.CommitGuard;
import org.justonce.commitwatch.EffectTransaction;
import org.justonce.messaging.inbox.InboxStore;

/**
 * The message layer: makes a message take effect once, however often it is delivered. An {@link
 * InboxEntry} and the effect commit in one JTA transaction, so a delivery that failed leaves no
 * entry, and the next one tries again.
 *
 * <p>A JMS listener calls {@link IdempotentReceiver} instead, which also reads the message and
 * retries.
 */
@ApplicationScoped
public class Inbox {

  @Inject private InboxStore store;
  @Inject private EffectTransaction transaction;
  @Resource private TransactionSynchronizationRegistry registry;

  /** For the container. */
  public Inbox() {}

  /** For tests without a container, which begin and end the transaction themselves. */
  Inbox(
      InboxStore store,
      EffectTransaction transaction,
      TransactionSynchronizationRegistry registry) {
    this.store = store;
    this.transaction = transaction;
    this.registry = registry;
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
   * @return what the effect returned; empty if that is null, and for a duplicate, whose effect was
   *     not run. {@link org.justonce.idempotency.Once} gives a duplicate the first result
   * @throws MessageIdReusedException when the id came before with another body
   * @throws UnusableMessageException when the id or the consumer has half a surrogate pair
   * @throws jakarta.persistence.RollbackException when the effect returns but its transaction
   *     cannot commit, for example because the effect has caught the exception of a transactional
   *     bean
   * @throws jakarta.persistence.PersistenceException when the database fails
   */
  public <T> Optional<T> once(Delivery delivery, Supplier<T> effect) {
    AtomicReference<T> result = new AtomicReference<>();
    once(delivery, () -> result.set(effect.get()), () -> {});
    return Optional.ofNullable(result.get());
  }

  /**
   * As {@link #once(Delivery, Supplier)}, with something to be done for a duplicate instead, in the
   * same transaction.
   */
  public void once(Delivery delivery, Runnable effect, Runnable onDuplicate) {
    CommitGuard guard = new CommitGuard(registry);
    transaction.runAndCommit(
        guard,
        () -> {
          if (store.claim(delivery, /* comparesBodies= */ true)) {
            guard.beforeEffect();
            effect.run();
            guard.afterEffect();
            store.requireEntry(delivery);
          } else {
            onDuplicate.run();
          }
        });
    guard.requireCommitted();
  }
}
