package org.justonce.library;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.metamodel.EntityType;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.justonce.platform.ReflectionCheck;

/**
 * Inspects the persistence context of the calling thread's transaction. JPA has no API for that, so
 * this class calls EclipseLink and Hibernate by reflection.
 */
record ManagedEntities(EntityManager entityManager) {

  private static final String HIBERNATE_MEMBERS =
      """
      org.hibernate.engine.spi.SessionImplementor doReturningWork addEventListeners getActionQueue.areInsertionsOrDeletionsQueued
      org.hibernate.engine.spi.SessionImplementor getActionQueue.hasAfterTransactionActions getPersistenceContext.getEntitiesByKey getPersistenceContext.getEntry
      org.hibernate.engine.spi.EntityEntry getLockMode getLoadedState isExistsInDatabase getPersister.getValues getPersister.findDirty
      org.hibernate.collection.spi.PersistentCollection isDirty
      org.hibernate.proxy.HibernateProxy getHibernateLazyInitializer.getImplementation
      org.hibernate.SessionEventListener partialFlushStart""";

  private static final String ECLIPSELINK_MEMBERS =
      """
      org.eclipse.persistence.internal.jpa.EntityManagerImpl getUnitOfWork.getCurrentChanges.getAllChangeSets getUnitOfWork.getEventManager.addListener
      org.eclipse.persistence.internal.sessions.RepeatableWriteUnitOfWork hasNewObjects hasDeletedObjects getCloneMapping internalExecuteQuery
      org.eclipse.persistence.internal.sessions.RepeatableWriteUnitOfWork getCumulativeUOWChangeSet.hasChanges wasNonObjectLevelModifyQueryExecuted
      org.eclipse.persistence.internal.sessions.ObjectChangeSet isNew hasChanges getUnitOfWorkClone
      org.eclipse.persistence.internal.jpa.QueryImpl getResultList
      org.eclipse.persistence.indirection.ValueHolderInterface getValue
      org.eclipse.persistence.sessions.SessionEventListener preExecuteQuery""";

  /** Warns if the JPA provider lacks a member that the library calls. */
  void checkProvider() {
    if (isProviderSupported()) {
      ReflectionCheck.warnIfMissing(
          provider(),
          isProviderPackage("org.hibernate.") ? HIBERNATE_MEMBERS : ECLIPSELINK_MEMBERS,
          "Requests with an idempotency key may fail.");
    }
  }

  /** Whether the JPA provider is Hibernate or EclipseLink, which the other methods require. */
  boolean isProviderSupported() {
    return isProviderPackage("org.hibernate.") || isProviderPackage("org.eclipse.persistence.");
  }

  /** Whether {@code persist} or {@code remove} was called since the last flush. */
  boolean hasInsertsOrDeletes() {
    if (isProviderPackage("org.hibernate.")) {
      return invokeBoolean(invoke(provider(), "getActionQueue"), "areInsertionsOrDeletionsQueued");
    }
    Object unitOfWork = invoke(provider(), "getUnitOfWork");
    return invokeBoolean(unitOfWork, "hasNewObjects")
        || invokeBoolean(unitOfWork, "hasDeletedObjects");
  }

  /** Whether Hibernate has already written a managed entity, as it does to generate an id. */
  boolean hasEntityWrittenByHibernate() {
    return isProviderPackage("org.hibernate.")
        && hibernateEntries()
            .anyMatch(one -> invoke(one.getValue(), "getLockMode").toString().equals("WRITE"));
  }

  private Stream<Map.Entry<?, ?>> hibernateEntries() {
    Object context = invoke(provider(), "getPersistenceContext");
    return List.copyOf(((Map<?, ?>) invoke(context, "getEntitiesByKey")).values()).stream()
        .flatMap(
            entity ->
                Stream.ofNullable(invoke(context, "getEntry", entity))
                    .map(entry -> Map.entry(entity, entry)));
  }

  /** The entities whose existing rows the next flush would update. */
  List<Object> dirtyEntities() {
    if (isProviderPackage("org.hibernate.")) {
      return hibernateEntries()
          .filter(entry -> isChangedForHibernate(entry.getKey(), entry.getValue()))
          .<Object>map(Map.Entry::getKey)
          .toList();
    }
    Object changes = invoke(invoke(provider(), "getUnitOfWork"), "getCurrentChanges");
    return ((Map<?, ?>) invoke(changes, "getAllChangeSets"))
        .keySet().stream()
            .filter(
                change -> !invokeBoolean(change, "isNew") && invokeBoolean(change, "hasChanges"))
            .map(change -> invoke(change, "getUnitOfWorkClone"))
            .toList();
  }

  /** Avoids the session's {@code isDirty}, which would cascade and insert rows. */
  private boolean isChangedForHibernate(Object entity, Object entry) {
    Object[] loadedState = (Object[]) invoke(entry, "getLoadedState");
    if (loadedState == null || !invokeBoolean(entry, "isExistsInDatabase")) {
      return false;
    }
    Object persister = invoke(entry, "getPersister");
    Object[] values = (Object[]) invoke(persister, "getValues", entity);
    return IntStream.range(0, loadedState.length)
            .anyMatch(i -> isChangedCollection(loadedState[i], values[i]))
        || invoke(persister, "findDirty", values, loadedState, entity, provider()) != null;
  }

