package org.justonce.library;

import jakarta.interceptor.InvocationContext;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.TransactionalException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Makes an operation see its entities as it does without a key, although all its work joins the
 * transaction of the key. Without a key each outermost transactional bean has a persistence context
 * of its own. So that context is flushed and cleared when such a bean returns, and what is changed
 * between two of them is not saved. Where such a change may be meant to last, the request is
 * rejected.
 */
final class KeyedWork {

  /** What becomes of the entities when an outermost bean returns. */
  private enum Mode {
    /** They are flushed and detached. */
    DETACH,
    /**
     * They are flushed and stay managed, since somebody may count on that: an operation that never
     * runs without a key, or code that runs in the bean's transaction after the bean. A change that
     * no bean takes up is rejected.
     */
    WATCH,
    /** Nothing: the transaction of the key is the operation's own. */
    LEAVE
  }

  private final TransactionSynchronizationRegistry transactions;
  private final Object transaction;
  private final ManagedEntities entities;
  private final EntityManager entityManager;
  private final UnseenBeans unseen;
  private final boolean keyRequired;
  private final FlushModeType flushMode;
  private final List<DetachedChange> unsaved = new ArrayList<>();

  private Mode mode;
  private boolean inABean;
  private boolean calledABean;
  private boolean calledInVain;
  private boolean wroteBetweenBeans;
  private Exception failure;

  KeyedWork(
      TransactionSynchronizationRegistry transactions,
      EntityManager entityManager,
      UnseenBeans unseen,
      boolean keyRequired) {
    this.transactions = transactions;
    this.transaction = transactions.getTransactionKey();
    this.entityManager = entityManager;
    this.entities = new ManagedEntities(entityManager);
    this.unseen = unseen;
    this.keyRequired = keyRequired;
    this.flushMode = entityManager.getFlushMode();
    if (unseen.exist() || !entities.areKnown()) {
      mode = Mode.LEAVE;
    } else {
      mode = keyRequired || unseen.observeBeforeCompletion() ? Mode.WATCH : Mode.DETACH;
      if (!keyRequired) {
        flushOnlyAtTheEnd();
      }
    }
  }

  /** Calls a bean that would begin a transaction if there were none. */
  Object call(InvocationContext bean) throws Exception {
    if (inABean) {
      return bean.proceed();
    }
    if (!isActive()) {
      calledInVain = true;
      return bean.proceed();
    }
    if (mode != Mode.LEAVE) {
      enter(bean);
    }
    calledABean = true;
    failure = null;
    inABean = true;
    Object result;
    try {
      result = bean.proceed();
    } catch (Exception e) {
      // the container decides later whether it rolls back; a checked one does not
      failure = e;
      leave().ifPresent(e::addSuppressed);
      throw e;
    }
    Optional<RuntimeException> notWritten = leave();
    if (notWritten.isPresent()) {
      failure = notWritten.get();
      throw unseen.beanOf(bean.getTarget().getClass()).isPresent()
          ? failure
          : failedCommit(failure);
    }
    return result;
  }

  private void enter(InvocationContext bean) {
    entityManager.setFlushMode(flushMode);
    boolean wrapped = unseen.wrap(bean.getTarget().getClass(), bean.getMethod());
    boolean writes = wroteOutsideBeans(mode);
    if ((writes && !calledABean && !wrapped) || unseen.isInOne()) {
      mode = Mode.LEAVE;
      return;
    }
    List<Object> changed = entities.changed();
    if (writes) {
      wroteBetweenBeans |= !changed.isEmpty() || (mode == Mode.DETACH && !wrapped);
    } else if (!changed.isEmpty()) {
      entityManager.clear();
      changed.forEach(entity -> unsaved.add(DetachedChange.of(entity, entities)));
      entityManager.clear();
    } else if (mode == Mode.DETACH) {
      entityManager.clear();
    }
    if (wrapped || unseen.mayHaveJoined()) {
      mode = Mode.WATCH;
    }
  }

  /** What a bean has written is still there unless it was detached. */
  private boolean wroteOutsideBeans(Mode since) {
    return entities.haveInsertsOrDeletes()
        || ((since == Mode.DETACH || !calledABean) && entities.includeAWrittenOne());
  }

  private Optional<RuntimeException> leave() {
    inABean = false;
    if (mode == Mode.LEAVE || !isActive()) {
      return Optional.empty();
    }
    try {
      unsaved.removeIf(change -> change.isTakenUp(entities));
      entityManager.flush();
      if (mode == Mode.DETACH) {
        entityManager.clear();
      }
      flushOnlyAtTheEnd();
      return Optional.empty();
    } catch (RuntimeException e) {
      transactions.setRollbackOnly();
      return Optional.of(e);
    }
  }

  /** Or a query between two beans would save what the operation has changed there. */
  private void flushOnlyAtTheEnd() {
    entityManager.setFlushMode(FlushModeType.COMMIT);
  }

  /** As CDI reports it without a key. An EJB container wraps the cause by itself. */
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
   * @return whether it has left a change that may or may not be meant to last
   */
  boolean endsInDoubt(int status, boolean thrown) {
    Mode last = mode;
    mode = Mode.LEAVE;
    if (!isActive()) {
      return false;
    }
    if (status >= 500 || thrown) {
      transactions.setRollbackOnly();
      return false;
    }
    if (last == Mode.LEAVE) {
      return !unsaved.isEmpty() || wroteBetweenBeans;
    }
    entityManager.setFlushMode(flushMode);
    boolean writes = wroteOutsideBeans(last);
    if (!calledABean && (writes || keyRequired)) {
      return false;
    }
    boolean changes = !unsaved.isEmpty() || !entities.changed().isEmpty();
    if (last == Mode.WATCH) {
      return changes || wroteBetweenBeans;
    }
    entityManager.clear();
    return writes || wroteBetweenBeans || (changes && status < 400);
  }

  private boolean isActive() {
    return transactions.getTransactionStatus() == Status.STATUS_ACTIVE;
  }
}
