package org.justonce.library;

import jakarta.interceptor.InvocationContext;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;

/**
 * Emulates a persistence context for each outermost transactional bean, although all beans share
 * the transaction in which the idempotency key is claimed. The context is flushed and cleared when
 * such a bean returns, as its commit would do without a key.
 *
 * <p>A transactional operation is its own outermost bean, so that is all that happens to it. The
 * rest of this class serves applications written for earlier releases, whose operations have no
 * transaction:
 *
 * <ul>
 *   <li>An operation that writes outside its beans relies on the key's transaction, as version
 *       1.0.0 allowed. All its changes are saved, or it is rejected if that would not give the
 *       result of 1.0.0.
 *   <li>Any other operation loses its changes to detached entities, as it does without a key, and
 *       as version 1.1.0 has promised.
 * </ul>
 */
final class ContextPerBean {

  /** What happens to the managed entities when an outermost bean returns. */
  private enum Mode {
    /** The entities are flushed and detached. */
    DETACH,
    /**
     * The entities are flushed and stay managed. An operation that requires a key may rely on that,
     * and so may code that runs after the bean in the bean's transaction.
     */
    KEEP_MANAGED,
    /** The entities are left alone, as if the operation had begun the key's transaction itself. */
    UNTOUCHED
  }

  private final Method operation;
  private final EntityManager entityManager;
  private final ManagedEntities managed;
  private final DetachedEntities detached;
  private final UninterceptedBeans unintercepted;
  private final FlushModeType flushMode;
  private final boolean keyRequired;

  private Mode mode;

  /** Whether the operation is known to rely on the key's transaction. Then nothing is detached. */
  private boolean sharesContext;

  /** Whether the operation persisted or removed an entity before it called its first bean. */
  private boolean ownsTransaction;

  private boolean beanCalled;
  private boolean insideBean;
  private boolean ended;
  private boolean wroteOutsideBeans;
  private boolean wroteInsideBean;

  ContextPerBean(
      Method operation,
      EntityManager entityManager,
      UninterceptedBeans unintercepted,
      boolean keyRequired,
      Compatibility compatibility) {
    this.operation = operation;
    this.entityManager = entityManager;
    this.managed = new ManagedEntities(entityManager);
    this.detached = new DetachedEntities(managed);
    this.unintercepted = unintercepted;
    this.flushMode = entityManager.getFlushMode();
    this.keyRequired = keyRequired;
    this.sharesContext = keyRequired && !compatibility.isVersion110();
    if (unintercepted.hasUninterceptedEjb() || !managed.isProviderSupported()) {
      mode = Mode.UNTOUCHED;
    } else {
      mode =
          keyRequired || unintercepted.hasBeforeCompletionObserver()
              ? Mode.KEEP_MANAGED
              : Mode.DETACH;
      if (!keyRequired) {
        keepQueriesFromFlushing();
      }
    }
  }

  /** Starts to observe the queries of an operation that has no transaction of its own. */
  void watchQueries() {
    if (mode != Mode.UNTOUCHED && !sharesContext) {
      managed.beforeEachQuery(this::beforeQuery);
    }
  }

  /**
   * Flushes if there are inserts or deletes, because they are always saved. Whether updates alone
   * are saved is decided when the operation ends, so the query does not see them.
   */
  private void beforeQuery() {
    if (ended || (keyRequired && !beanCalled)) {
      return;
    }
    if (!insideBean) {
      detached.recordMergesByOperation();
    }
    detached.recordQuery();
    if (insideBean || sharesContext || mode == Mode.UNTOUCHED) {
      return;
    }
    if (hasInsertsOrDeletes()) {
      wroteOutsideBeans = true;
      sharesContext = true;
      ownsTransaction = !beanCalled;
      mode = ownsTransaction ? Mode.UNTOUCHED : Mode.KEEP_MANAGED;
      entityManager.setFlushMode(flushMode);
      entityManager.flush();
    } else {
      detached.recordStaleReads(managed.changed());
    }
  }

  void beforeBean(InvocationContext bean) {
    if (mode != Mode.UNTOUCHED) {
      entityManager.setFlushMode(flushMode);
      detached.recordMergesByOperation();
      prepareFor(bean);
    }
    beanCalled = true;
    insideBean = true;
  }

