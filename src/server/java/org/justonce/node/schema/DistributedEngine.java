package org.justonce.node.schema;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.justonce.platform.Log;

/** Recognises distributed databases, which the driver reports as PostgreSQL. */
final class DistributedEngine {

  private static final Log LOG = Log.of(DistributedEngine.class);

  private DistributedEngine() {}

  static void warnIfUsed(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT version(), EXISTS (SELECT 1 FROM pg_extension WHERE extname = 'citus')")) {
      row.next();
      engineName(row.getString(1), row.getBoolean(2))
          .ifPresent(
              name ->
                  LOG.warn(
                      "The database is %s. Justonce is untested on it, and its purges may fail. Use PostgreSQL with one primary"
                          .formatted(name)));
    }
  }

  private static Optional<String> engineName(String version, boolean hasCitus) {
    if (version.startsWith("CockroachDB")) {
      return Optional.of("CockroachDB");
    }
    if (version.contains("-YB-")) {
      return Optional.of("YugabyteDB");
    }
    return hasCitus ? Optional.of("Citus") : Optional.empty();
  }
}
