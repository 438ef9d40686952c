package org.justonce.idempotency.claim;

import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.justonce.dialect.SqlQuery;
import org.justonce.idempotency.IdempotencyRecord;
import org.justonce.idempotency.RecordId;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/**
 * Reads and writes one idempotency record by JDBC, where {@link JpaIdempotencyStore} cannot use the
 * entity's mapping.
 *
 * <p>Transaction: mandatory.
 */
public final class RecordRows {
  private static final String FROM_WHERE_KEY =
      " FROM idempotency_record WHERE tenant = ? AND idempotency_key = ?";

  private static final String SELECT =
      "SELECT fingerprint, state, owner, lease_until, expires_at, status, headers, body,"
          + " CURRENT_TIMESTAMP AS read_at"
          + FROM_WHERE_KEY;
  private static final SqlQuery<byte[]> SELECT_BODY =
      new SqlQuery<>(
          "SELECT body" + FROM_WHERE_KEY + " AND body IS NOT NULL", row -> row.getBytes(1));

  private static final SqlQuery<String> SELECT_HEADERS =
      new SqlQuery<>(
          "SELECT headers" + FROM_WHERE_KEY + " AND headers IS NOT NULL", row -> row.getString(1));

  private static final SqlQuery<String> SELECT_REQUEST =
      new SqlQuery<>(
          "SELECT first_request" + FROM_WHERE_KEY + " AND first_request IS NOT NULL",
          row -> row.getString(1));

  private RecordRows() {}

  static Optional<IdempotencyRecord> read(Database database, RecordId key) {
    return first(database, new SqlQuery<>(database.exact(SELECT), IdempotencyRecord::new), key);
  }

  /** Reads on its own connection, from PostgreSQL or Derby. Transaction: none may be active. */
  static Optional<IdempotencyRecord> read(DataSource source, RecordId key) {
    try (Connection connection = source.getConnection()) {
      return new SqlQuery<>(SELECT, IdempotencyRecord::new)
          .on(connection, key.tenant(), key.key()).stream().findFirst();
    } catch (SQLException e) {
      throw new PersistenceException(e);
    }
  }

  /**
   * Stores the response, in one round trip with the business writes that were postponed for this
   * batch. Returns false if the request has lost its claim on the idempotency key.
   */
  static boolean completeWithPostponedWrites(
      Database database,
      IdempotencyRecord record,
      KeyClaim claim,
      List<SqlChange> postponedWrites) {
    List<SqlChange> changes = new ArrayList<>(postponedWrites);
    // A claim that has its row's lock goes first, so that the writes hold their locks less long.
    int position = claim.isLeased() ? changes.size() : 0;
    changes.add(
        position,
        SqlChange.of(
            """
        UPDATE idempotency_record
        SET state = 'COMPLETED', owner = NULL, lease_until = NULL, status = ?, headers = ?, body = ?,
            completed_at =\s"""
                + database.now()
                + (claim.isLeased() ? ", expires_at = " + database.nowPlus(claim.retention()) : "")
                + " WHERE tenant = ? AND idempotency_key = ? AND owner = ?",
            record.status(),
            record.headers(),
            record.body(),
            record.id().tenant(),
            record.id().key(),
            claim.owner()));
    try {
      return database.executeAndCountEach(changes)[position] == 1;
    } catch (PersistenceException e) {
      throw postponedWrites.isEmpty() ? e : new PostponedWritesFailedException(e);
    }
  }

  /** Frees the idempotency key. Returns false if the request has lost its claim on it. */
  static boolean delete(Database database, KeyClaim claim) {
    String sql = "DELETE" + FROM_WHERE_KEY + " AND owner = ?";
    return database.execute(sql, claim.id().tenant(), claim.id().key(), claim.owner()) == 1;
  }

  /** Method and path of the request that has claimed the key; empty if they were not kept. */
  public static Optional<String> methodAndPath(Database database, RecordId id) {
    return first(database, SELECT_REQUEST, id);
  }

  /** The body of the stored response; empty if there is none. */
  public static Optional<byte[]> body(Database database, RecordId id) {
    return first(database, SELECT_BODY, id);
  }

  /** The headers of the response, as they are stored; empty if there is no response yet. */
  public static Optional<String> headers(Database database, RecordId id) {
    return first(database, SELECT_HEADERS, id);
  }

  private static <T> Optional<T> first(Database database, SqlQuery<T> query, RecordId id) {
    return database.read(query, id.tenant(), id.key()).stream().findFirst();
  }
}
