package org.justonce.speed.plain;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

/** A statement that changes rows, or several that are joined. */
record Write(String sql, List<Object> values) {

  static Write of(String sql, Object... values) {
    return new Write(sql, Arrays.asList(values));
  }

  /** As one statement; of two at least. */
  static Write joined(List<Write> writes) {
    int last = writes.size() - 1;
    StringJoiner before = new StringJoiner(", ", "WITH ", " ");
    for (int i = 0; i < last; i++) {
      before.add("write" + i + " AS (" + writes.get(i).sql + ")");
    }
    List<Object> values = new ArrayList<>();
    writes.forEach(write -> values.addAll(write.values));
    return new Write(before + writes.get(last).sql, values);
  }

  /** How many rows it has changed. */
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
