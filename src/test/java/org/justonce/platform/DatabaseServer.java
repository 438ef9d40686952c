package org.justonce.platform;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import javax.sql.DataSource;

/** Creates databases for tests. */
interface DatabaseServer {

  DataSource createEmpty();

  /** A new copy of a migrated database, without development data. */
  DataSource createMigrated();

  static String newName() {
    return "t" + UUID.randomUUID().toString().replace("-", "");
  }

  static void execute(DataSource dataSource, String sql) {
    try (Connection connection = dataSource.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new AssertionError(sql, e);
    }
  }
}
