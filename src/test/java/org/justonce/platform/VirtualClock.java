package org.justonce.platform;

import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/** Moves the application's clock and the database's forward together. Closing it resets both. */
public final class VirtualClock implements AutoCloseable {

  private static final Pattern SQL_CLOCK_CALL =
      Pattern.compile("CURRENT_TIMESTAMP|clock_timestamp\\(\\)");

  /** A migrated database whose prepared statements read this clock. */
  public final TestDatabase database;

  private final AtomicLong aheadSeconds = new AtomicLong();

  public VirtualClock(DataSource migratedDatabase) {
    database =
        new TestDatabase(
            rewritingProxy(
                DataSource.class, migratedDatabase, (connection, sql) -> shiftClockCalls(sql)),
            "VALUES (0)");
  }

  /** Advances both clocks. The application's clock moves only once the total reaches 2 seconds. */
  public void advance(Duration time) {
    setOffset(aheadSeconds.get() + time.toSeconds());
  }

  public void reset() {
    setOffset(0);
  }

  private void setOffset(long seconds) {
    aheadSeconds.set(seconds);
    NodeClock.followDatabaseClock(Duration.ofSeconds(seconds));
  }

  private String shiftClockCalls(String sql) {
    return SQL_CLOCK_CALL
        .matcher(sql)
        .replaceAll("{fn TIMESTAMPADD(SQL_TSI_SECOND, " + aheadSeconds + ", $0)}");
  }

  /** Wraps a data source so that it counts the statements that are prepared. */
  public static DataSource recording(DataSource source, List<String> statements) {
    return rewritingProxy(
        DataSource.class,
        source,
        (connection, sql) -> {
          statements.add(sql);
          return sql;
        });
  }

  interface SqlRewriter {
    String rewrite(Connection connection, String sql) throws SQLException;
  }

  /**
   * Wraps a data source so that it notes the records' methods that run a statement, as {@code
   * Class.method}.
   */
  public static DataSource notingRecordMethods(DataSource source, Set<String> methods) {
    StackWalker stack = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    return rewritingProxy(
        DataSource.class,
        source,
        (connection, sql) -> {
          stack.forEach(
              frame -> {
                if (frame.getDeclaringClass().isRecord()) {
                  methods.add(
                      frame.getDeclaringClass().getSimpleName() + "." + frame.getMethodName());
                }
              });
          return sql;
        });
  }

  static <T> T rewritingProxy(Class<T> type, T delegate, SqlRewriter rewrite) {
    return Proxies.of(
        type,
        (proxy, method, arguments) -> {
          if (method.getName().equals("prepareStatement")) {
            arguments[0] = rewrite.rewrite((Connection) delegate, (String) arguments[0]);
          }
          try {
            Object result = method.invoke(delegate, arguments);
            return method.getName().equals("getConnection")
                ? rewritingProxy(Connection.class, (Connection) result, rewrite)
                : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  @Override
  public void close() {
    reset();
    database.close();
  }
}
