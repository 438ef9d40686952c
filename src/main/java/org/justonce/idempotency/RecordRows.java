package org.justonce.idempotency;

import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;

/**
 * One record by plain SQL, so that an application needs no entity of this layer.
 *
 * <p>Transaction: mandatory.
 */
record RecordRows(Database database) implements RecordAccess {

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

  @Override
  public Optional<StandingRecord> read(RecordId key) {
    return first(database, new SqlQuery<>(database.exact(STANDING.sql()), STANDING.reader()), key)
        .map(StandingRecord::of);
  }

  /** The same on PostgreSQL or Derby. Transaction: none may be active. */
  static Optional<StandingRecord> read(DataSource source, RecordId key) {
    try (Connection connection = source.getConnection()) {
      return STANDING.on(connection, key.tenant(), key.key()).stream()
          .findFirst()
          .map(StandingRecord::of);
    } catch (SQLException e) {
      throw new PersistenceException(e);
    }
  }

  @Override
  public boolean isHeldBy(KeyClaim claim) {
    return !database.read(OF_OWNER, claim.id().tenant(), claim.id().key(), claim.owner()).isEmpty();
  }

  /** The retention of a leased key, whose operation may run long, counts from now. */
  SqlChange completing(KeyClaim claim, StoredAnswer answer) {
    return SqlChange.of(
        """
        UPDATE idempotency_record
        SET state = 'COMPLETED', owner = NULL, lease_until = NULL, status = ?, headers = ?, body = ?,
            completed_at =\s"""
            + database.now()
            + (claim.isLeased() ? ", expires_at = " + database.nowPlus(claim.retention()) : "")
            + " WHERE tenant = ? AND idempotency_key = ? AND owner = ?",
        answer.status(),
        answer.headersAsText(),
        answer.body(),
        claim.id().tenant(),
        claim.id().key(),
        claim.owner());
  }

  @Override
  public boolean delete(KeyClaim claim) {
    return database.execute(
            "DELETE" + OF_KEY + " AND owner = ?",
            claim.id().tenant(),
            claim.id().key(),
            claim.owner())
        == 1;
  }

  /** Method and path of the request that has claimed the key; empty if they were not kept. */
  static Optional<String> request(Database database, RecordId id) {
    return first(database, REQUEST, id);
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