  @SuppressWarnings("ReferenceEquality") // replacing a collection is always a change
  private static boolean isChangedCollection(Object loadedState, Object value) {
    return loadedState != null
        && loadedState.getClass().getName().startsWith("org.hibernate.collection.")
        && (loadedState != value || invokeBoolean(loadedState, "isDirty"));
  }

  /** Whether a flush, or a query that updates or deletes, has written since the last clear. */
  boolean hasFlushedWrites() {
    if (isProviderPackage("org.hibernate.")) {
      return hasEntityWrittenByHibernate()
          || invokeBoolean(invoke(provider(), "getActionQueue"), "hasAfterTransactionActions");
    }
    Object unitOfWork = invoke(provider(), "getUnitOfWork");
    Object flushedChanges = invoke(unitOfWork, "getCumulativeUOWChangeSet");
    return invokeBoolean(unitOfWork, "wasNonObjectLevelModifyQueryExecuted")
        || (flushedChanges != null && invokeBoolean(flushedChanges, "hasChanges"));
  }

  /** All managed entities, including those removed since the last flush. */
  List<Object> all() {
    Collection<?> all =
        isProviderPackage("org.hibernate.")
            ? ((Map<?, ?>) invoke(invoke(provider(), "getPersistenceContext"), "getEntitiesByKey"))
                .values()
            : ((Map<?, ?>) invoke(invoke(provider(), "getUnitOfWork"), "getCloneMapping")).keySet();
    Set<Class<?>> types =
        entityManager.getMetamodel().getEntities().stream()
            .<Class<?>>map(EntityType::getJavaType)
            .collect(Collectors.toSet());
    return all.stream()
        .<Object>map(entity -> entity)
        .filter(entity -> types.contains(entity.getClass()))
        .toList();
  }

  /** Unwraps a Hibernate proxy, whose own fields are empty. Returns other entities unchanged. */
  static Object withoutProxy(Object entity) {
    return entity.getClass().getName().contains("$HibernateProxy")
        ? invoke(invoke(entity, "getHibernateLazyInitializer"), "getImplementation")
        : entity;
  }

  /** Runs the action before each query of the application, but not before a find or a lazy load. */
  void beforeEachQuery(Runnable action) {
    if (isProviderPackage("org.hibernate.")) {
      Object listener = listener("org.hibernate.SessionEventListener", "partialFlushStart", action);
      Object listeners = Array.newInstance(listener.getClass().getInterfaces()[0], 1);
      Array.set(listeners, 0, listener);
      invoke(provider(), "addEventListeners", listeners);
      return;
    }
    // The action may load a lazy collection, which EclipseLink reports too.
    AtomicBoolean running = new AtomicBoolean();
    Runnable guardedAction =
        () -> {
          if (isAtTheStartOfAQuery() && running.compareAndSet(false, true)) {
            try {
              action.run();
            } finally {
              running.set(false);
            }
          }
        };
    invoke(
        invoke(invoke(provider(), "getUnitOfWork"), "getEventManager"),
        "addListener",
        listener(
            "org.eclipse.persistence.sessions.SessionEventListener",
            "preExecuteQuery",
            guardedAction));
  }

  /** EclipseLink also reports the statements that it runs inside a query or a flush. */
  private static boolean isAtTheStartOfAQuery() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .takeWhile(
                        frame ->
                            !Set.of("internalExecuteQuery", "flush")
                                .contains(frame.getMethodName()))
                    .anyMatch(frame -> frame.getClassName().endsWith(".internal.jpa.QueryImpl")));
  }

  private Object listener(String type, String event, Runnable action) {
    ClassLoader loader = provider().getClass().getClassLoader();
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals(event)) {
            action.run();
          }
          return method.getDeclaringClass() == Object.class
              ? method.invoke(action, arguments)
              : null;
        };
    try {
      return Proxy.newProxyInstance(loader, new Class<?>[] {loader.loadClass(type)}, handler);
    } catch (ClassNotFoundException e) {
      throw new PersistenceException("Cannot listen to the persistence context", e);
    }
  }

  Object idOf(Object entity) {
    return entityManager.getEntityManagerFactory().getPersistenceUnitUtil().getIdentifier(entity);
  }

  private Object provider() {
    return entityManager.getDelegate();
  }

  private boolean isProviderPackage(String packageName) {
    return provider().getClass().getName().startsWith(packageName);
  }

  private static boolean invokeBoolean(Object target, String method) {
    return (Boolean) invoke(target, method);
  }

  static Object invoke(Object target, String name, Object... arguments) {
    try {
      Method method =
          arguments.length == 0
              ? target.getClass().getMethod(name)
              : Stream.of(target.getClass().getMethods())
                  .filter(one -> one.getName().equals(name))
                  .filter(one -> one.getParameterCount() == arguments.length)
                  .findFirst()
                  .orElseThrow(() -> new NoSuchMethodException(name));
      method.trySetAccessible();
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw new PersistenceException("Cannot look into the persistence context", e);
    }
  }
}
