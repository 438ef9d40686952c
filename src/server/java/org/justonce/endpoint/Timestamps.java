package org.justonce.endpoint;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;

/** Null-safe conversions of instants to and from JDBC, and access to the database's clock. */
final class Timestamps {

  private Timestamps() {}

  static Timestamp of(Instant instant) {
    return instant == null ? null : Timestamp.from(instant);
  }

  static Instant instant(ResultSet row, String column) throws SQLException {
    return StoredInstant.of(row.getTimestamp(column));
  }

  /** The database's clock, in whole microseconds. Transaction: mandatory. */
  static Instant now(Database database) {
    return database
        .read("VALUES (" + database.now() + ")", row -> row.getTimestamp(1).toInstant())
        .get(0)
        .truncatedTo(ChronoUnit.MICROS);
  }
}
