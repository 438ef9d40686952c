package org.justonce.library;

import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.PersistenceUnitUtil;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The persistence context of the calling thread's transaction. JPA has no way to ask what it holds,
 * so EclipseLink and Hibernate are asked by reflection. Of another provider nothing is known.
 */
final class ManagedEntities {

  /** What the next flush would write. */
  enum Pending {
    NOTHING,
    /** Changed fields of entities. */
    UPDATES,
    /** What only {@code persist} and {@code remove} bring about, which demand a transaction. */
    INSERTS_OR_DELETES,
    UNKNOWN
  }

  private final EntityManager entityManager;

  ManagedEntities(EntityManager entityManager) {
    this.entityManager = entityManager;
  }

  Pending pending() {
    Object provider = entityManager.getDelegate();
    if (isOf(provider, "org.hibernate.")) {
      return is(ask(provider, "getActionQueue"), "areInsertionsOrDeletionsQueued")
          ? Pending.INSERTS_OR_DELETES
          : updatesIf(is(provider, "isDirty"));
    }
    if (isOf(provider, "org.eclipse.persistence.")) {
      Object work = ask(provider, "getUnitOfWork");
      return is(work, "hasNewObjects") || is(work, "hasDeletedObjects")
          ? Pending.INSERTS_OR_DELETES
          : updatesIf(is(work, "hasChanges"));
    }
    return Pending.UNKNOWN;
  }

  private static Pending updatesIf(boolean changed) {
    return changed ? Pending.UPDATES : Pending.NOTHING;
  }

  /** One value for each entity, equal for equal rows. Only if {@link #pending} is known. */
  List<Object> identities() {
    Object provider = entityManager.getDelegate();
    if (isOf(provider, "org.hibernate.")) {
      Object context = ask(provider, "getPersistenceContext");
      return List.copyOf(((Map<?, ?>) ask(context, "getEntitiesByKey")).keySet());
    }
    PersistenceUnitUtil unit = entityManager.getEntityManagerFactory().getPersistenceUnitUtil();
    return ((Map<?, ?>) ask(ask(provider, "getUnitOfWork"), "getCloneMapping"))
        .keySet().stream()
            .<Object>map(entity -> Arrays.asList(entity.getClass(), unit.getIdentifier(entity)))
            .toList();
  }

  void flush() {
    entityManager.flush();
  }

  void detachAll() {
    entityManager.clear();
  }

  FlushModeType flushMode() {
    return entityManager.getFlushMode();
  }

  void flushMode(FlushModeType mode) {
    entityManager.setFlushMode(mode);
  }

  private static boolean isOf(Object provider, String packageName) {
    return provider.getClass().getName().startsWith(packageName);
  }

  private static boolean is(Object target, String method) {
    return (Boolean) ask(target, method);
  }

  private static Object ask(Object target, String method) {
    try {
      Method question = target.getClass().getMethod(method);
      question.trySetAccessible();
      return question.invoke(target);
    } catch (ReflectiveOperationException e) {
      throw new PersistenceException("Cannot look into the persistence context", e);
    }
  }
}
