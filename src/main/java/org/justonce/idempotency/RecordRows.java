package org.justonce.idempotency;

import java.util.Optional;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;

/**
 * Reads one record by plain SQL, so that an application needs no entity of this layer.
 *
 * <p>Transaction: mandatory.
 */
final class RecordRows {

  private static final String OF_KEY =
      " FROM idempotency_record WHERE tenant = ? AND idempotency_key = ?";

  private static final SqlQuery<Object[]> STANDING =
      new SqlQuery<>(
          "SELECT fingerprint, state, lease_until, expires_at, status, headers, body,"
              + " CURRENT_TIMESTAMP"
              + OF_KEY,
          row ->
              new Object[] {
                row.getString(1),
                IdempotencyRecord.State.valueOf(row.getString(2)),
                StoredInstant.of(row.getTimestamp(3)),
                StoredInstant.of(row.getTimestamp(4)),
                row.getObject(5),
                row.getString(6),
                row.getBytes(7),
                row.getTimestamp(8)
              });

  private static final SqlQuery<Integer> OF_OWNER =
      new SqlQuery<>("SELECT 1" + OF_KEY + " AND owner = ?", row -> row.getInt(1));

  private static final SqlQuery<byte[]> BODY =
      new SqlQuery<>("SELECT body" + OF_KEY + " AND body IS NOT NULL", row -> row.getBytes(1));

  private static final SqlQuery<String> HEADERS =
      new SqlQuery<>(
          "SELECT headers" + OF_KEY + " AND headers IS NOT NULL", row -> row.getString(1));

  private static final SqlQuery<String> REQUEST =
      new SqlQuery<>(
          "SELECT first_request" + OF_KEY + " AND first_request IS NOT NULL",
          row -> row.getString(1));

  private RecordRows() {}

  /** Method and path of the request that has claimed the key; empty if they were not kept. */
  static Optional<String> request(Database database, RecordId id) {
    return first(database, REQUEST, id);
  }

  /** The columns that {@link StandingRecord#of} takes. */
  static Optional<Object[]> standing(Database database, RecordId id) {
    return first(database, new SqlQuery<>(database.exact(STANDING.sql()), STANDING.reader()), id);
  }

  /** Whether the record is there and has this owner. */
  static boolean isOwnedBy(Database database, RecordId id, String owner) {
    return !database.read(OF_OWNER, id.tenant(), id.key(), owner).isEmpty();
  }

  /** The body of the answer; empty without one. */
  static Optional<byte[]> body(Database database, RecordId id) {
    return first(database, BODY, id);
  }

  /** The headers of the answer as they are stored; empty without an answer. */
  static Optional<String> headers(Database database, RecordId id) {
    return first(database, HEADERS, id);
  }

  private static <T> Optional<T> first(Database database, SqlQuery<T> query, RecordId id) {
    return database.read(query, id.tenant(), id.key()).stream().findFirst();
  }
}
