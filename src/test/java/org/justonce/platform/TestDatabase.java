package org.justonce.platform;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Persistence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.DataSourceConnectionFactory;
import org.apache.commons.dbcp2.PoolableConnection;
import org.apache.commons.dbcp2.PoolableConnectionFactory;
import org.apache.commons.dbcp2.PoolingDataSource;
import org.apache.commons.pool2.impl.GenericObjectPool;

/**
 * A database of its own for the tests of one class: migrated as the application migrates it, with
 * the application's persistence unit on it, its transactions begun and ended by the tests.
 */
public final class TestDatabase implements AutoCloseable {

  private final String lockWaits;
  private final GenericObjectPool<PoolableConnection> connections;
  private final PoolingDataSource<PoolableConnection> pool;
  private final EntityManagerFactory unit;

  /**
   * On a database that has its tables.
   *
   * @param lockWaits a query for the number of transactions that wait for a lock
   */
  TestDatabase(DataSource dataSource, String lockWaits) {
    this.lockWaits = lockWaits;
    PoolableConnectionFactory factory =
        new PoolableConnectionFactory(new DataSourceConnectionFactory(dataSource), null);
    connections = new GenericObjectPool<>(factory);
    connections.setMaxIdle(-1);
    connections.setMaxTotal(-1);
    factory.setPool(connections);
    this.pool = new PoolingDataSource<>(connections);
    this.unit = persistenceUnit(pool);
  }

  /**
   * From now on each transaction has a new connection, which is slow on PostgreSQL. For tests that
   * read the statistics of their session, or change its settings.
   */
  public void useNewConnections() {
    connections.setMaxIdle(0);
    connections.clear();
  }

  /** The application's persistence unit on the given database, without JTA. */
  public static EntityManagerFactory persistenceUnit(DataSource dataSource) {
    return Persistence.createEntityManagerFactory(
        "justonce",
        Map.of(
            "jakarta.persistence.transactionType",
            "RESOURCE_LOCAL",
            "jakarta.persistence.jtaDataSource",
            "",
            "jakarta.persistence.nonJtaDataSource",
            dataSource,
            "eclipselink.session-name",
            "unit-" + System.identityHashCode(dataSource),
            "eclipselink.logging.level",
            "SEVERE"));
  }

  /** Does the work in a transaction that is committed, or rolled back when it throws. */
  public <T> T commit(Function<EntityManager, T> work) {
    return end(work, true);
  }

  /** Does the work in a transaction that is rolled back. */
  public <T> T rollBack(Function<EntityManager, T> work) {
    return end(work, false);
  }

  /** As {@link #commit}, without a result. */
  public void run(Consumer<EntityManager> work) {
    commit(
        entityManager -> {
          work.accept(entityManager);
          return null;
        });
  }

  private <T> T end(Function<EntityManager, T> work, boolean commit) {
    try (EntityManager entityManager = unit.createEntityManager()) {
      entityManager.getTransaction().begin();
      try {
        T result = work.apply(entityManager);
        if (commit) {
          entityManager.getTransaction().commit();
        }
        return result;
      } finally {
        if (entityManager.getTransaction().isActive()) {
          entityManager.getTransaction().rollback();
        }
      }
    }
  }

  /** Its connections commit each statement. */
  public DataSource dataSource() {
    return pool;
  }

  /** Runs one statement by itself. */
  public void execute(String sql) {
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new AssertionError(sql, e);
    }
  }

  /** The number that a query answers. */
  public long number(String query) {
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    } catch (SQLException e) {
      throw new AssertionError(query, e);
    }
  }

  /** Whether a transaction waits for a lock at this moment. */
  public boolean someoneWaitsForALock() {
    return number(lockWaits) > 0;
  }

  @Override
  public void close() {
    unit.close();
    try {
      pool.close();
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  /** Runs the files that the library's users run. */
  public static void createLibraryTables(DataSource dataSource, String kind) {
    try (Connection connection = dataSource.getConnection();
        Statement statement = connection.createStatement()) {
      for (String part : List.of("keys", "messages", "tombstones")) {
        for (String sql :
            Files.readString(Path.of("sql/library", kind + "-" + part + ".sql"))
                .strip()
                .split(";", 0)) {
          statement.execute(sql);
        }
      }
    } catch (IOException | SQLException e) {
      throw new AssertionError(e);
    }
  }

  /** The names of all tables, in lower case. */
  public static Set<String> tablesIn(DataSource dataSource) throws SQLException {
    Set<String> names = new TreeSet<>();
    try (Connection connection = dataSource.getConnection();
        ResultSet tables =
            connection.getMetaData().getTables(null, null, "%", new String[] {"TABLE"})) {
      while (tables.next()) {
        names.add(tables.getString("TABLE_NAME").toLowerCase(Locale.ROOT));
      }
    }
    return names;
  }
}
