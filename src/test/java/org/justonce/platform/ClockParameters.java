package org.justonce.platform;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Sends the times that {@link SeededEnvironment} writes into statements as bind parameters. With a
 * literal time, each statement would be new to PostgreSQL, and be parsed and planned again.
 */
final class ClockParameters {
  private static final Pattern TIME = Pattern.compile("CAST\\('([^']+Z)' AS timestamptz\\)");
  private static final Pattern TIME_OR_PARAMETER = Pattern.compile(TIME.pattern() + "|\\?");

  /** The driver's default of 256 is less than a run uses. */
  private static final int CACHED_STATEMENTS = 2000;

  private ClockParameters() {}

  static String sqlLiteral(Instant instant) {
    return "CAST('" + instant + "' AS timestamptz)";
  }

  static DataSource wrap(DataSource postgres) {
    ((PGSimpleDataSource) postgres).setPreparedStatementCacheQueries(CACHED_STATEMENTS);
    return Proxies.of(
        DataSource.class,
        (proxy, method, arguments) -> {
          Object result = invoke(postgres, method, arguments);
          return result instanceof Connection connection ? wrap(connection) : result;
        });
  }

  private static Connection wrap(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET plan_cache_mode = force_generic_plan");
    }
    return Proxies.of(
        Connection.class,
        (proxy, method, arguments) -> {
          if (method.getName().equals("prepareStatement")
              && arguments[0] instanceof String sql
              && TIME.matcher(sql).find()) {
            arguments[0] = TIME.matcher(sql).replaceAll("CAST(? AS timestamptz)");
            return bindTimes((PreparedStatement) invoke(connection, method, arguments), sql);
          }
          return invoke(connection, method, arguments);
        });
  }

  /** Returns a statement whose other parameters have the numbers that they had in the given SQL. */
  private static PreparedStatement bindTimes(PreparedStatement statement, String originalSql)
      throws SQLException {
    List<Integer> positions = new ArrayList<>();
    int position = 0;
    for (MatchResult match : TIME_OR_PARAMETER.matcher(originalSql).results().toList()) {
      position++;
      if (match.group(1) == null) {
        positions.add(position);
      } else {
        statement.setObject(position, OffsetDateTime.parse(match.group(1)));
      }
    }
    return Proxies.of(
        PreparedStatement.class,
        (proxy, method, arguments) -> {
          if (method.getName().startsWith("set") && method.getParameterCount() > 1) {
            arguments[0] = positions.get((Integer) arguments[0] - 1);
          }
          return invoke(statement, method, arguments);
        });
  }

  private static Object invoke(Object target, Method method, Object[] arguments)
      throws SQLException, IllegalAccessException {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof SQLException failure) {
        throw failure;
      }
      throw new IllegalStateException(e);
    }
  }
}
