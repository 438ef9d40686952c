package org.justonce.library.check;

import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The actual structure of a table in the database. Names are in lower case.
 *
 * @param widths the width of each column, in characters or bytes; 0 or less if unlimited
 * @param uniqueKeys the columns of each unique key that is neither partial nor deferred
 */
record TableShape(Map<String, Integer> widths, Set<Set<String>> uniqueKeys, Set<String> indexes) {

  private static final String KEYS_ON_POSTGRES =
      """
      SELECT i.indexrelid::text AS index_name, a.attname AS column_name
      FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = ANY (i.indkey[0:i.indnkeyatts - 1])
      WHERE i.indrelid = to_regclass('%s') AND i.indisunique AND i.indisvalid AND i.indimmediate
        AND i.indpred IS NULL AND i.indexprs IS NULL""";

  /** Reads the structure of the table that this name resolves to in a query. */
  static TableShape of(Connection connection, String product, String table) {
    try (Statement statement = connection.createStatement()) {
      ResultSetMetaData columns =
          statement.executeQuery("SELECT * FROM " + table + " WHERE 1 = 0").getMetaData();
      Map<String, Integer> widths = new HashMap<>();
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        widths.put(columns.getColumnName(i).toLowerCase(Locale.ROOT), columns.getPrecision(i));
      }
      Set<String> indexes = new HashSet<>();
      try (ResultSet indexColumns =
          connection
              .getMetaData()
              .getIndexInfo(connection.getCatalog(), null, columns.getTableName(1), false, true)) {
        while (indexColumns.next()) {
          indexes.add(
              String.valueOf(indexColumns.getString("index_name")).toLowerCase(Locale.ROOT));
        }
      }
      Map<String, Set<String>> keys = new HashMap<>();
      try (ResultSet indexColumns =
          switch (product) {
            case "postgresql" -> statement.executeQuery(KEYS_ON_POSTGRES.formatted(table));
            case "mariadb", "mysql" ->
                statement.executeQuery(
                    "SELECT index_name, column_name FROM information_schema.statistics WHERE table_schema = DATABASE() AND non_unique = 0 AND sub_part IS NULL AND table_name = '"
                        + table
                        + "'");
            default ->
                connection
                    .getMetaData()
                    .getIndexInfo(
                        null, columns.getSchemaName(1), columns.getTableName(1), true, true);
          }) {
        while (indexColumns.next()) {
          keys.computeIfAbsent(indexColumns.getString("index_name"), any -> new HashSet<>())
              .add(String.valueOf(indexColumns.getString("column_name")).toLowerCase(Locale.ROOT));
        }
      }
      return new TableShape(widths, Set.copyOf(keys.values()), indexes);
    } catch (SQLException e) {
      throw new PersistenceException(e);
    }
  }
}
