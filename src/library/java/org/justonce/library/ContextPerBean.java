package org.justonce.library;

import jakarta.interceptor.InvocationContext;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.justonce.library.BeanCallTracker.OperationContext;

/**
 * Emulates a persistence context for each outermost transactional bean, although all beans share
 * the transaction in which the idempotency key is claimed. The context is flushed and cleared when
 * such a bean returns, as its commit would do without a key.
 *
 * <p>An operation is an idempotent resource method. A transactional operation needs only that
 * flush. The rest of this class serves applications written for earlier releases, whose operations
 * have no transaction:
 *
 * <ul>
 *   <li>An operation that writes outside its beans relies on the key's transaction, as version
 *       1.0.0 allowed. All its changes are saved, or it is rejected if that would not give the
 *       result of 1.0.0.
 *   <li>Any other operation loses its changes to detached entities, as it does without a key, and
 *       as version 1.1.0 has promised.
 * </ul>
 */
final class ContextPerBean implements OperationContext {

  /** What happens to the managed entities when an outermost bean returns. */
  enum Mode {
    /** The entities are flushed and detached. */
    DETACH,
    /**
     * The entities are flushed and stay managed. An operation that requires a key may rely on that,
     * and so may code that runs after the bean in the bean's transaction.
     */
    KEEP_MANAGED,
    /** The entities are left alone, as if the operation had begun the key's transaction itself. */
    UNTOUCHED;

    static Mode initial(ManagedEntities entities, UninterceptedBeans beans, boolean keyRequired) {
      if (beans.hasUninterceptedEjb() || !entities.isProviderSupported()) {
        return UNTOUCHED;
      }
      return keyRequired || beans.hasBeforeCompletionObserver() ? KEEP_MANAGED : DETACH;
    }
  }

  private final Method operation;
  private final EntityManager entityManager;
  private final ManagedEntities managedEntities;
  private final DetachedEntities detachedEntities;
  private final UninterceptedBeans uninterceptedBeans;
  private final FlushModeType originalFlushMode;
  private final boolean keyRequired;

  private Mode mode;

  /** Whether the operation and its beans share one persistence context, so nothing is detached. */
  private boolean sharesContext;

  /** Whether the operation persisted or removed an entity before it called its first bean. */
  private boolean wroteBeforeBeans;

  private boolean beanCalled;
  private boolean insideBean;
  private boolean operationEnded;
  private boolean wroteOutsideBeans;
  private boolean wroteInsideBean;

  ContextPerBean(
      Method operation,
      EntityManager entityManager,
      UninterceptedBeans uninterceptedBeans,
      boolean keyRequired) {
    this.operation = operation;
    this.entityManager = entityManager;
    this.managedEntities = new ManagedEntities(entityManager);
    this.detachedEntities = new DetachedEntities(managedEntities);
    this.uninterceptedBeans = uninterceptedBeans;
    this.originalFlushMode = entityManager.getFlushMode();
    this.keyRequired = keyRequired;
    this.sharesContext = keyRequired;
    this.mode = Mode.initial(managedEntities, uninterceptedBeans, keyRequired);
    if (mode != Mode.UNTOUCHED) {
      keepQueriesFromFlushing();
    }
  }

  /** Starts to observe the queries of an operation that has no transaction of its own. */
  void watchQueries() {
    if (mode != Mode.UNTOUCHED && !sharesContext) {
      managedEntities.beforeEachQuery(this::beforeQuery);
    }
  }

  /**
   * Flushes if there are inserts or deletes, because they are always saved. Whether updates alone
   * are saved is decided when the operation ends, so the query does not see them.
   */
  private void beforeQuery() {
    if (operationEnded) {
      return;
    }
    if (!insideBean) {
      detachedEntities.recordMergesByOperation();
    }
    detachedEntities.recordQuery();
    if (insideBean || sharesContext || mode == Mode.UNTOUCHED) {
      return;
    }
    if (hasInsertsOrDeletes()) {
      wroteOutsideBeans = true;
      sharesContext = true;
      wroteBeforeBeans = !beanCalled;
      mode = wroteBeforeBeans ? Mode.UNTOUCHED : Mode.KEEP_MANAGED;
      entityManager.setFlushMode(originalFlushMode);
      entityManager.flush();
    } else {
      detachedEntities.recordStaleReads(managedEntities.dirtyEntities());
    }
  }

  @Override
  public void beforeBean(InvocationContext beanCall) {
    if (mode != Mode.UNTOUCHED) {
      entityManager.setFlushMode(originalFlushMode);
      detachedEntities.recordMergesByOperation();
      prepareFor(beanCall);
    }
    beanCalled = true;
    insideBean = true;
  }