  private void prepareFor(InvocationContext bean) {
    boolean hasInterceptors =
        unintercepted.hasEjbInterceptors(bean.getTarget().getClass(), bean.getMethod());
    boolean hasPendingWrites = hasInsertsOrDeletes();
    if ((hasPendingWrites && !beanCalled && !hasInterceptors)
        || unintercepted.reportIfInsideNonCdiBean()) {
      ownsTransaction = hasPendingWrites && !beanCalled;
      mode = Mode.UNTOUCHED;
      return;
    }
    if (!sharesContext) {
      List<Object> changed = managed.changed();
      if (hasPendingWrites) {
        wroteOutsideBeans = !changed.isEmpty() || (mode == Mode.DETACH && !hasInterceptors);
      }
      sharesContext = wroteOutsideBeans || unintercepted.hasCallerWithUserTransaction();
      if (!sharesContext && !hasPendingWrites && (mode == Mode.DETACH || !changed.isEmpty())) {
        detached.detachAll(changed);
      }
    }
    if (hasInterceptors || sharesContext) {
      mode = Mode.KEEP_MANAGED;
    }
    if (keyRequired && sharesContext && !managed.changed().isEmpty()) {
      Warnings.logOnce(
          operation,
          "changes an entity and then calls a bean. The entity stays managed, so beans see the change,"
              + " and later changes are saved too."
              + Compatibility.HINT_FOR_110);
    }
  }

  /**
   * Whether the operation has inserted or deleted rows outside its beans. Hibernate's entities do
   * not show who wrote them, so they count only if no bean's entities can be among them.
   */
  private boolean hasInsertsOrDeletes() {
    return managed.hasInsertsOrDeletes()
        || ((mode == Mode.DETACH || !beanCalled) && managed.hasEntityWrittenByHibernate());
  }

  /** Flushes the bean's changes. An exception from the flush reaches the caller. */
  void afterBean(InvocationContext bean) {
    insideBean = false;
    if (mode == Mode.UNTOUCHED) {
      return;
    }
    detached.recordMerges();
    wroteInsideBean = wroteInsideBean || managed.hasInsertsOrDeletes();
    entityManager.flush();
    wroteInsideBean = wroteInsideBean || managed.hasFlushedWrites();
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
    return wroteInsideBean
        || (managed.isProviderSupported()
            && (managed.hasFlushedWrites()
                || managed.hasInsertsOrDeletes()
                || (mode != Mode.DETACH && !managed.changed().isEmpty())));
  }

  /**
   * Saves or drops what the operation has changed outside its beans, and logs which it was.
   *
   * @return the reason to reject the request, if a change should be saved and cannot be
   */
  Optional<RejectionReason> end(boolean succeeded) {
    ended = true;
    if (mode != Mode.UNTOUCHED) {
      entityManager.setFlushMode(flushMode);
    }
    ownsTransaction |= mode != Mode.UNTOUCHED && !beanCalled && hasInsertsOrDeletes();
    detached.recordMergesByOperation();
    boolean shouldSave = reliesOnKeyTransaction(succeeded);
    if (!shouldSave && mode == Mode.DETACH) {
      detached.detachAll(managed.changed());
    }
    mode = Mode.UNTOUCHED;

    if (shouldSave && !ownsTransaction && !detached.trySaveChanges()) {
      return Optional.of(RejectionReason.UNSAVED_CHANGE);
    }
    if (shouldSave && keyRequired) {
      return Optional.empty();
    }
    if (shouldSave) {
      Warnings.logOnce(
          operation,
          "writes outside its transactional beans, which works only with a key. Add @Transactional."
              + Compatibility.HINT);
      return Optional.empty();
    }
    for (String attribute : detached.changedAttributes()) {
      Warnings.logOnce(
          operation,
          "changed "
              + attribute
              + " outside its transactional beans, and the key's transaction did not save that."
              + " To save it, add @Transactional."
              + Compatibility.HINT);
    }
    return Optional.empty();
  }

  private boolean reliesOnKeyTransaction(boolean succeeded) {
    return ownsTransaction
        || wroteOutsideBeans
        || switch (mode) {
          case DETACH -> hasInsertsOrDeletes() || (succeeded && hasChangedAManagedEntity());
          case KEEP_MANAGED -> hasChangedAManagedEntity();
          case UNTOUCHED -> detached.hasUnmergedChange();
        };
  }

  private boolean hasChangedAManagedEntity() {
    return detached.hasUnmergedChange() || !managed.changed().isEmpty();
  }
}
