package org.justonce.speed.plain;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

/** An SQL statement that changes rows, with its parameter values. */
record SqlWrite(String sql, List<Object> values) {

  static SqlWrite of(String sql, Object... values) {
    return new SqlWrite(sql, Arrays.asList(values));
  }

  /** Combines two or more writes into one statement with a WITH clause. */
  static SqlWrite combine(List<SqlWrite> writes) {
    int last = writes.size() - 1;
    StringJoiner withClause = new StringJoiner(", ", "WITH ", " ");
    for (int i = 0; i < last; i++) {
      withClause.add("write" + i + " AS (" + writes.get(i).sql + ")");
    }
    List<Object> values = new ArrayList<>();
    writes.forEach(write -> values.addAll(write.values));
    return new SqlWrite(withClause + writes.get(last).sql, values);
  }

  /** Executes the statement and returns its update count. */
  int execute(Connection connection) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.size(); i++) {
        statement.setObject(i + 1, values.get(i));
      }
      statement.execute();
      return statement.getUpdateCount();
    }
  }
}
