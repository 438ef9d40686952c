package org.justonce.platform;

import java.time.Duration;
import java.util.List;

/** Which database a {@link Database} is, and the pieces of SQL in which they differ. */
public abstract class DatabaseSql {

  DatabaseSql() {}

  abstract SqlDialect dialect();

  /** {@code postgresql} or {@code derby}. Transaction: mandatory. */
  public String kind() {
    return dialect() instanceof DerbyDialect ? "derby" : "postgresql";
  }

  /** Whether it answers over a network. Transaction: mandatory. */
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

  /**
   * SQL for the database's wall clock plus as many whole seconds as its one parameter says.
   * Transaction: mandatory.
   */
  public String nowPlusSeconds() {
    return dialect().nowPlusSeconds();
  }

  /**
   * SQL for the end of a query that waits for no lock. On Derby it also reads what others have not
   * committed. Transaction: mandatory.
   */
  public String withoutWaiting() {
    return dialect().withoutWaiting();
  }

  /**
   * SQL for the end of a query that sees all its rows as they were at one moment. On Derby it keeps
   * others from changing them until the transaction ends. Transaction: mandatory.
   */
  public String ofOneMoment() {
    return dialect().ofOneMoment();
  }

  /**
   * Whether each query sees the committed rows of one moment, and waits for nobody. Derby has no
   * snapshots. Transaction: mandatory.
   */
  public boolean hasSnapshots() {
    return dialect().hasSnapshots();
  }

  /**
   * Whether a query that joins tables reads and sorts all its rows before it gives the first,
   * however few are asked for. Transaction: mandatory.
   */
  public boolean sortsBeforeLimit() {
    return dialect().sortsBeforeLimit();
  }

  /** Whether an UPDATE may end in {@code RETURNING}, and be read as a query. */
  public boolean returnsChangedRows() {
    return dialect().returnsChangedRows();
  }

  /**
   * The fewest statements that do what these do: one on PostgreSQL, which has less work with it.
   * The last of them says how many rows the last of these has changed. Their order is not kept.
   *
   * <p>Transaction: mandatory.
   *
   * @param changes of which none reads or changes a row that another writes. Foreign keys between
   *     their rows are fine if those that are referred to come first
   */
  public List<SqlChange> joined(List<SqlChange> changes) {
    return changes.size() < 2 ? changes : dialect().joined(changes);
  }

  /**
   * SQL for a condition of an UPDATE: also that nobody else has the row locked. So a row whose
   * owner is paused, or gone with its host, holds up no other. On Derby such a row is waited for.
   * Transaction: mandatory.
   *
   * @param key the columns of a unique key, separated by commas
   * @param condition true for one row at most
   */
  public String unlocked(String table, String key, String condition) {
    return dialect().unlocked(table, key, condition);
  }
}
