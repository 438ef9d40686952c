package org.justonce.library;

import jakarta.persistence.FlushModeType;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.TransactionalException;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.justonce.library.ManagedEntities.Pending;

/**
 * Makes an operation see its entities as it does without a key, although all its work joins the
 * transaction of the key. Without a key each outermost transactional bean has a persistence context
 * of its own. So that context is flushed and cleared when such a bean returns, and what is changed
 * between two of them is not saved.
 *
 * <p>An operation may also count on the transaction of the key, and write with none of its own.
 * That is left as it is where it is certain, and rejected where it is not. One that requires a key
 * may have been written that way throughout. So its entities stay managed until it changes one, and
 * such a change is rejected and not dropped.
 */
final class KeyedWork {

  private final TransactionSynchronizationRegistry transactions;
  private final Object transaction;
  private final ManagedEntities entities;
  private final UnseenBeans unseen;
  private final boolean keyRequired;
  private final FlushModeType flushMode;

  /** Of entities that were changed outside any bean, until a bean takes one of them up. */
  private final Set<Object> unsaved = new HashSet<>();

  /** In a bean, after the end, and for an operation that counts on the transaction of the key. */
  private boolean standsBack;

  private boolean calledABean;
  private boolean calledInVain;
  private Exception failure;

  KeyedWork(
      TransactionSynchronizationRegistry transactions,
      ManagedEntities entities,
      UnseenBeans unseen,
      boolean keyRequired) {
    this.transactions = transactions;
    this.transaction = transactions.getTransactionKey();
    this.entities = entities;
    this.unseen = unseen;
    this.keyRequired = keyRequired;
    this.standsBack = unseen.exist();
    this.flushMode = entities.flushMode();
    if (!keyRequired && !standsBack) {
      flushOnlyAtTheEnd();
    }
  }

  /** Calls a bean that would begin a transaction if there were none. */
  Object call(Callable<Object> bean) throws Exception {
    if (standsBack) {
      return bean.call();
    }
    calledABean = true;
    if (!isActive()) {
      calledInVain = true;
      return bean.call();
    }
    standsBack = true;
    failure = null;
    entities.flushMode(flushMode);
    Pending pending = entities.pending();
    if (pending == Pending.INSERTS_OR_DELETES || unseen.isInOne()) {
      return bean.call();
    }
    if (pending == Pending.UPDATES) {
      unsaved.addAll(entities.identities());
    }
    if (pending == Pending.UPDATES || (pending == Pending.NOTHING && !keyRequired)) {
      entities.detachAll();
    }
    return callAndFlush(bean);
  }

  /** The container decides later whether an exception rolls back; a checked one does not. */
  private Object callAndFlush(Callable<Object> bean) throws Exception {
    Object result;
    try {
      result = bean.call();
    } catch (Exception e) {
      failure = e;
      flush().ifPresent(e::addSuppressed);
      throw e;
    }
    Optional<RuntimeException> notWritten = flush();
    if (notWritten.isPresent()) {
      failure = notWritten.get();
      throw failedCommit(failure);
    }
    return result;
  }

  private Optional<RuntimeException> flush() {
    try {
      if (isActive()) {
        if (!unsaved.isEmpty() && entities.identities().stream().anyMatch(unsaved::contains)) {
          unsaved.clear();
        }
        entities.flush();
        if (!keyRequired) {
          entities.detachAll();
        }
        flushOnlyAtTheEnd();
      }
      return Optional.empty();
    } catch (RuntimeException e) {
      transactions.setRollbackOnly();
      return Optional.of(e);
    } finally {
      standsBack = false;
    }
  }

  /** Or a query between two beans would save what the operation has changed there. */
  private void flushOnlyAtTheEnd() {
    entities.flushMode(FlushModeType.COMMIT);
  }

  /** As the container reports it without a key, when the flush is part of its commit. */
  private static TransactionalException failedCommit(Exception cause) {
    Throwable rollback = new RollbackException("The flush failed").initCause(cause);
    return new TransactionalException("The commit failed", rollback);
  }

  /** Whether the operation has committed or rolled back the transaction of the key. */
  boolean wasEndedByTheOperation() {
    return !Objects.equals(transaction, transactions.getTransactionKey());
  }

  /** What a bean has thrown, if the transaction can only be rolled back since. */
  Optional<Exception> fatalFailure() {
    return Optional.ofNullable(failure).filter(any -> !isActive());
  }

  /** Whether a bean was called when the transaction could only be rolled back. */
  boolean calledABeanInVain() {
    return calledInVain;
  }

  /**
   * Ends the operation, before its response is recorded.
   *
   * @param thrown whether the response is an error that stands for an exception
   * @return why the response must not be sent
   */
  Optional<Remedy> end(int status, boolean thrown) {
    boolean countsOnTheKey = standsBack;
    standsBack = true;
    if (!isActive()) {
      return Optional.empty();
    }
    if (status >= 500 || thrown) {
      transactions.setRollbackOnly();
      return Optional.empty();
    }
    entities.flushMode(flushMode);
    return countsOnTheKey ? Optional.empty() : dropChanges(status < 400);
  }

  private Optional<Remedy> dropChanges(boolean success) {
    Pending pending = entities.pending();
    if (pending == Pending.INSERTS_OR_DELETES
        || pending == Pending.UNKNOWN
        || (keyRequired && !calledABean)) {
      return Optional.empty();
    }
    if (pending == Pending.UPDATES || !keyRequired) {
      entities.detachAll();
    }
    return Optional.of(Remedy.UNSAVED_CHANGE)
        .filter(any -> success && (pending == Pending.UPDATES || !unsaved.isEmpty()));
  }

  private boolean isActive() {
    return transactions.getTransactionStatus() == Status.STATUS_ACTIVE;
  }
}
