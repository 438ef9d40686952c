package org.justonce.sql;

import java.time.Duration;
import org.justonce.dialect.SqlDialect;
import org.justonce.dialect.SqlFailures;
import org.justonce.dialect.StoreFailure;
import org.justonce.platform.Database;

/** The dialect-specific part of {@link Database}: SQL fragments, capabilities and error types. */
public abstract class DatabaseSql {

  public DatabaseSql() {}

  protected abstract SqlDialect dialect();

  /** Returns "postgresql", "derby", "h2", "mariadb" or "mysql". Transaction: mandatory. */
  public String kind() {
    return dialect().kind();
  }

  /** Whether the database is reached over a network. Transaction: mandatory. */
  public boolean isRemote() {
    return dialect().isRemote();
  }

  /** SQL for the database's wall clock. Transaction: mandatory. */
  public String now() {
    return dialect().now();
  }

  /** SQL for the database's wall clock plus the duration. Transaction: mandatory. */
  public String nowPlus(Duration duration) {
    return dialect().nowPlus(duration);
  }

  /** SQL for the database's wall clock plus a bind parameter in seconds. Transaction: mandatory. */
  public String nowPlusSeconds() {
    return dialect().nowPlusSeconds();
  }

  /**
   * The suffix for a query that must not wait for locks. On Derby, the query then also reads
   * uncommitted rows. Transaction: mandatory.
   */
  public String withoutWaiting() {
    return dialect().withoutWaiting();
  }

  /**
   * The suffix for a query that needs a consistent view of its rows. On Derby, the query then
   * blocks changes to them until the transaction ends. Transaction: mandatory.
   */
  public String ofOneMoment() {
    return dialect().ofOneMoment();
  }

  /** Whether queries read committed snapshots without blocking. Transaction: mandatory. */
  public boolean hasSnapshots() {
    return dialect().hasSnapshots();
  }

  /** Whether a join sorts all its rows even under a low limit. Transaction: mandatory. */
  public boolean sortsBeforeLimit() {
    return dialect().sortsBeforeLimit();
  }

  /** Whether expression indexes and partial indexes are supported. Transaction: mandatory. */
  public boolean hasExpressionIndexes() {
    return dialect().hasExpressionIndexes();
  }

  /** Whether an UPDATE may end in {@code RETURNING}, and be read as a query. */
  public boolean returnsChangedRows() {
    return dialect().returnsChangedRows();
  }

  /**
   * Extends the condition of an UPDATE to skip a row that another transaction has locked, so that a
   * paused or dead lock holder blocks nobody. Derby, MariaDB and MySQL still wait for such a row.
   * Transaction: mandatory.
   *
   * @param key the columns of a unique key, separated by commas
   * @param condition true for one row at most
   */
  public String unlocked(String table, String key, String condition) {
    return dialect().unlocked(table, key, condition);
  }

  /** Gives the query's {@code CURRENT_TIMESTAMP} fractional seconds. Transaction: mandatory. */
  public String exact(String query) {
    return dialect().exact(query);
  }

  /** The suffix that limits a query to this many rows. Transaction: mandatory. */
  public String firstRows(int limit) {
    return dialect().firstRows(limit);
  }

  /** Classifies a failure by its first SQL cause that is not {@link StoreFailure#OTHER}. */
  public StoreFailure classify(Throwable thrown) {
    return SqlFailures.classify(thrown);
  }

  /** Whether the failure means that the database's disk is full, or that it is read-only. */
  public boolean takesNoWrites(Throwable thrown) {
    return SqlFailures.hasState(thrown, SqlDialect::takesNoWrites);
  }

  /**
   * Whether the failure is not caused by the statement itself: the database cannot write now, or
   * has aborted the work at a time limit that an administrator has set.
   */
  public boolean isNoFaultOfTheWork(Throwable thrown) {
    return takesNoWrites(thrown) || SqlFailures.hasState(thrown, SqlDialect::isTimeLimit);
  }

  /** Whether the database rejected values as too long, malformed, or violating a constraint. */
  public boolean refusesValues(Throwable thrown) {
    return SqlFailures.hasState(thrown, state -> state.startsWith("22") || state.startsWith("23"));
  }

  /** Whether PostgreSQL has rejected a row that violates a check constraint. */
  public boolean violatesCheck(Throwable thrown) {
    return SqlFailures.hasState(thrown, "23514"::equals);
  }

  /** Whether the failure may affect only one table, for example because its file is corrupt. */
  public boolean mayBeOfOneTable(Throwable thrown) {
    return SqlFailures.hasState(
        thrown, state -> state.matches("5[358].*") && !state.equals(SqlDialect.LOCK_NOT_AVAILABLE));
  }

  /** SQL that matches at least the rows whose binary column contains one parameter's bytes. */
  public String mayContain(String column) {
    return dialect().mayContain(column);
  }
}
