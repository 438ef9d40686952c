package org.justonce.platform;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * A query for the few places where JPA costs more than it gives.
 *
 * @param sql with a question mark for each value
 * @param reader makes a result of the row at which the result set stands
 */
public record SqlQuery<T>(String sql, RowReader<T> reader) {

  /** Reads one row. */
  public interface RowReader<T> {
    /** Of the current row; does not move on. */
    T read(ResultSet row) throws SQLException;
  }

  /** All results, in the order of the rows. Transaction: that of the connection, or none. */
  public List<T> on(Connection connection, Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql);
        ResultSet row = SqlDialect.bind(statement, values).executeQuery()) {
      return all(row);
    }
  }

  List<T> all(ResultSet row) throws SQLException {
    List<T> results = new ArrayList<>();
    while (row.next()) {
      results.add(reader.read(row));
    }
    return results;
  }
}
