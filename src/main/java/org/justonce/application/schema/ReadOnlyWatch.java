package org.justonce.application.schema;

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
import org.justonce.application.job.JobSchedule;
import org.justonce.platform.Log;

/**
 * Opens the embedded database again that was opened on a full disk. It closes itself when it cannot
 * write, the next connection opens it, and if there is no room yet, it stays read-only for as long
 * as it is open. Since nobody can write then, nothing is lost when it is closed.
 */
@ApplicationScoped
public class ReadOnlyWatch {

  private static final Log LOG = Log.of(ReadOnlyWatch.class);

  private static final Duration PERIOD = Duration.ofSeconds(2);

  /** In bytes. With less it would soon be read-only again. */
  private static final long LEAST_ROOM = 32L << 20;

  /** Whoever asks it for a connection closes the database, and gets none. */
  private static final String CLOSING = "jdbc/justonce-closing";

  @Resource(name = "jdbc/justonce")
  private DataSource dataSource;

  @Inject
  @ConfigProperty(name = "justonce.db.kind", defaultValue = "postgres")
  private String kind;

  @Inject
  @ConfigProperty(name = "justonce.data.dir", defaultValue = "data")
  private String dataFolder;

  void schedule(@Observes JobSchedule jobs) {
    if (kind.equals("derby")) {
      jobs.every(PERIOD, "Watch over the disk of the database", this::reopen);
    }
  }

  private void reopen() {
    if (isReadOnly() && new File(dataFolder).getUsableSpace() >= LEAST_ROOM) {
      close();
      LOG.warn("The database was read-only, and its disk has room. It is opened again");
    }
  }

  private boolean isReadOnly() {
    try (Connection connection = dataSource.getConnection()) {
      return connection.getMetaData().isReadOnly();
    } catch (SQLException e) {
      // it is closed, and opens with one of the next connections
      return false;
    }
  }

  private static void close() {
    try {
      InitialContext.<DataSource>doLookup(CLOSING).getConnection().close();
      throw new IllegalStateException("The database does not close");
    } catch (SQLException e) {
      LOG.trace("The database has closed", e);
    } catch (NamingException e) {
      throw new IllegalStateException("The server lacks the data source " + CLOSING, e);
    }
  }
}
