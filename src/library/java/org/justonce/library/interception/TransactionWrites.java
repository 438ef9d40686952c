package org.justonce.library.interception;

import jakarta.persistence.PersistenceException;
import java.util.OptionalLong;
import org.justonce.commitwatch.MixedResources;
import org.justonce.library.check.InnoDbCheck;
import org.justonce.platform.Database;

/**
 * Detects whether an operation has written in the transaction of its key. If it has, even a
 * rejection such as 403 is stored, because a retry would repeat the write. It asks the database, so
 * it sees JPA, SQL and plain JDBC alike, but no entity that is yet to be flushed. The key's own
 * record does not count. In doubt, the operation has written.
 *
 * <p>Transaction: mandatory.
 */
final class TransactionWrites {

  /** A writing statement locks its table. The counters may include earlier transactions. */
  private static final String POSTGRESQL =
      """
      SELECT 1 FROM pg_locks l JOIN pg_class c ON c.oid = l.relation
      WHERE l.pid = pg_backend_pid() AND l.mode = 'RowExclusiveLock'
        AND c.relkind = 'r' AND c.relname <> 'idempotency_record'
        AND pg_stat_get_xact_tuples_inserted(c.oid) + pg_stat_get_xact_tuples_updated(c.oid)
          + pg_stat_get_xact_tuples_deleted(c.oid) > 0""";

  /** Only a writing statement takes a table lock. */
  private static final String H2 =
      """
      SELECT 1 FROM INFORMATION_SCHEMA.LOCKS
      WHERE SESSION_ID = SESSION_ID() AND UPPER(TABLE_NAME) <> 'IDEMPOTENCY_RECORD'""";

  /** Derby has no function for the current transaction, so the query finds it by its own text. */
  private static final String DERBY =
      """
      SELECT 1 FROM SYSCS_DIAG.LOCK_TABLE l, SYSCS_DIAG.TRANSACTION_TABLE t
      WHERE l.xid = t.xid AND t.sql_text LIKE '%%(thread %d)%%'
        AND l.mode = 'X' AND l.tablename <> 'IDEMPOTENCY_RECORD'""";

  /** Only an administrator may see InnoDB's transactions, but a session sees its own counters. */
  private static final String INNODB_STATEMENTS =
      """
      SHOW SESSION STATUS WHERE Variable_name IN ('Com_insert', 'Com_insert_select', 'Com_update',
        'Com_update_multi', 'Com_delete', 'Com_delete_multi', 'Com_replace', 'Com_replace_select',
        'Com_load')""";

  private final Database database;
  private final OptionalLong statementsAtStart;

  /**
   * Call this after the key is claimed, and before the operation runs.
   *
   * @param leased whether the key is leased. Such an operation may wait long for another system, so
   *     this class must not take a pooled connection for it
   */
  TransactionWrites(Database database, boolean leased) {
    this.database = database;
    statementsAtStart =
        !leased && InnoDbCheck.KINDS.contains(database.kind())
            ? OptionalLong.of(countStatements())
            : OptionalLong.empty();
  }

  /** A second resource, such as JMS or another database, counts as a write. */
  boolean mayExist() {
    // The query enlists the database, so the second count also finds a lone other resource.
    return MixedResources.countAll() > 0 && (mayExistInDatabase() || MixedResources.countAll() > 1);
  }

  private boolean mayExistInDatabase() {
    return switch (database.kind()) {
      case "postgresql" -> hasRows(POSTGRESQL);
      case "h2" -> hasRows(H2);
      case "derby" -> mayExistInDerby();
      default -> statementsAtStart.isEmpty() || countStatements() != statementsAtStart.getAsLong();
    };
  }

  /** With SQL authorization, only the database's owner may read the diagnostic tables. */
  private boolean mayExistInDerby() {
    try {
      return hasRows(DERBY.formatted(Thread.currentThread().threadId()));
    } catch (PersistenceException _) {
      return true;
    }
  }

  private boolean hasRows(String query) {
    return !database.read(query, _ -> true).isEmpty();
  }

  private long countStatements() {
    return database.read(INNODB_STATEMENTS, row -> row.getLong(2)).stream().reduce(0L, Long::sum);
  }
}
