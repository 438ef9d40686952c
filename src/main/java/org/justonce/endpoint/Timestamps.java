package org.justonce.endpoint;

import jakarta.json.JsonValue;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.justonce.application.json.NullableText;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;

/** Null-safe conversions of instants to and from JDBC, and to JSON. */
final class Timestamps {

  private Timestamps() {}

  static Timestamp of(Instant instant) {
    return instant == null ? null : Timestamp.from(instant);
  }

  static Instant instant(ResultSet row, String column) throws SQLException {
    return StoredInstant.of(row.getTimestamp(column));
  }

  static JsonValue json(Instant instant) {
    return NullableText.of(Optional.ofNullable(instant).map(Instant::toString));
  }

  /** The database's clock, in whole microseconds. Transaction: mandatory. */
  static Instant now(Database database) {
    return database
        .read(
            new SqlQuery<>(
                "VALUES (" + database.now() + ")", row -> row.getTimestamp(1).toInstant()))
        .get(0)
        .truncatedTo(ChronoUnit.MICROS);
  }
}
