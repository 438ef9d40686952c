package org.justonce.node.schema;

import java.sql.Connection;
import java.sql.SQLException;
import org.justonce.dialect.SqlDialect;
import org.justonce.dialect.SqlQuery;

/**
 * How a PostgreSQL server replicates its commits, as far as a role without privileges can see. Such
 * a role sees the settings, the names of the connected standbys and its own sessions, but not the
 * state or lag of a standby.
 *
 * @param isSynchronous whether a commit is confirmed only once a standby has it
 * @param isStreaming whether any client, even a backup, is receiving the write-ahead log
 * @param hasStandby whether a physical standby is connected now
 * @param hasWaitingCommits whether a commit of this role has waited five seconds for a standby
 */
public record Replication(
    boolean isSynchronous, boolean isStreaming, boolean hasStandby, boolean hasWaitingCommits) {

  /** The test of {@code datid} excludes logical replication, which connects to a database. */
  private static final SqlQuery<Replication> STATE =
      new SqlQuery<>(
          """
          SELECT current_setting('synchronous_standby_names', true) <> '',
            EXISTS (SELECT FROM pg_stat_replication),
            EXISTS (SELECT FROM pg_stat_replication r JOIN pg_stat_activity a USING (pid)
              WHERE a.datid IS NULL AND r.application_name NOT IN ('pg_basebackup', 'pg_receivewal')),
            EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query = 'COMMIT'
              AND query_start < clock_timestamp() - interval '5 seconds')""",
          row ->
              new Replication(
                  row.getBoolean(1), row.getBoolean(2), row.getBoolean(3), row.getBoolean(4)));

  /**
   * Queries the server's replication status. An embedded database replicates nothing.
   *
   * <p>Transaction: any or none; it writes nothing.
   *
   * @throws SQLException when the database does not respond
   */
  public static Replication of(Connection connection) throws SQLException {
    return SqlDialect.of(connection).isRemote()
        ? STATE.on(connection).get(0)
        : new Replication(false, false, false, false);
  }
}
