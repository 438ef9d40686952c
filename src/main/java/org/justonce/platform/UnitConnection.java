package org.justonce.platform;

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
 * Lends the JDBC connection of an entity manager's transaction. Jakarta Persistence 3.1 has no
 * standard way: EclipseLink unwraps it, and Hibernate passes it to a callback.
 */
final class UnitConnection {

  /** What is done on the connection, which it must not keep. */
  interface Work<T> {
    T on(Connection connection) throws SQLException;
  }

  /** Hibernate's {@code doReturningWork}; empty for another provider. By name, since it is rare. */
  private final Optional<Method> lender;

  private UnitConnection(Optional<Method> lender) {
    this.lender = lender;
  }

  /**
   * The way of this entity manager's provider.
   *
   * @throws PersistenceException when the provider cannot start without the database
   */
  static UnitConnection of(EntityManager entityManager) {
    return new UnitConnection(
        Stream.of(ofProvider(entityManager::getDelegate).getClass().getMethods())
            .filter(method -> method.getName().equals("doReturningWork"))
            .findFirst());
  }

  /**
   * Does the work. Transaction: mandatory.
   *
   * @throws PersistenceException when there is no connection, or the work fails in the database
   */
  <T> T run(EntityManager entityManager, Work<T> work) {
    if (lender.isPresent()) {
      return inCallback(lender.get(), ofProvider(entityManager::getDelegate), work);
    }
    return unchecked(work, ofProvider(() -> entityManager.unwrap(Connection.class)));
  }

  @SuppressWarnings("unchecked") // the session returns what the callback has returned
  private static <T> T inCallback(Method lender, Object session, Work<T> work) {
    Class<?> type = lender.getParameterTypes()[0];
    Object callback =
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                method.getDeclaringClass() == Object.class
                    ? method.invoke(work, arguments)
                    : unchecked(work, (Connection) arguments[0]));
    try {
      return (T) lender.invoke(session, callback);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new PersistenceException(e.getCause());
    } catch (IllegalAccessException e) {
      throw new PersistenceException(e);
    }
  }

  private static <T> T unchecked(Work<T> work, Connection connection) {
    try {
      return work.on(connection);
    } catch (SQLException e) {
      throw new PersistenceException(e);
    }
  }

  /** When it has no connection, the provider throws an exception of its own. */
  private static <T> T ofProvider(Supplier<T> call) {
    try {
      return call.get();
    } catch (PersistenceException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new PersistenceException(e);
    }
  }
}