  private void prepareFor(InvocationContext beanCall) {
    boolean hasInterceptors =
        uninterceptedBeans.hasEjbInterceptors(
            beanCall.getTarget().getClass(), beanCall.getMethod());
    boolean hasPendingWrites = hasInsertsOrDeletes();
    if ((hasPendingWrites && !beanCalled && !hasInterceptors)
        || uninterceptedBeans.reportIfInsideNonCdiBean()) {
      wroteBeforeBeans = hasPendingWrites && !beanCalled;
      mode = Mode.UNTOUCHED;
      return;
    }
    if (!sharesContext) {
      List<Object> changed = managedEntities.dirtyEntities();
      if (hasPendingWrites) {
        wroteOutsideBeans = !changed.isEmpty() || (mode == Mode.DETACH && !hasInterceptors);
      }
      sharesContext = wroteOutsideBeans || uninterceptedBeans.hasCallerWithUserTransaction();
      if (!sharesContext && !hasPendingWrites && (mode == Mode.DETACH || !changed.isEmpty())) {
        detachedEntities.detachAll(changed);
      }
    }
    if (hasInterceptors || sharesContext) {
      mode = Mode.KEEP_MANAGED;
    }
    if (keyRequired && !managedEntities.dirtyEntities().isEmpty()) {
      Warnings.logOnce(
          operation,
          "changes an entity and then calls a bean. The entity stays managed, so beans see the change,"
              + " and later changes are saved too."
              + Compatibility.V1_1_HINT);
    }
  }

  /**
   * Whether the operation has inserted or deleted rows outside its beans. Entities that Hibernate
   * has already written count only if no bean can have written them.
   */
  private boolean hasInsertsOrDeletes() {
    return managedEntities.hasInsertsOrDeletes()
        || ((mode == Mode.DETACH || !beanCalled) && managedEntities.hasEntityWrittenByHibernate());
  }

  @Override
  public void afterBean(InvocationContext beanCall) {
    insideBean = false;
    if (mode == Mode.UNTOUCHED) {
      return;
    }
    detachedEntities.recordMerges();
    wroteInsideBean = wroteInsideBean || managedEntities.hasInsertsOrDeletes();
    entityManager.flush();
    wroteInsideBean = wroteInsideBean || managedEntities.hasFlushedWrites();
    if (mode == Mode.DETACH && beanCall.getMethod().equals(operation)) {
      entityManager.clear();
    } else if (mode == Mode.DETACH) {
      detachedEntities.detachAll(List.of());
    }
    keepQueriesFromFlushing();
  }

  /** Flushes only at commit, so that a query does not save changes made outside a bean. */
  private void keepQueriesFromFlushing() {
    if (!sharesContext) {
      entityManager.setFlushMode(FlushModeType.COMMIT);
    }
  }

  @Override
  public boolean hasWritten() {
    return wroteInsideBean
        || (managedEntities.isProviderSupported()
            && (managedEntities.hasFlushedWrites()
                || managedEntities.hasInsertsOrDeletes()
                || (mode != Mode.DETACH && !managedEntities.dirtyEntities().isEmpty())));
  }

  /** Saves or drops what the operation has changed outside its beans, and logs a warning. */
  @Override
  public Optional<RejectionReason> end(boolean succeeded) {
    operationEnded = true;
    if (mode != Mode.UNTOUCHED) {
      entityManager.setFlushMode(originalFlushMode);
    }
    wroteBeforeBeans |= mode != Mode.UNTOUCHED && !beanCalled && hasInsertsOrDeletes();
    detachedEntities.recordMergesByOperation();
    boolean shouldSave = reliesOnKeyTransaction(succeeded);
    if (!shouldSave && mode == Mode.DETACH) {
      detachedEntities.detachAll(managedEntities.dirtyEntities());
    }
    mode = Mode.UNTOUCHED;

    if (shouldSave && !wroteBeforeBeans && !detachedEntities.trySaveChanges()) {
      return Optional.of(RejectionReason.UNSAVED_CHANGE);
    }
    if (shouldSave && keyRequired) {
      return Optional.empty();
    }
    if (shouldSave) {
      Warnings.logOnce(
          operation,
          "writes outside its transactional beans, which works only with a key. Add @Transactional."
              + Compatibility.V1_0_HINT
              + Compatibility.V1_1_HINT);
      return Optional.empty();
    }
    warnOfDroppedChanges(operation, detachedEntities, Compatibility.V1_0_HINT);
    return Optional.empty();
  }

  static void warnOfDroppedChanges(Method operation, DetachedEntities entities, String hint) {
    for (String attribute : entities.changedAttributes()) {
      Warnings.logOnce(
          operation,
          "changed "
              + attribute
              + " outside its transactional beans, and the key's transaction did not save that."
              + " To save it, add @Transactional."
              + hint);
    }
  }

  private boolean reliesOnKeyTransaction(boolean succeeded) {
    return wroteBeforeBeans
        || wroteOutsideBeans
        || switch (mode) {
          case DETACH -> hasInsertsOrDeletes() || (succeeded && hasChangedAManagedEntity());
          case KEEP_MANAGED -> hasChangedAManagedEntity();
          case UNTOUCHED -> detachedEntities.hasUnmergedChange();
        };
  }

  private boolean hasChangedAManagedEntity() {
    return detachedEntities.hasUnmergedChange() || !managedEntities.dirtyEntities().isEmpty();
  }
}
