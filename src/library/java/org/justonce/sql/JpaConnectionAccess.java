package org.justonce.sql;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives access to the JDBC connection of an entity manager's transaction. Jakarta Persistence 3.1
 * has no standard way: EclipseLink unwraps it, and Hibernate passes it to a callback.
 */
public final class JpaConnectionAccess {

  /** Work on the connection. It must not keep the connection. */
  public interface Work<T> {
    T on(Connection connection) throws SQLException;
  }

  /** Hibernate's method, found by reflection; empty for another JPA provider. */
  private final Optional<Method> doReturningWork;

  private JpaConnectionAccess(Optional<Method> doReturningWork) {
    this.doReturningWork = doReturningWork;
  }

  /**
   * Detects how this entity manager's JPA provider exposes its connection.
   *
   * @throws PersistenceException when the provider cannot start without the database
   */
  public static JpaConnectionAccess of(EntityManager entityManager) {
    return new JpaConnectionAccess(
        Stream.of(callJpaProvider(entityManager::getDelegate).getClass().getMethods())
            .filter(method -> method.getName().equals("doReturningWork"))
            .findFirst());
  }

  /**
   * Does the work. Transaction: mandatory.
   *
   * @throws PersistenceException when there is no connection, or the work fails in the database
   */
  public <T> T run(EntityManager entityManager, Work<T> work) {
    if (doReturningWork.isPresent()) {
      return inCallback(doReturningWork.get(), callJpaProvider(entityManager::getDelegate), work);
    }
    return runUnchecked(work, callJpaProvider(() -> entityManager.unwrap(Connection.class)));
  }

  @SuppressWarnings("unchecked") // The session returns the callback's result.
  private static <T> T inCallback(Method doReturningWork, Object session, Work<T> work) {
    Class<?> type = doReturningWork.getParameterTypes()[0];
    Object callback =
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                method.getDeclaringClass() == Object.class
                    ? method.invoke(work, arguments)
                    : runUnchecked(work, (Connection) arguments[0]));
    try {
      return (T) doReturningWork.invoke(session, callback);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new PersistenceException(e.getCause());
    } catch (IllegalAccessException e) {
      throw new PersistenceException(e);
    }
  }

  private static <T> T runUnchecked(Work<T> work, Connection connection) {
    try {
      return work.on(connection);
    } catch (SQLException e) {
      throw new PersistenceException(e);
    }
  }

  /** Wraps the provider-specific exception that is thrown when there is no connection. */
  private static <T> T callJpaProvider(Supplier<T> call) {
    try {
      return call.get();
    } catch (PersistenceException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new PersistenceException(e);
    }
  }
}
