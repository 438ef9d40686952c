package org.justonce.library;

import jakarta.interceptor.InvocationContext;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;

/**
 * Emulates a persistence context for each outermost transactional bean, although all beans share
 * the transaction of the key. The context is flushed and cleared when such a bean returns, as its
 * commit would do without a key.
 *
 * <p>A transactional operation is its own outermost bean, so that is all that happens to it. The
 * rest of this class serves released programs whose operations have no transaction:
 *
 * <ul>
 *   <li>One that writes outside its beans counts on the key's transaction, as version 1.0.0
 *       allowed. All its changes are saved, or it is rejected if that would not give the result of
 *       1.0.0.
 *   <li>Any other loses its changes to detached entities, as it does without a key, and as version
 *       1.1.0 has promised.
 * </ul>
 */
final class ContextPerBean {

  /** What becomes of the entities when an outermost bean returns. */
  private enum Mode {
    /** They are flushed and detached. */
    DETACH,
    /**
     * They are flushed and stay managed, since somebody may count on that: an operation that never
     * runs without a key, or code that runs in the bean's transaction after the bean.
     */
    WATCH,
    /** Nothing: the transaction of the key is the operation's own. */
    LEAVE
  }

  private final Method operation;
  private final EntityManager entityManager;
  private final ManagedEntities managed;
  private final DetachedEntities detached;
  private final UnseenBeans unseen;
  private final FlushModeType flushMode;
  private final boolean keyRequired;

  private Mode mode;

  /**
   * Whether the operation is known to count on the key's transaction, so that nothing is detached.
   */
  private boolean sharesContext;

  /**
   * Whether it has persisted or removed before its first bean, so that nothing was ever detached.
   */
  private boolean ownsTransaction;

  private boolean calledABean;
  private boolean inABean;
  private boolean ended;
  private boolean wroteOutsideBeans;
  private boolean wroteInABean;

  ContextPerBean(
      Method operation,
      EntityManager entityManager,
      UnseenBeans unseen,
      boolean keyRequired,
      Compatibility compatibility) {
    this.operation = operation;
    this.entityManager = entityManager;
    this.managed = new ManagedEntities(entityManager);
    this.detached = new DetachedEntities(managed);
    this.unseen = unseen;
    this.flushMode = entityManager.getFlushMode();
    this.keyRequired = keyRequired;
    this.sharesContext = keyRequired && !compatibility.isVersion110();
    if (unseen.exist() || !managed.areKnown()) {
      mode = Mode.LEAVE;
    } else {
      mode = keyRequired || unseen.observeBeforeCompletion() ? Mode.WATCH : Mode.DETACH;
      if (!keyRequired) {
        keepQueriesFromFlushing();
      }
    }
  }

  /** Follows the queries of an operation that has no transaction of its own. */
  void watchQueries() {
    if (mode != Mode.LEAVE && !sharesContext) {
      managed.beforeEachQuery(this::beforeQuery);
    }
  }

  /**
   * A new row is saved in any case, so the query may see it. Whether a change is saved is known
   * only at the end, so the query misses it.
   */
  private void beforeQuery() {
    if (ended || (keyRequired && !calledABean)) {
      return;
    }
    if (!inABean) {
      detached.noteMergesByTheOperation();
    }
    detached.noteQuery();
    if (inABean || sharesContext || mode == Mode.LEAVE) {
      return;
    }
    if (hasInsertsOrDeletes()) {
      wroteOutsideBeans = true;
      sharesContext = true;
      ownsTransaction = !calledABean;
      mode = ownsTransaction ? Mode.LEAVE : Mode.WATCH;
      entityManager.setFlushMode(flushMode);
      entityManager.flush();
    } else {
      detached.noteMissedByAQuery(managed.changed());
    }
  }

  void beforeBean(InvocationContext bean) {
    if (mode != Mode.LEAVE) {
      entityManager.setFlushMode(flushMode);
      detached.noteMergesByTheOperation();
      prepareFor(bean);
    }
    calledABean = true;
    inABean = true;
  }

