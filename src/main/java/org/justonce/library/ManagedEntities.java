package org.justonce.library;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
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

  /** Whether it holds an entity of that row. */
  boolean include(Class<?> type, Object id) {
    Collection<?> all =
        isOf("org.hibernate.")
            ? ((Map<?, ?>) ask(ask(provider(), "getPersistenceContext"), "getEntitiesByKey"))
                .values()
            : ((Map<?, ?>) ask(ask(provider(), "getUnitOfWork"), "getCloneMapping")).keySet();
    return all.stream().anyMatch(entity -> type.isInstance(entity) && id.equals(idOf(entity)));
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

  private static Object ask(Object target, String name, Object... arguments) {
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
