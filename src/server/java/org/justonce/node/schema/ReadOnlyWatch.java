package org.justonce.node.schema;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.io.File;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.Log;

/**
 * Reopens the embedded Derby database after a full disk has made it read-only. Derby shuts down
 * when it cannot write, and the next connection opens it again. If the disk is still full then,
 * Derby stays read-only until it is closed. Closing a read-only database loses nothing.
 */
@ApplicationScoped
public class ReadOnlyWatch {

  private static final Log LOG = Log.of(ReadOnlyWatch.class);

  private static final Duration PERIOD = Duration.ofSeconds(2);

  /** With less free space, the database would soon be read-only again. */
  private static final long MIN_FREE_BYTES = 32L << 20;

  /** Asking this data source for a connection shuts the database down, and then throws. */
  private static final String SHUTDOWN_DATA_SOURCE = "jdbc/justonce-closing";

  @Resource(name = "jdbc/justonce")
  private DataSource dataSource;

  @Inject
  @ConfigProperty(name = "justonce.db.kind", defaultValue = "postgres")
  private String databaseKind;

  @Inject
  @ConfigProperty(name = "justonce.data.dir", defaultValue = "data")
  private String dataFolder;

  void schedule(@Observes JobSchedule jobs) {
    if (databaseKind.equals("derby")) {
      jobs.every(PERIOD, "Watch over the disk of the database", this::reopenIfReadOnly);
    }
  }

  private void reopenIfReadOnly() {
    if (isReadOnly() && new File(dataFolder).getUsableSpace() >= MIN_FREE_BYTES) {
      shutDownDatabase();
      LOG.warn("The database was read-only, and its disk has room. It is opened again");
    }
  }

  private boolean isReadOnly() {
    try (Connection connection = dataSource.getConnection()) {
      return connection.getMetaData().isReadOnly();
    } catch (SQLException e) {
      // The database is closed, and a later connection will open it.
      return false;
    }
  }

  private static void shutDownDatabase() {
    try {
      InitialContext.<DataSource>doLookup(SHUTDOWN_DATA_SOURCE).getConnection().close();
      throw new IllegalStateException("The database does not close");
    } catch (SQLException e) {
      LOG.trace("The database has closed", e);
    } catch (NamingException e) {
      throw new IllegalStateException(
          "The server lacks the data source " + SHUTDOWN_DATA_SOURCE, e);
    }
  }
}