  private void prepareFor(InvocationContext bean) {
    boolean wrapped = unseen.wrap(bean.getTarget().getClass(), bean.getMethod());
    boolean inserts = hasInsertsOrDeletes();
    if ((inserts && !calledABean && !wrapped) || unseen.isInOne()) {
      ownsTransaction = inserts && !calledABean;
      mode = Mode.LEAVE;
      return;
    }
    if (!sharesContext) {
      List<Object> changed = managed.changed();
      if (inserts) {
        wroteOutsideBeans = !changed.isEmpty() || (mode == Mode.DETACH && !wrapped);
      }
      sharesContext = wroteOutsideBeans || unseen.mayHaveJoined();
      if (!sharesContext && !inserts && (mode == Mode.DETACH || !changed.isEmpty())) {
        detached.detachAll(changed);
      }
    }
    if (wrapped || sharesContext) {
      mode = Mode.WATCH;
    }
    if (keyRequired && sharesContext && !managed.changed().isEmpty()) {
      Warnings.once(
          operation,
          "changes an entity and then calls a bean. The entity stays managed, so beans see the change,"
              + " and later changes are saved too."
              + Compatibility.HINT_FOR_110);
    }
  }

  /** Those of a bean do not count. Hibernate's look the same until they are detached. */
  private boolean hasInsertsOrDeletes() {
    return managed.haveInsertsOrDeletes()
        || ((mode == Mode.DETACH || !calledABean) && managed.includeAWrittenOne());
  }

  /** Throws what the flush throws. */
  void afterBean(InvocationContext bean) {
    inABean = false;
    if (mode == Mode.LEAVE) {
      return;
    }
    detached.noteMerges();
    wroteInABean = wroteInABean || managed.haveInsertsOrDeletes();
    entityManager.flush();
    wroteInABean = wroteInABean || managed.haveFlushedWrites();
    if (mode == Mode.DETACH && bean.getMethod().equals(operation)) {
      entityManager.clear();
    } else if (mode == Mode.DETACH) {
      detached.detachAll(List.of());
    }
    keepQueriesFromFlushing();
  }

  /** Flushes only at commit, so that a query does not save changes made outside a bean. */
  private void keepQueriesFromFlushing() {
    if (!sharesContext) {
      entityManager.setFlushMode(FlushModeType.COMMIT);
    }
  }

  /** Whether the operation or its beans have written through the entity manager. */
  boolean hasWritten() {
    return wroteInABean
        || (managed.areKnown()
            && (managed.haveFlushedWrites()
                || managed.haveInsertsOrDeletes()
                || (mode != Mode.DETACH && !managed.changed().isEmpty())));
  }

  /**
   * Saves or drops what the operation has changed outside its beans, and logs which it was.
   *
   * @return the reason to reject the request, if a change should be saved and cannot be
   */
  Optional<Remedy> end(boolean succeeded) {
    ended = true;
    if (mode != Mode.LEAVE) {
      entityManager.setFlushMode(flushMode);
    }
    ownsTransaction |= mode != Mode.LEAVE && !calledABean && hasInsertsOrDeletes();
    detached.noteMergesByTheOperation();
    boolean saves = countsOnTheKeysTransaction(succeeded);
    if (!saves && mode == Mode.DETACH) {
      detached.detachAll(managed.changed());
    }
    mode = Mode.LEAVE;

    if (saves && !ownsTransaction && !detached.saveChanges()) {
      return Optional.of(Remedy.UNSAVED_CHANGE);
    }
    if (saves && keyRequired) {
      return Optional.empty();
    }
    if (saves) {
      Warnings.once(
          operation,
          "writes outside its transactional beans, which works only with a key. Add @Transactional."
              + Compatibility.HINT);
      return Optional.empty();
    }
    for (String attribute : detached.changedAttributes()) {
      Warnings.once(
          operation,
          "changed "
              + attribute
              + " outside its transactional beans, and the key's transaction did not save that."
              + " To save it, add @Transactional."
              + Compatibility.HINT);
    }
    return Optional.empty();
  }

  private boolean countsOnTheKeysTransaction(boolean succeeded) {
    return ownsTransaction
        || wroteOutsideBeans
        || switch (mode) {
          case DETACH -> hasInsertsOrDeletes() || (succeeded && hasChangedAManagedEntity());
          case WATCH -> hasChangedAManagedEntity();
          case LEAVE -> detached.includeAnUnmergedChange();
        };
  }

  private boolean hasChangedAManagedEntity() {
    return detached.includeAnUnmergedChange() || !managed.changed().isEmpty();
  }
}
