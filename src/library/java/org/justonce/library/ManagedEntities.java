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

/**
 * The persistence context of the calling thread's transaction. JPA has no way to ask what it holds,
 * so EclipseLink and Hibernate are asked by reflection.
 */
record ManagedEntities(EntityManager entityManager) {

  /** Whether the other questions can be asked. */
  boolean areKnown() {
    return isOf("org.hibernate.") || isOf("org.eclipse.persistence.");
  }

  /** Whether {@code persist} or {@code remove} was called since the last flush. */
  boolean haveInsertsOrDeletes() {
    if (isOf("org.hibernate.")) {
      return is(ask(provider(), "getActionQueue"), "areInsertionsOrDeletionsQueued");
    }
    Object work = ask(provider(), "getUnitOfWork");
    return is(work, "hasNewObjects") || is(work, "hasDeletedObjects");
  }

  /** Whether Hibernate holds one that it has written, as it does at once for a generated id. */
  boolean includeAWrittenOne() {
    return isOf("org.hibernate.")
        && ofHibernate()
            .anyMatch(one -> ask(one.getValue(), "getLockMode").toString().equals("WRITE"));
  }

  private Stream<Map.Entry<?, ?>> ofHibernate() {
    Object context = ask(provider(), "getPersistenceContext");
    return Stream.of((Map.Entry<?, ?>[]) ask(context, "reentrantSafeEntityEntries"));
  }

  /** Those that have a row, which the next flush would update. */
  List<Object> changed() {
    if (isOf("org.hibernate.")) {
      return ofHibernate()
          .filter(entry -> isChangedForHibernate(entry.getKey(), entry.getValue()))
          .<Object>map(Map.Entry::getKey)
          .toList();
    }
    Object changes = ask(ask(provider(), "getUnitOfWork"), "getCurrentChanges");
    return ((Map<?, ?>) ask(changes, "getAllChangeSets"))
        .keySet().stream()
            .filter(change -> !is(change, "isNew") && is(change, "hasChanges"))
            .map(change -> ask(change, "getUnitOfWorkClone"))
            .toList();
  }

  /** The session's own {@code isDirty} would cascade, and insert rows. */
  private boolean isChangedForHibernate(Object entity, Object entry) {
    Object[] loaded = (Object[]) ask(entry, "getLoadedState");
    if (loaded == null || !is(entry, "isExistsInDatabase")) {
      return false;
    }
    Object persister = ask(entry, "getPersister");
    Object[] values = (Object[]) ask(persister, "getValues", entity);
    return IntStream.range(0, loaded.length)
            .anyMatch(i -> isChangedCollection(loaded[i], values[i]))
        || ask(persister, "findDirty", values, loaded, entity, provider()) != null;
  }

  @SuppressWarnings("ReferenceEquality") // another collection is a change, whatever it holds
  private static boolean isChangedCollection(Object loaded, Object value) {
    return loaded != null
        && loaded.getClass().getName().startsWith("org.hibernate.collection.")
        && (loaded != value || is(loaded, "isDirty"));
  }

  /** Whether a flush, or a query that updates or deletes, has written since the last clear. */
  boolean haveFlushedWrites() {
    if (isOf("org.hibernate.")) {
      return includeAWrittenOne()
          || is(ask(provider(), "getActionQueue"), "hasAfterTransactionActions");
    }
    Object work = ask(provider(), "getUnitOfWork");
    Object flushed = ask(work, "getCumulativeUOWChangeSet");
    return is(work, "wasNonObjectLevelModifyQueryExecuted")
        || (flushed != null && is(flushed, "hasChanges"));
  }

  /** All its entities, also those that were removed since the last flush. */
  List<Object> all() {
    Collection<?> all =
        isOf("org.hibernate.")
            ? ((Map<?, ?>) ask(ask(provider(), "getPersistenceContext"), "getEntitiesByKey"))
                .values()
            : ((Map<?, ?>) ask(ask(provider(), "getUnitOfWork"), "getCloneMapping")).keySet();
    Set<Class<?>> types =
        entityManager.getMetamodel().getEntities().stream()
            .<Class<?>>map(EntityType::getJavaType)
            .collect(Collectors.toSet());
    return all.stream()
        .<Object>map(entity -> entity)
        .filter(entity -> types.contains(entity.getClass()))
        .toList();
  }

  /** The entity behind a proxy of Hibernate, whose own fields are empty; else the entity itself. */
  static Object withoutProxy(Object entity) {
    return entity.getClass().getName().contains("$HibernateProxy")
        ? ask(ask(entity, "getHibernateLazyInitializer"), "getImplementation")
        : entity;
  }

  /** Runs the action before each query of the application. Loading by id or lazily is no query. */
  void beforeEachQuery(Runnable action) {
    if (isOf("org.hibernate.")) {
      Object listener = listener("org.hibernate.SessionEventListener", "partialFlushStart", action);
      Object listeners = Array.newInstance(listener.getClass().getInterfaces()[0], 1);
      Array.set(listeners, 0, listener);
      ask(provider(), "addEventListeners", listeners);
      return;
    }
    // The action may load a lazy collection, which EclipseLink reports too.
    AtomicBoolean running = new AtomicBoolean();
    Runnable filtered =
        () -> {
          if (isAtTheStartOfAQuery() && running.compareAndSet(false, true)) {
            try {
              action.run();
            } finally {
              running.set(false);
            }
          }
        };
    ask(
        ask(ask(provider(), "getUnitOfWork"), "getEventManager"),
        "addListener",
        listener(
            "org.eclipse.persistence.sessions.SessionEventListener", "preExecuteQuery", filtered));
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

  private boolean isOf(String packageName) {
    return provider().getClass().getName().startsWith(packageName);
  }

  private static boolean is(Object target, String method) {
    return (Boolean) ask(target, method);
  }

  static Object ask(Object target, String name, Object... arguments) {
    try {
      Method question =
          arguments.length == 0
              ? target.getClass().getMethod(name)
              : Stream.of(target.getClass().getMethods())
                  .filter(one -> one.getName().equals(name))
                  .filter(one -> one.getParameterCount() == arguments.length)
                  .findFirst()
                  .orElseThrow(() -> new NoSuchMethodException(name));
      question.trySetAccessible();
      return question.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw new PersistenceException("Cannot look into the persistence context", e);
    }
  }
}
