package org.justonce.node.schema;

import java.sql.Connection;
import java.sql.SQLException;
import org.justonce.dialect.SqlDialect;

/**
 * Checks that a PostgreSQL database is encoded in UTF-8. SQL_ASCII counts bytes instead of
 * characters, and LATIN1 has no euro sign.
 */
final class DatabaseEncoding {

  private static final String UTF8 = "UTF8";

  private DatabaseEncoding() {}

  /** Throws {@link IllegalStateException} with instructions if the encoding is not UTF-8. */
  static void check(Connection connection) throws SQLException {
    if (!SqlDialect.of(connection).isRemote()) { // The database is the embedded Derby.
      return;
    }
    String encoding = OnlineMigration.queryString(connection, "SHOW server_encoding");
    if (!encoding.equals(UTF8)) {
      throw new IllegalStateException(
          "The database '%s' has the encoding %s. Create one with ENCODING 'UTF8' TEMPLATE template0, and set justonce.db.name to it"
              .formatted(connection.getCatalog(), encoding));
    }
  }
}
