package org.justonce.platform;

import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.justonce.application.schema.SchemaMigration;

/** Moves the application's clock and the database's forward together. Closing it resets both. */
public final class VirtualClock implements AutoCloseable {

  private static final Pattern CLOCK = Pattern.compile("CURRENT_TIMESTAMP|clock_timestamp\\(\\)");

  /** A migrated database whose prepared statements read this clock. */
  public final TestDatabase database;

  private final AtomicLong aheadSeconds = new AtomicLong();

  public VirtualClock(DataSource empty) {
    SchemaMigration.migrate(empty, false);
    database =
        new TestDatabase(
            rewriting(DataSource.class, empty, (connection, sql) -> shifted(sql)), "VALUES (0)");
  }

  /**
   * Advances both clocks. Use two seconds or more: the application ignores a smaller difference.
   */
  public void advance(Duration time) {
    set(aheadSeconds.get() + time.toSeconds());
  }

  public void reset() {
    set(0);
  }

  private void set(long seconds) {
    aheadSeconds.set(seconds);
    NodeClock.follow(Duration.ofSeconds(seconds));
  }

  private String shifted(String sql) {
    return CLOCK
        .matcher(sql)
        .replaceAll("{fn TIMESTAMPADD(SQL_TSI_SECOND, " + aheadSeconds + ", $0)}");
  }

  /** Rewrites a statement's SQL before it is prepared. */
  interface Rewrite {
    String of(Connection connection, String sql) throws SQLException;
  }

  static <T> T rewriting(Class<T> type, T real, Rewrite rewrite) {
    return Proxies.of(
        type,
        (proxy, method, arguments) -> {
          if (method.getName().equals("prepareStatement")) {
            arguments[0] = rewrite.of((Connection) real, (String) arguments[0]);
          }
          try {
            Object result = method.invoke(real, arguments);
            return method.getName().equals("getConnection")
                ? rewriting(Connection.class, (Connection) result, rewrite)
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
