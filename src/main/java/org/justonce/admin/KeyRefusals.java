package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.justonce.idempotency.RecordId;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;

/** How often requests were refused because of their key, on all nodes, as of some seconds ago. */
@ApplicationScoped
@Transactional
public class KeyRefusals {

  /** After the last refusal. */
  static final Duration KEPT = Duration.ofDays(7);

  private static final String UPDATE =
      """
      UPDATE key_refusal SET times = times + ?, last_request = ?, last_at = ?
      WHERE tenant = ? AND idempotency_key = ? AND code = ?""";

  private static final String INSERT =
      """
      INSERT INTO key_refusal (tenant, idempotency_key, code, times, last_request, first_at, last_at)
      VALUES (?, ?, ?, 0, '', ?, ?)""";

  private static final String OF_KEY =
      """
      SELECT code, times, last_request, first_at, last_at FROM key_refusal
      WHERE tenant = ? AND idempotency_key = ? ORDER BY last_at DESC""";

  @Inject private Database database;

  /**
   * The refusals of one key with one problem code.
   *
   * @param request method and path of the last one
   */
  public record Refusals(
      RecordId id, String code, long times, String request, Instant first, Instant last) {

    Refusals plus(Refusals other) {
      Refusals later = other.last.isBefore(last) ? this : other;
      return new Refusals(
          id,
          code,
          times + other.times,
          later.request,
          first.isBefore(other.first) ? first : other.first,
          later.last);
    }
  }

  /** Those of a key, the latest first. Transaction: required. */
  public List<Refusals> of(RecordId id) {
    SqlQuery.RowReader<Refusals> reader =
        row ->
            new Refusals(
                id,
                row.getString(1),
                row.getLong(2),
                row.getString(3),
                row.getTimestamp(4).toInstant(),
                row.getTimestamp(5).toInstant());
    return database.read(
        new SqlQuery<>(OF_KEY + database.withoutWaiting(), reader), id.tenant(), id.key());
  }

  /** Adds them, in an order in which no two nodes wait for one another. Transaction: required. */
  void add(List<Refusals> more) {
    more.stream()
        .sorted(
            Comparator.comparing((Refusals one) -> one.id().encode()).thenComparing(Refusals::code))
        .forEach(this::addOne);
  }

  private void addOne(Refusals one) {
    RecordId id = one.id();
    Timestamp last = Timestamp.from(one.last());
    database.insertIfAbsent(
        INSERT, id.tenant(), id.key(), one.code(), Timestamp.from(one.first()), last);
    database.execute(UPDATE, one.times(), one.request(), last, id.tenant(), id.key(), one.code());
  }
}
