package org.justonce.speed.plain;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

/** A statement that changes rows, or several that are sent together. */
record Write(String sql, List<Object> values) {

  static Write of(String sql, Object... values) {
    return new Write(sql, Arrays.asList(values));
  }

  /** In one round trip. */
  static Write together(List<Write> writes) {
    StringJoiner sql = new StringJoiner("; ");
    List<Object> values = new ArrayList<>();
    for (Write write : writes) {
      sql.add(write.sql);
      values.addAll(write.values);
    }
    return new Write(sql.toString(), values);
  }

  /** How many rows the first statement has changed. */
  int on(Connection connection) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.size(); i++) {
        statement.setObject(i + 1, values.get(i));
      }
      statement.execute();
      return statement.getUpdateCount();
    }
  }
}
