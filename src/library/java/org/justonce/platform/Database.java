package org.justonce.platform;

import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.justonce.container.NodeSingleton;
import org.justonce.dialect.Claim;
import org.justonce.dialect.Inserted;
import org.justonce.dialect.PurgeRule;
import org.justonce.dialect.PurgedBatch;
import org.justonce.dialect.SqlDialect;
import org.justonce.dialect.SqlQuery;
import org.justonce.sql.DatabaseSql;
import org.justonce.sql.JpaConnectionAccess;
import org.justonce.sql.LayersUnit;

/**
 * The statements that JPA cannot say, on the connection of the current transaction, and the meaning
 * of the database's failures.
 */
@NodeSingleton
public class Database extends DatabaseSql {

  private static final int PING_SECONDS = 2;
  private static final Duration LONGEST_STATEMENT = Duration.ofSeconds(15);

  @Inject @LayersUnit private EntityManager entityManager;

  private volatile SqlDialect dialect;
  private volatile JpaConnectionAccess unit;

  /** For the container. */
  public Database() {}

  /** On the given entity manager. */
  public Database(EntityManager entityManager) {
    this.entityManager = entityManager;
  }

  /**
   * Inserts a row unless one of its unique keys is taken. Never poisons the transaction.
   *
   * <p>Transaction: mandatory. A rival that has inserted the same key and not yet ended is waited
   * for, up to the database's lock timeout.
   *
   * @return whether this call inserted the row
   * @throws PersistenceException when the database fails, a lock timeout included
   */
  public boolean insertIfAbsent(String insert, Object... values) {
    return run(connection -> dialect(connection).insertIfAbsent(connection, insert, values) == 1);
  }

  /**
   * As {@link #insertIfAbsent}, and then asks whether a query finds a row: in one round trip where
   * the database is remote. The query sees what a rival has committed while the insert waited.
   *
   * @param values of the query
   */
  public Inserted insertAndLook(SqlChange insert, String query, Object... values) {
    return run(connection -> dialect(connection).insertAndLook(connection, insert, query, values));
  }

  /**
   * Inserts a row as a claim: like {@link #insertIfAbsent}, but a rival that is not done within the
   * given time is reported, not waited for.
   *
   * <p>Transaction: mandatory; after {@link Claim#HELD} it can only be rolled back.
   *
   * @throws PersistenceException when the database fails, and when something else than a rival, as
   *     a lock on the whole table, is not done within the given time
   */
  public Claim claimByInsert(String insert, Duration wait, Object... values) {
    return run(connection -> dialect(connection).claimByInsert(connection, insert, wait, values));
  }

  /**
   * Takes over a row by an UPDATE that states its condition; otherwise as {@link #claimByInsert},
   * except that a lock on the whole table is reported as a rival, too.
   */
  public Claim claimByUpdate(String update, Duration wait, Object... values) {
    return run(connection -> dialect(connection).claimByUpdate(connection, update, wait, values));
  }

  /**
   * Takes the connection of the transaction before a first read. Without it JPA would read on a
   * connection of its own choice, and repeat the query for many seconds when it finds none.
   *
   * <p>Transaction: mandatory.
   *
   * @throws PersistenceException at once when there is no connection
   */
  public void connect() {
    run(connection -> true);
  }

  /**
   * As {@link #connect}, for reads that may be long. PostgreSQL cancels each later statement of the
   * transaction after 15 seconds, or at a lower limit of its administrator. Otherwise the statement
   * would run on when the driver has given up, after 20 seconds, and each retry would add another.
   * It also plans each statement for its values, without JIT compilation.
   *
   * <p>Transaction: mandatory.
   */
  public void limitStatements() {
    run(
        connection -> {
          dialect(connection).limitStatements(connection, LONGEST_STATEMENT);
          return true;
        });
  }

  /**
   * Runs one statement for each of the rows of values, together.
   *
   * <p>Transaction: mandatory.
   *
   * @return how many rows each has changed
   * @throws PersistenceException when the database fails
   */
  public int[] executeBatch(String change, List<Object[]> rows) {
    return run(connection -> SqlDialect.executeBatch(connection, change, rows));
  }

  /**
   * As {@link #executeBatch}, for an UPDATE of one row each that passes over a row which another
   * transaction has locked. Derby waits for it.
   *
   * @param key the columns of a unique key, separated by commas
   * @param rows the values of the assignments, then those of the condition
   */
  public int[] updateUnlocked(
      String table, String key, String assignments, String condition, List<Object[]> rows) {
    return run(
        connection ->
            dialect(connection)
                .updateUnlocked(connection, table, key, assignments, condition, rows));
  }

  /** Asks about the connection itself, which must not be kept. Transaction: mandatory. */
  public <T> T inspect(Function<Connection, T> question) {
    return run(question::apply);
  }

  /**
   * Runs one statement.
   *
   * <p>Transaction: mandatory. JPA does not hear of it: entities that it holds keep their values.
   *
   * @return how many rows it has changed
   * @throws PersistenceException when the database fails
   */
  public int execute(String change, Object... values) {
    return run(
        connection -> {
          try (var statement = connection.prepareStatement(change)) {
            return SqlDialect.bind(statement, values).executeUpdate();
          }
        });
  }

  /**
   * Runs statements one after the other, in one round trip where the database is remote. The driver
   * prepares and caches each distinct sequence as one statement, so callers should use few
   * different sequences.
   *
   * <p>Transaction: mandatory. JPA does not hear of it: entities that it holds keep their values.
   *
   * @param changes at least one
   * @return how many rows the last one has changed
   * @throws PersistenceException when the database fails; what came before may be done
   */
  public int executeTogether(List<SqlChange> changes) {
    int[] rows = executeAndCountEach(changes);
    return rows.length == 0 ? 0 : rows[rows.length - 1];
  }

