package org.justonce.provider.reconcile;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.justonce.dialect.SqlQuery;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.provider.Backoff;
import org.justonce.setting.Setting;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/**
 * The queue of provider work that all nodes share. Each item has its own claim, attempts and
 * backoff, and is deleted when it is done. An item may run twice, for example when its claim
 * expires, so its work must be idempotent.
 *
 * <p>Transaction: a new one, unless a method is annotated otherwise.
 *
 * <p>Source: modelled on how the db-scheduler library claims its task executions.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class WorkItemStore {

  /** An item that has failed for longer is shown to operators. */
  private static final Duration STUCK_AFTER = Duration.ofMinutes(5);

  /** A claim lasts as long as the three provider calls of an attempt may take. */
  private static final Duration CLAIM_TIME =
      Duration.parse(Setting.MAX_PROVIDER_TIMEOUT).multipliedBy(3);

  private static final int MAX_INSERTS = 2000;

  /** A claim tries this many of the oldest items, since other threads compete for them. */
  private static final int MAX_CLAIM_CANDIDATES = 32;

  private static final String BY_KEY = "provider = ? AND kind = ? AND subject = ?";

  private Database database;

  /** For the container. */
  public WorkItemStore() {}

  @Inject
  WorkItemStore(Database database) {
    this.database = database;
  }

  /**
   * The backlog of a lane, which is one provider's part of the queue.
   *
   * @param due the number of items that wait for a thread
   * @param oldestWait how long the oldest due item has waited; zero for none
   * @param stuck the number of items that have been failing for five minutes
   * @param stuckSince when the oldest stuck item began to fail; null for none
   */
  public record Backlog(long due, Duration oldestWait, long stuck, Instant stuckSince) {}

  /** Adds up to 2,000 items that the lane lacks. The query selects their kinds and target ids. */
  @Transactional(Transactional.TxType.MANDATORY)
  void add(String lane, String dueQuery, Object... values) {
    String query =
        """
        SELECT d.kind, d.subject FROM (%s) d (kind, subject) WHERE NOT EXISTS (
          SELECT 1 FROM work_item w WHERE w.provider = ? AND w.kind = d.kind AND w.subject = d.subject)"""
                .formatted(dueQuery)
            + database.firstRows(MAX_INSERTS)
            + database.withoutWaiting();
    Object[] parameters = Arrays.copyOf(values, values.length + 1);
    parameters[values.length] = lane;
    SqlQuery<List<String>> missing =
        new SqlQuery<>(query, row -> List.of(row.getString(1).strip(), row.getString(2)));
    // All nodes insert in the same order, to avoid deadlocks.
    database.read(missing, parameters).stream()
        .sorted(Comparator.comparing(List::toString))
        .forEach(
            item ->
                database.insertIfAbsent(
                    "INSERT INTO work_item (provider, kind, subject, due_at, attempts) VALUES (?, ?, ?, %s, 0)"
                        .formatted(database.now()),
                    lane,
                    item.get(0),
                    item.get(1)));
  }

  /**
   * Claims the item that has waited longest, unless the provider is paused. Exactly one of several
   * concurrent threads wins an item.
   *
   * @param mayRetry false to claim only an item that was never attempted
   */
  Optional<WorkItem> claim(String lane, boolean mayRetry) {
    String now = database.now();
    List<WorkItem> due =
        read(
            """
            due_at <= %1$s%2$s AND NOT EXISTS (
              SELECT 1 FROM provider_account a WHERE a.provider = work_item.provider AND a.next_run_at > %1$s)
            ORDER BY due_at"""
                .formatted(now, mayRetry ? "" : " AND attempts = 0"),
            lane,
            MAX_CLAIM_CANDIDATES);
    String claimToken = Identifiers.next();
    String update =
        "UPDATE work_item SET owner = ?, attempts = attempts + 1, due_at = %s WHERE %s"
            .formatted(
                database.nowPlus(CLAIM_TIME),
                database.unlocked(
                    "work_item",
                    "provider, kind, subject",
                    BY_KEY + " AND attempts = ? AND due_at <= " + now));
    for (WorkItem item : due) {
      if (database.execute(
              update, claimToken, lane, item.kind().name(), item.targetId(), item.attempts())
          == 1) {
        return Optional.of(
            new WorkItem(
                lane,
                item.kind(),
                item.targetId(),
                claimToken,
                item.attempts() + 1,
                item.failingSince(),
                item.failure(),
                item.dueAt()));
      }
    }
    return Optional.empty();
  }

  /** Deletes a finished item, unless another thread has taken over the claim. */
  void complete(WorkItem item) {
    database.execute(
        "DELETE FROM work_item WHERE " + BY_KEY + " AND owner = ?",
        item.lane(),
        item.kind().name(),
        item.targetId(),
        item.claimToken());
  }

  /** Schedules a retry after the backoff, unless another thread has taken over the claim. */
  void fail(WorkItem item, String failure) {
    database.execute(
        """
        UPDATE work_item SET owner = NULL, failure = ?, failing_since = COALESCE(failing_since, %s), due_at = %s
        WHERE %s AND owner = ?"""
            .formatted(database.now(), database.nowPlus(Backoff.after(item.attempts())), BY_KEY),
        Log.line(failure),
        item.lane(),
        item.kind().name(),
        item.targetId(),
        item.claimToken());
  }

  /** Makes the lane's failed items due at once, without waiting for their backoff. */
  void retryNow(String lane) {
    database.execute(
        "UPDATE work_item SET due_at = %s WHERE provider = ? AND owner IS NULL AND attempts > 0"
            .formatted(database.now()),
        lane);
  }

  /** Whether the last attempt of some item has failed. */
  boolean hasFailures(String lane) {
    return !read("failure IS NOT NULL", lane, 1).isEmpty();
  }

  /** Transaction: required. */
  @Transactional
  public Backlog backlog(String lane) {
    String query =
        """
        SELECT COUNT(CASE WHEN due_at <= %1$s THEN 1 END), MIN(due_at), COUNT(CASE WHEN failing_since <= %2$s THEN 1 END),
          MIN(CASE WHEN failing_since <= %2$s THEN failing_since END)
        FROM work_item WHERE provider = ?%3$s"""
            .formatted(
                database.now(), database.nowPlus(STUCK_AFTER.negated()), database.withoutWaiting());
    SqlQuery<Backlog> counts =
        new SqlQuery<>(
            query,
            row ->
                new Backlog(
                    row.getLong(1),
                    row.getLong(1) == 0 ? Duration.ZERO : since(row.getTimestamp(2)),
                    row.getLong(3),
                    StoredInstant.of(row.getTimestamp(4))));
    return database.read(counts, lane).get(0);
  }

  private static Duration since(Timestamp time) {
    Duration elapsed = Duration.between(time.toInstant(), StoredInstant.now());
    return elapsed.isNegative() ? Duration.ZERO : elapsed;
  }

  /** The stuck items, longest failing first. Transaction: required. */
  @Transactional
  public List<WorkItem> stuckItems(String lane, int limit) {
    return read(
        "failing_since <= " + database.nowPlus(STUCK_AFTER.negated()) + " ORDER BY failing_since",
        lane,
        limit);
  }

  private List<WorkItem> read(String condition, String lane, int limit) {
    return database.readWithoutWaiting(
        "SELECT kind, subject, owner, attempts, failing_since, failure, due_at FROM work_item WHERE provider = ? AND "
            + condition
            + database.firstRows(limit),
        row ->
            new WorkItem(
                lane,
                WorkItem.Kind.valueOf(row.getString(1)),
                row.getString(2),
                row.getString(3),
                row.getInt(4),
                StoredInstant.of(row.getTimestamp(5)),
                row.getString(6),
                row.getTimestamp(7).toInstant()),
        lane);
  }
}
