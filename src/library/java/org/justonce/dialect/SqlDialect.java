package org.justonce.dialect;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.justonce.container.SetupException;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/**
 * What differs between the databases. Each subclass has the SQL of one, and this class classifies
 * the error codes of all.
 *
 * <p>Sources: [1] PostgreSQL documentation, appendix A (error codes). [2] Apache Derby reference
 * manual, "SQL error messages and exceptions".
 */
public abstract class SqlDialect {

  /** No values to bind. */
  static final Object[] NOTHING = {};

  public static final String LOCK_NOT_AVAILABLE = "55P03";
  static final String DUPLICATE_KEY = "23505";

  /**
   * A serialization failure, deadlocks and lock timeouts. Last, Derby's internal error: a race when
   * it plans a query anew under load.
   */
  private static final Set<String> LOCKS =
      Set.of("40001", "40P01", LOCK_NOT_AVAILABLE, "40XL1", "40XL2", "XJ001");

  /**
   * A full disk, under the tables or under the log, and a read-only database, as after a fail-over.
   * PostgreSQL's codes come first.
   */
  private static final Set<String> NO_WRITES =
      Set.of("53100", "25006", "XSDG1", "XSLA0", "XSLA4", "25502");

  /**
   * Limits of an administrator: {@code statement_timeout}, {@code
   * idle_in_transaction_session_timeout}, {@code transaction_timeout}; Derby's for a statement.
   */
  private static final Set<String> TIME_LIMITS = Set.of("57014", "25P03", "25P04", "XCL52");

  /** Takes no connections; not started, shut down or about to open again, frozen for a backup. */
  private static final Set<String> NOT_NOW = Set.of("55000", "XJ040", "XJ004", "XJ015", "40XT6");

  /**
   * Connection, log-in, missing database, resources, an administrator's intervention, and the
   * system beneath; last Derby's files and its log, whose failure stops the database.
   */
  private static final List<String> UNAVAILABLE =
      List.of("08", "28", "3D", "53", "57P", "58", "XSDG", "XSLA");

  /** The dialect of the database behind the connection. */
  public static SqlDialect of(Connection connection) throws SQLException {
    String product = connection.getMetaData().getDatabaseProductName();
    return switch (product) {
      case "PostgreSQL" -> new PostgresDialect();
      case "Apache Derby" -> new DerbyDialect();
      case "H2" -> new H2Dialect();
      // each has a driver that also serves the other
      case "MariaDB", "MySQL" ->
          new MySqlDialect(
              connection.getMetaData().getDatabaseProductVersion().contains("MariaDB")
                  ? "mariadb"
                  : "mysql");
      default ->
          throw new SetupException(
              "Justonce cannot start. It supports PostgreSQL, Derby, H2, MariaDB and MySQL, not "
                  + product
                  + ".");
    };
  }

  /** As {@link Database#kind}. */
  public abstract String kind();

  /**
   * What the migrations leave open: the types {@code timestamp}, {@code binary} and {@code text},
   * the conditions of an index, such as {@code where_leased}, where there are such indexes, {@code
   * not_checked_yet} for a constraint that the rows are known to fulfil, and {@code vacuumed_often}
   * for a large table that is also a queue. Other databases skip a line that begins with {@code
   * only_derby} or {@code only_postgresql}.
   */
  public abstract Map<String, String> schemaPlaceholders();

  /** Whether it answers over a network. */
  public abstract boolean isRemote();

  /** SQL for the database's current time. It advances within a transaction, except on H2. */
  public abstract String now();

  /** SQL for the instant that lies the duration after {@link #now()}; whole seconds at least. */
  public abstract String nowPlus(Duration duration);

  /** SQL for the instant that lies as many seconds after {@link #now()} as the parameter says. */
  public abstract String nowPlusSeconds();

  /** SQL for the end of a query that waits for no lock. */
  public String withoutWaiting() {
    return "";
  }

  /** SQL for the end of a query that locks its rows until the transaction ends. */
  public String locking() {
    return " FOR UPDATE";
  }

  /** As {@link Database#ofOneMoment}. */
  public String ofOneMoment() {
    return "";
  }

  /** As {@link Database#hasSnapshots}. */
  public boolean hasSnapshots() {
    return true;
  }

  /** As {@link Database#sortsBeforeLimit}. */
  public boolean sortsBeforeLimit() {
    return false;
  }

  /** As {@link Database#hasExpressionIndexes}. */
  public boolean hasExpressionIndexes() {
    return false;
  }

  /** As {@link Database#limitStatements}. */
  public void limitStatements(Connection connection, Duration limit) throws SQLException {}

  /** As {@link Database#returnsChangedRows}. */
  public boolean returnsChangedRows() {
    return false;
  }

  /** As {@link Database#unlocked}. */
  public String unlocked(String table, String key, String condition) {
    return "(%2$s) = (SELECT %2$s FROM %1$s WHERE %3$s FOR UPDATE SKIP LOCKED)"
        .formatted(table, key, condition);
  }

