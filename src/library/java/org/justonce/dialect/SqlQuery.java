package org.justonce.dialect;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A plain JDBC query with {@code ?} parameters, for the few places where JPA costs too much. */
public record SqlQuery<T>(String sql, RowReader<T> reader) {

  /** Converts the rows of a result to objects. */
  public interface RowReader<T> {
    /** Maps the current row, without advancing the result set. */
    T read(ResultSet row) throws SQLException;
  }

  /** Runs the query and maps all rows in order. Transaction: the connection's, or none. */
  public List<T> on(Connection connection, Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql);
        ResultSet row = SqlDialect.bind(statement, values).executeQuery()) {
      return readAll(row);
    }
  }

  List<T> readAll(ResultSet row) throws SQLException {
    List<T> results = new ArrayList<>();
    while (row.next()) {
      results.add(reader.read(row));
    }
    return results;
  }
}
