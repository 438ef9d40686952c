package org.justonce.node.schema;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import org.justonce.node.Configured;
import org.justonce.platform.Database;
import org.justonce.setting.Setting;

/**
 * Reads how the database replicates.
 *
 * <p>A primary that requires a standby and has none may have been replaced by that standby, and
 * then its data is stale. liberty/db-postgres.xml rejects new connections to it, and this class
 * makes the pool drop the old ones.
 */
@ApplicationScoped
class ReplicationProbe {

  /** A custom SQLState, also in db-postgres.xml. Class 08 makes a pool drop the connection. */
  private static final String NO_STANDBY = "08J01";

  @Inject private Database database;

  @Inject
  @Configured(Setting.DB_ASYNC_STANDBYS)
  private String asyncStandbys;

  /**
   * Reads the replication state. Transaction: a new one.
   *
   * @throws RuntimeException when the database cannot be used; {@link #stateAfterFailure} says why
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public ReplicationState read() {
    Replication replication = database.inspect(ReplicationProbe::replication);
    if (replication.isSynchronous() && !replication.isStreaming()) {
      database.execute("DO $$ BEGIN RAISE SQLSTATE '" + NO_STANDBY + "'; END $$");
    }
    if (replication.isSynchronous()) {
      return replication.hasWaitingCommits()
          ? ReplicationState.WAITING_FOR_STANDBY
          : ReplicationState.SYNCHRONOUS;
    }
    if (!replication.hasStandby()) {
      return ReplicationState.NONE;
    }
    return asyncStandbys.equals("read-replicas")
        ? ReplicationState.READ_REPLICAS
        : ReplicationState.ASYNCHRONOUS;
  }

  private static Replication replication(Connection connection) {
    try {
      return Replication.of(connection);
    } catch (SQLException e) {
      throw new PersistenceException(e);
    }
  }

  /** The state that a failure of {@link #read} implies. */
  static ReplicationState stateAfterFailure(RuntimeException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SQLException sql && NO_STANDBY.equals(sql.getSQLState())) {
        return ReplicationState.WAITING_FOR_STANDBY;
      }
    }
    return ReplicationState.UNKNOWN;
  }
}
