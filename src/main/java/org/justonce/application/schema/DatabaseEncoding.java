package org.justonce.application.schema;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.justonce.platform.SqlDialect;

/**
 * The encoding in which PostgreSQL stores texts. In SQL_ASCII it counts bytes instead of
 * characters, and LATIN1 has no euro sign.
 */
final class DatabaseEncoding {

  private static final String NEEDED = "UTF8";

  private DatabaseEncoding() {}

  /**
   * Checks that the database can store every text.
   *
   * @throws IllegalStateException when it cannot; the message says how to create one that can
   * @throws SQLException when the database does not answer
   */
  static void check(Connection connection) throws SQLException {
    if (!SqlDialect.of(connection).isRemote()) {
      return;
    }
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SHOW server_encoding")) {
      row.next();
      String encoding = row.getString(1);
      if (!encoding.equals(NEEDED)) {
        throw new IllegalStateException(
            "The database '%s' has the encoding %s. Create one with ENCODING 'UTF8' TEMPLATE template0, and set justonce.db.name to it"
                .formatted(connection.getCatalog(), encoding));
      }
    }
  }
}
