package org.justonce.library;

import jakarta.interceptor.InvocationContext;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.justonce.library.BeanCallTracker.OperationContext;
import org.justonce.library.ContextPerBean.Mode;

/**
 * Treats an operation's entities as library version 1.1.0 did. Unlike {@link ContextPerBean}, it
 * does not save what the operation changes between or after its beans: a change to a detached
 * entity is dropped, and any other change rejects the request.
 */
final class Version110Context implements OperationContext {

  private final Method operation;
  private final EntityManager entityManager;
  private final ManagedEntities managedEntities;
  private final DetachedEntities detachedEntities;
  private final UninterceptedBeans uninterceptedBeans;
  private final FlushModeType originalFlushMode;
  private final boolean keyRequired;

  private Mode mode;
  private boolean beanCalled;
  private boolean wroteBetweenBeans;
  private boolean wroteInsideBean;

  Version110Context(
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
    this.mode = Mode.initial(managedEntities, uninterceptedBeans, keyRequired);
    if (mode != Mode.UNTOUCHED && !keyRequired) {
      entityManager.setFlushMode(FlushModeType.COMMIT);
    }
  }

  @Override
  public void beforeBean(InvocationContext beanCall) {
    if (mode != Mode.UNTOUCHED) {
      entityManager.setFlushMode(originalFlushMode);
      prepareFor(beanCall);
    }
    beanCalled = true;
  }

  private void prepareFor(InvocationContext beanCall) {
    boolean hasInterceptors =
        uninterceptedBeans.hasEjbInterceptors(
            beanCall.getTarget().getClass(), beanCall.getMethod());
    boolean hasPendingWrites = hasInsertsOrDeletes();
    if ((hasPendingWrites && !beanCalled && !hasInterceptors)
        || uninterceptedBeans.reportIfInsideNonCdiBean()) {
      mode = Mode.UNTOUCHED;
      return;
    }
    List<Object> changed = managedEntities.dirtyEntities();
    if (hasPendingWrites) {
      wroteBetweenBeans |= !changed.isEmpty() || (mode == Mode.DETACH && !hasInterceptors);
    } else if (mode == Mode.DETACH || !changed.isEmpty()) {
      detachedEntities.detachAll(changed);
    }
    if (hasInterceptors || uninterceptedBeans.hasCallerWithUserTransaction()) {
      mode = Mode.KEEP_MANAGED;
    }
  }

  private boolean hasInsertsOrDeletes() {
    return managedEntities.hasInsertsOrDeletes()
        || ((mode == Mode.DETACH || !beanCalled) && managedEntities.hasEntityWrittenByHibernate());
  }

  @Override
  public void afterBean(InvocationContext beanCall) {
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
    entityManager.setFlushMode(FlushModeType.COMMIT);
  }

  @Override
  public boolean hasWritten() {
    return wroteInsideBean;
  }

  @Override
  public Optional<RejectionReason> end(boolean succeeded) {
    boolean unsaved = wroteBetweenBeans || detachedEntities.hasUnmergedChange();
    if (mode != Mode.UNTOUCHED) {
      entityManager.setFlushMode(originalFlushMode);
      unsaved = hasUnsavedChange(succeeded);
    }
    mode = Mode.UNTOUCHED;
    if (unsaved) {
      return Optional.of(RejectionReason.CHANGE_OUTSIDE_BEANS);
    }
    ContextPerBean.warnOfDroppedChanges(operation, detachedEntities, Compatibility.V1_1_IS_SET);
    return Optional.empty();
  }

  private boolean hasUnsavedChange(boolean succeeded) {
    boolean hasPendingWrites = hasInsertsOrDeletes();
    if (!beanCalled && (hasPendingWrites || keyRequired)) {
      return false;
    }
    List<Object> dirty = managedEntities.dirtyEntities();
    boolean changed = detachedEntities.hasUnmergedChange() || !dirty.isEmpty();
    if (mode == Mode.KEEP_MANAGED) {
      return changed || wroteBetweenBeans;
    }
    detachedEntities.detachAll(dirty);
    return hasPendingWrites || wroteBetweenBeans || (changed && succeeded);
  }
}
