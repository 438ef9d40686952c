package org.justonce.platform;

import java.util.Arrays;
import java.util.List;

/**
 * An SQL statement with its bind parameters, usually one that changes rows.
 *
 * @param sql without a semicolon at its end
 * @param values the bind parameters in order; null for NULL
 */
public record SqlChange(String sql, List<Object> values) {

  public static SqlChange of(String sql, Object... values) {
    return new SqlChange(sql, Arrays.asList(values));
  }
}
