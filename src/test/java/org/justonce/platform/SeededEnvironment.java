package org.justonce.platform;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import javax.sql.DataSource;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * Makes a test deterministic: the time and new ids follow from a seed, and rows read without {@code
 * ORDER BY} get a fixed order. Use it from one thread, in a test with {@link SeededClassLoader}.
 */
public final class SeededEnvironment {

  private static final Instant FIRST_DAY = Instant.parse("2026-01-01T00:00:00Z");

  /** Roughly the duration of one SQL statement. */
  private static final Duration TICK = Duration.ofNanos(250_000);

  private static Instant time = FIRST_DAY;
  private static SplittableRandom random = new SplittableRandom(0);

  private SeededEnvironment() {}

  /** Resets the random numbers, and sets the clock to a random moment of the first day. */
  public static void reset(long seed) {
    random = new SplittableRandom(seed).split();
    time = FIRST_DAY.plusMillis(random.nextLong(Duration.ofDays(1).toMillis()));
    NodeClock.setSkew(NodeClock.SKEW.negated());
  }

  /** Advances the clock by one tick, and returns the time. Each SQL statement also calls this. */
  static Instant now() {
    time = time.plus(TICK);
    return time;
  }

  /** A UUID version 7 that sorts after the earlier ones. */
  static String nextId() {
    Instant now = now();
    long high = (now.toEpochMilli() << 16) | 0x7000 | (now.get(ChronoField.MICRO_OF_SECOND) % 1000);
    return new UUID(high, (random.nextLong() >>> 2) | Long.MIN_VALUE).toString();
  }

  /** Wraps a PostgreSQL data source so that prepared statements use this clock and row order. */
  public static DataSource wrap(DataSource postgres) {
    Map<Connection, Instant> transactionStarts = new HashMap<>();
    return VirtualClock.rewritingProxy(
        DataSource.class,
        postgres,
        (connection, sql) -> {
          Instant now = now();
          if (isIdle(connection)) {
            transactionStarts.put(connection, now);
          }
          return withFixedRowOrder(sql)
              .replace("clock_timestamp()", sqlLiteral(now))
              .replace(
                  "CURRENT_TIMESTAMP", sqlLiteral(transactionStarts.getOrDefault(connection, now)));
        });
  }

  private static boolean isIdle(Connection connection) throws SQLException {
    return connection.unwrap(BaseConnection.class).getTransactionState() == TransactionState.IDLE;
  }

  private static String sqlLiteral(Instant instant) {
    return "CAST('" + instant + "' AS timestamptz)";
  }

  /** Sorts an unsorted query, whose row order would depend on the plan and on vacuum. */
  private static String withFixedRowOrder(String sql) {
    return sql.startsWith("SELECT") && !sql.contains("ORDER BY")
        ? "SELECT * FROM (" + sql + ") whole_row ORDER BY whole_row"
        : sql;
  }
}
