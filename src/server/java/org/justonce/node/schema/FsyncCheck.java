package org.justonce.node.schema;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.justonce.dialect.SqlDialect;
import org.justonce.node.WorkAtStart;
import org.justonce.node.job.JobSchedule;

/**
 * Stops the start if PostgreSQL does not flush commits to disk. Unlike {@code synchronous_commit},
 * {@code fsync} cannot be turned on by a session.
 */
@ApplicationScoped
class FsyncCheck {

  @Resource(name = "jdbc/justonce")
  private DataSource dataSource;

  void atStart(@Observes JobSchedule jobs, WorkAtStart start) {
    start.complete("Checking that commits are durable", _ -> verify(dataSource));
  }

  /**
   * A server with a synchronous standby passes, since some managed servers keep no data themselves.
   *
   * @throws IllegalStateException if a power failure would lose commits
   */
  static void verify(DataSource dataSource) {
    try (Connection connection = dataSource.getConnection()) {
      if (SqlDialect.of(connection).isRemote()
          && OnlineMigration.queryString(connection, "SHOW fsync").equals("off")
          && !Replication.of(connection).isSynchronous()) {
        throw new IllegalStateException(
            "PostgreSQL runs with fsync = off, so a power failure would lose confirmed orders and payments. Set fsync = on");
      }
    } catch (SQLException e) {
      throw new PersistenceException(e);
    }
  }
}
