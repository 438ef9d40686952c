package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.justonce.dialect.SqlQuery;
import org.justonce.idempotency.RecordId;
import org.justonce.platform.Database;

/**
 * Stores how often requests were rejected because of their idempotency key. The counts cover all
 * nodes and lag by a few seconds.
 */
@ApplicationScoped
@Transactional
public class KeyRejectionStore {

  /** How long a count is kept after the last rejection. */
  static final Duration RETENTION = Duration.ofDays(7);

  private static final String UPDATE =
      """
      UPDATE key_refusal SET times = times + ?, last_request = ?, last_at = ?
      WHERE tenant = ? AND idempotency_key = ? AND code = ?""";

  private static final String INSERT =
      """
      INSERT INTO key_refusal (tenant, idempotency_key, code, times, last_request, first_at, last_at)
      VALUES (?, ?, ?, 0, '', ?, ?)""";

  private static final String BY_KEY =
      """
      SELECT code, times, last_request, first_at, last_at FROM key_refusal
      WHERE tenant = ? AND idempotency_key = ? ORDER BY last_at DESC""";

  @Inject private Database database;

  /**
   * The rejections of one key with one problem code.
   *
   * @param lastRequest the method and path of the last rejected request
   */
  public record RejectionCount(
      RecordId id, String code, long times, String lastRequest, Instant firstAt, Instant lastAt) {

    RejectionCount plus(RejectionCount other) {
      RejectionCount later = other.lastAt.isBefore(lastAt) ? this : other;
      return new RejectionCount(
          id,
          code,
          times + other.times,
          later.lastRequest,
          firstAt.isBefore(other.firstAt) ? firstAt : other.firstAt,
          later.lastAt);
    }
  }

  /** Returns the rejections of a key, newest first. Transaction: required. */
  public List<RejectionCount> findByKey(RecordId id) {
    SqlQuery.RowReader<RejectionCount> reader =
        row ->
            new RejectionCount(
                id,
                row.getString(1),
                row.getLong(2),
                row.getString(3),
                row.getTimestamp(4).toInstant(),
                row.getTimestamp(5).toInstant());
    return database.readWithoutWaiting(BY_KEY, reader, id.tenant(), id.key());
  }

  /** Adds the counts in key order, so that two nodes cannot deadlock. Transaction: required. */
  void add(List<RejectionCount> counts) {
    counts.stream()
        .sorted(
            Comparator.comparing((RejectionCount count) -> count.id().encode())
                .thenComparing(RejectionCount::code))
        .forEach(this::addOne);
  }

  private void addOne(RejectionCount count) {
    RecordId id = count.id();
    Timestamp last = Timestamp.from(count.lastAt());
    database.insertIfAbsent(
        INSERT, id.tenant(), id.key(), count.code(), Timestamp.from(count.firstAt()), last);
    database.execute(
        UPDATE, count.times(), count.lastRequest(), last, id.tenant(), id.key(), count.code());
  }
}
