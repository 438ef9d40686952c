package org.justonce.library;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.stream.Stream;
import org.justonce.platform.ReflectionCheck;

/**
 * Detects whether the calling thread's transaction has written through the entity manager. JPA has
 * no API for that, so this class asks EclipseLink and Hibernate by reflection.
 */
record EntityWrites(EntityManager entityManager) {

  private static final String HIBERNATE_MEMBERS =
      """
      org.hibernate.engine.spi.SessionImplementor getActionQueue.areInsertionsOrDeletionsQueued getActionQueue.hasAfterTransactionActions
      org.hibernate.engine.spi.SessionImplementor getPersistenceContext.reentrantSafeEntityEntries
      org.hibernate.engine.spi.EntityEntry getLockMode""";

  private static final String ECLIPSELINK_MEMBERS =
      """
      org.eclipse.persistence.internal.jpa.EntityManagerImpl getUnitOfWork
      org.eclipse.persistence.internal.sessions.RepeatableWriteUnitOfWork hasDeletedObjects
      org.eclipse.persistence.internal.sessions.RepeatableWriteUnitOfWork getCumulativeUOWChangeSet.hasChanges wasNonObjectLevelModifyQueryExecuted""";

  /** Warns if the JPA provider lacks a member that this class calls. */
  void checkProvider() {
    if (isHibernate() || isEclipseLink()) {
      ReflectionCheck.warnIfMissing(
          entityManager.getDelegate(),
          isHibernate() ? HIBERNATE_MEMBERS : ECLIPSELINK_MEMBERS,
          "A request with a key may fail after an exception that is declared not to roll back.");
    }
  }

  /**
   * Flushes, and returns whether anything was written since the persistence context was last
   * cleared. Always false with another JPA provider.
   */
  boolean flushAndDetect() {
    if (isHibernate()) {
      return flushHibernate();
    }
    if (isEclipseLink()) {
      return flushEclipseLink();
    }
    entityManager.flush();
    return false;
  }

  private boolean flushHibernate() {
    Object session = entityManager.getDelegate();
    Object actions = invoke(session, "getActionQueue");
    boolean insertsOrDeletes = invokeBoolean(actions, "areInsertionsOrDeletionsQueued");
    entityManager.flush();
    Object entries = invoke(invoke(session, "getPersistenceContext"), "reentrantSafeEntityEntries");
    return insertsOrDeletes
        || invokeBoolean(actions, "hasAfterTransactionActions")
        || Stream.of((Map.Entry<?, ?>[]) entries)
            .anyMatch(entry -> invoke(entry.getValue(), "getLockMode").toString().equals("WRITE"));
  }

  private boolean flushEclipseLink() {
    Object unitOfWork = invoke(entityManager.getDelegate(), "getUnitOfWork");
    boolean deletes = invokeBoolean(unitOfWork, "hasDeletedObjects");
    entityManager.flush();
    Object changes = invoke(unitOfWork, "getCumulativeUOWChangeSet");
    return deletes
        || invokeBoolean(unitOfWork, "wasNonObjectLevelModifyQueryExecuted")
        || (changes != null && invokeBoolean(changes, "hasChanges"));
  }

  private boolean isHibernate() {
    return entityManager.getDelegate().getClass().getName().startsWith("org.hibernate.");
  }

  private boolean isEclipseLink() {
    return entityManager.getDelegate().getClass().getName().startsWith("org.eclipse.persistence.");
  }

  private static boolean invokeBoolean(Object target, String method) {
    return (Boolean) invoke(target, method);
  }

  private static Object invoke(Object target, String name) {
    try {
      Method method = target.getClass().getMethod(name);
      method.trySetAccessible();
      return method.invoke(target);
    } catch (ReflectiveOperationException e) {
      throw new PersistenceException("Cannot look into the persistence context", e);
    }
  }
}