  /** As {@link #executeTogether}, but returns how many rows each statement has changed. */
  public int[] executeAndCountEach(List<SqlChange> changes) {
    return run(connection -> dialect(connection).executeTogether(connection, changes));
  }

  /**
   * Runs a statement for the rows with these ids: once for all where the database is remote.
   *
   * <p>Transaction: mandatory. Keep it short: on PostgreSQL this turns off cached plans until its
   * end, because a plan for a small table would scan a grown one. JPA does not hear of it: entities
   * that it holds keep their values.
   *
   * @param change without parameters; {@code AND id = …} is added to its WHERE clause
   * @param ids PostgreSQL locks their rows in an order of its own: of two callers that want the
   *     same ones at once, one may fail as after a lock timeout
   * @return how many rows it has changed
   * @throws PersistenceException when the database fails
   */
  public int executeForEach(String change, List<String> ids) {
    return run(connection -> dialect(connection).executeForEach(connection, change, ids));
  }

  /**
   * Reads rows.
   *
   * <p>Transaction: mandatory. It does not see what JPA has not written yet.
   *
   * @throws PersistenceException when the database fails
   */
  public <T> List<T> read(SqlQuery<T> query, Object... values) {
    return run(connection -> query.on(connection, values));
  }

  /** Reads rows like {@link #read(SqlQuery, Object...)}, for a query that is used in one place. */
  public <T> List<T> read(String sql, SqlQuery.RowReader<T> reader, Object... values) {
    return read(new SqlQuery<>(sql, reader), values);
  }

  /** Reads rows without waiting for locks; see {@link #withoutWaiting}. Transaction: mandatory. */
  public <T> List<T> readWithoutWaiting(
      String sql, SqlQuery.RowReader<T> reader, Object... values) {
    return read(sql + withoutWaiting(), reader, values);
  }

  /**
   * Reads rows and locks them until the transaction ends. A rival that holds one is waited for.
   *
   * <p>Transaction: mandatory. It does not see what JPA has not written yet.
   *
   * @throws PersistenceException when the database fails, a lock timeout included
   */
  public <T> List<T> lock(SqlQuery<T> query, Object... values) {
    return read(new SqlQuery<>(query.sql() + dialect().locking(), query.reader()), values);
  }

  /**
   * On a database without snapshots, waits for the writers of these tables and keeps others out.
   * Transaction: mandatory.
   */
  public void holdStill(String... tables) {
    if (!hasSnapshots()) {
      Stream.of(tables).forEach(table -> execute("LOCK TABLE " + table + " IN SHARE MODE"));
    }
  }

  /** Whether the server has given it a persistence unit; Open Liberty starts without one. */
  public boolean hasUnit() {
    return entityManager != null;
  }

  /**
   * Deletes a batch of the rows that are over, those that are due first. A row is judged as it is
   * when it is deleted: one that was renewed in between stays. Rows that another transaction has
   * locked are passed over where the database can, else waited for.
   *
   * <p>Transaction: a new one.
   *
   * @param from where the batch before has ended; null for the first of a run
   * @param limit rows at most, above 0; the database may take fewer
   * @throws PersistenceException when the database fails; nothing was deleted
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public PurgedBatch purge(PurgeRule rule, Timestamp from, int limit) {
    return run(connection -> dialect(connection).purge(connection, rule, from, limit));
  }

  /**
   * About how many rows a table has, without counting them; empty when the database cannot say.
   *
   * <p>Transaction: a new one.
   *
   * @throws PersistenceException when the database fails
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public OptionalLong estimatedRows(String table) {
    return run(connection -> dialect(connection).estimatedRows(connection, table));
  }

  /**
   * Asks the database for a sign of life.
   *
   * <p>Transaction: a new one.
   *
   * @throws RuntimeException when it gives none in time
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void ping() {
    if (!run(connection -> connection.isValid(PING_SECONDS))) {
      throw new PersistenceException("The database does not answer");
    }
  }

  /**
   * What the database's wall clock says.
   *
   * <p>Transaction: a new one.
   *
   * @throws PersistenceException when the database fails
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public Instant time() {
    return run(
        connection -> {
          try (Statement statement = connection.createStatement();
              ResultSet time = statement.executeQuery(dialect(connection).askTime())) {
            time.next();
            return time.getTimestamp(1).toInstant();
          }
        });
  }

  @Override
  protected SqlDialect dialect() {
    SqlDialect known = dialect;
    return known != null ? known : run(this::dialect);
  }

  private SqlDialect dialect(Connection connection) throws SQLException {
    SqlDialect known = dialect;
    if (known == null) {
      known = SqlDialect.of(connection);
      dialect = known;
    }
    return known;
  }

  <T> T run(JpaConnectionAccess.Work<T> work) {
    JpaConnectionAccess known = unit;
    if (known == null) {
      known = JpaConnectionAccess.of(entityManager);
      unit = known;
    }
    return known.run(entityManager, work);
  }

  /**
   * As {@link #lock}, but leaves a row alone that has the key and fails another condition; Derby
   * would keep it.
   */
  public <T> List<T> lockMatching(SqlQuery<T> query, Object... values) {
    return hasSnapshots() || !read(query, values).isEmpty() ? lock(query, values) : List.of();
  }
}