  /** As {@link Database#updateUnlocked}. */
  public int[] updateUnlocked(
      Connection connection,
      String table,
      String key,
      String assignments,
      String condition,
      List<Object[]> rows)
      throws SQLException {
    return executeBatch(
        connection,
        "UPDATE %s SET %s WHERE %s".formatted(table, assignments, unlocked(table, key, condition)),
        rows);
  }

  public static int[] executeBatch(Connection connection, String change, List<Object[]> rows)
      throws SQLException {
    try (var statement = connection.prepareStatement(change)) {
      for (Object[] values : rows) {
        bind(statement, values).addBatch();
      }
      return statement.executeBatch();
    }
  }

  /** As {@link Database#firstRows}. */
  public String firstRows(int limit) {
    return " FETCH FIRST " + limit + " ROWS ONLY";
  }

  /** As {@link Database#exact}. */
  public String exact(String query) {
    return query;
  }

  /** A query for {@link #now}. */
  public String askTime() {
    return "VALUES (" + now() + ")";
  }

  /** As {@link Database#executeAndCountEach}. */
  public int[] executeTogether(Connection connection, List<SqlChange> changes) throws SQLException {
    int[] rows = new int[changes.size()];
    for (int i = 0; i < rows.length; i++) {
      try (var statement = connection.prepareStatement(changes.get(i).sql())) {
        rows[i] = bind(statement, changes.get(i).values().toArray()).executeUpdate();
      }
    }
    return rows;
  }

  /** As {@link Database#executeForEach}. */
  public int executeForEach(Connection connection, String change, List<String> ids)
      throws SQLException {
    int rows = 0;
    try (var statement = connection.prepareStatement(change + " AND id = ?")) {
      for (String id : ids) {
        rows += bind(statement, id).executeUpdate();
      }
    }
    return rows;
  }

  /** Inserts unless a unique key is taken: 1 inserted, 0 taken. Waits for a rival to commit. */
  public abstract int insertIfAbsent(Connection connection, String insert, Object... values)
      throws SQLException;

  /** As {@link Database#insertAndLook}. */
  public Inserted insertAndLook(
      Connection connection, SqlChange insert, String query, Object... values) throws SQLException {
    boolean isNew = insertIfAbsent(connection, insert.sql(), insert.values().toArray()) == 1;
    return new Inserted(
        isNew, !new SqlQuery<>(query, row -> true).on(connection, values).isEmpty());
  }

  /** As {@link Database#claimByInsert}. */
  public abstract Claim claimByInsert(
      Connection connection, String insert, Duration wait, Object... values) throws SQLException;

  /** As {@link Database#claimByUpdate}. */
  public abstract Claim claimByUpdate(
      Connection connection, String update, Duration wait, Object... values) throws SQLException;

  /** As {@link Database#purge}. */
  public abstract PurgedBatch purge(
      Connection connection, PurgeRule rule, Timestamp from, int limit) throws SQLException;

  /** About how many rows the table has, without counting them; empty when that is not known. */
  public abstract OptionalLong estimatedRows(Connection connection, String table)
      throws SQLException;

  /** Whether the database answers, but can write nothing now: its disk is full, or it may not. */
  public static boolean takesNoWrites(String sqlState) {
    return NO_WRITES.contains(sqlState);
  }

  /** Whether the database has ended the work at a time limit. */
  public static boolean isTimeLimit(String sqlState) {
    return TIME_LIMITS.contains(sqlState);
  }

  public static PreparedStatement bind(PreparedStatement statement, Object... values)
      throws SQLException {
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }

  /**
   * The SQLState, or PostgreSQL's where that of H2, MariaDB or MySQL says too little; null for
   * none. The vendor codes with five digits are H2's, and the others those of MariaDB and MySQL.
   * PostgreSQL and Derby use none of them.
   */
  static String stateOf(SQLException failure) {
    return switch (failure.getErrorCode()) {
      case 1062 -> DUPLICATE_KEY;
      case 1205, 3572, 50200, 90131 -> LOCK_NOT_AVAILABLE;
      case 1021, 1114 -> "53100"; // disk full
      case 1290, 1836, 90097 -> "25006"; // read-only
      case 1969, 3024 -> "57014"; // statement timeout
      default -> failure.getSQLState();
    };
  }

  /** What a SQLState says, for all databases: they use disjoint codes. See [1] and [2]. */
  public static StoreFailure classify(String sqlState) {
    if (LOCKS.contains(sqlState)) {
      return StoreFailure.BUSY;
    }
    return takesNoWrites(sqlState)
            || isTimeLimit(sqlState)
            || NOT_NOW.contains(sqlState)
            || UNAVAILABLE.stream().anyMatch(sqlState::startsWith)
        ? StoreFailure.UNAVAILABLE
        : StoreFailure.OTHER;
  }

  /** As {@link Database#mayContain}. */
  public String mayContain(String column) {
    return "POSITION(? IN " + column + ") > 0";
  }
}
