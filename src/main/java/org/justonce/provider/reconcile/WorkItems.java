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
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.Log;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;
import org.justonce.provider.Backoff;
import org.justonce.setting.Setting;

/**
 * The stored work of all nodes. Each item has its own claim, attempts and backoff, and is deleted
 * when it is done. An item may run twice, as when its claim runs out, so its work must allow that.
 *
 * <p>Transaction: a new one.
 *
 * <p>Source: the executions of db-scheduler.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class WorkItems {

  /** An item that has failed for longer is shown to operators. */
  private static final Duration STUCK = Duration.ofMinutes(5);

  /** As long as the three calls of an attempt may take. */
  private static final Duration CLAIM =
      Duration.parse(Setting.LONGEST_PROVIDER_TIMEOUT).multipliedBy(3);

  private static final int MOST_ADDED = 2000;

  /** So many of the first items are tried, since other threads claim some of them meanwhile. */
  private static final int CANDIDATES = 32;

  private static final String KEY = "provider = ? AND kind = ? AND subject = ?";

  private Database database;

  /** For the container. */
  public WorkItems() {}

  @Inject
  WorkItems(Database database) {
    this.database = database;
  }

  /**
   * How a lane stands.
   *
   * @param due items that wait for a thread
   * @param oldestWait of those; zero for none
   * @param stuck items that have failed for five minutes
   * @param stuckSince null for none
   */
  public record Backlog(long due, Duration oldestWait, long stuck, Instant stuckSince) {}

  /**
   * Stores the items that the lane does not have yet.
   *
   * @param wanted SQL for their kind and subject
   */
  @Transactional(Transactional.TxType.MANDATORY)
  void add(String lane, String wanted, Object... values) {
    String query =
        """
        SELECT d.kind, d.subject FROM (%s) d (kind, subject) WHERE NOT EXISTS (
          SELECT 1 FROM work_item w WHERE w.provider = ? AND w.kind = d.kind AND w.subject = d.subject)"""
                .formatted(wanted)
            + database.firstRows(MOST_ADDED)
            + database.withoutWaiting();
    Object[] all = Arrays.copyOf(values, values.length + 1);
    all[values.length] = lane;
    SqlQuery<List<String>> missing =
        new SqlQuery<>(query, row -> List.of(row.getString(1).strip(), row.getString(2)));
    // in one order on all nodes, whose inserts wait for each other
    database.read(missing, all).stream()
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
   * Claims the item that has waited longest, unless the provider is paused. Of threads that want an
   * item, one gets it. An account with an owner is not paused, but leased by a node of release
   * 1.0.0.
   *
   * @param mayRetry false for an item's first attempt only
   */
  Optional<WorkItem> claim(String lane, boolean mayRetry) {
    String now = database.now();
    List<WorkItem> due =
        read(
            """
            due_at <= %1$s%2$s AND NOT EXISTS (
              SELECT 1 FROM provider_account a WHERE a.provider = work_item.provider AND a.owner IS NULL AND a.next_run_at > %1$s)
            ORDER BY due_at"""
                .formatted(now, mayRetry ? "" : " AND attempts = 0"),
            lane,
            CANDIDATES);
    String owner = Identifiers.next();
    String update =
        "UPDATE work_item SET owner = ?, attempts = attempts + 1, due_at = %s WHERE %s"
            .formatted(
                database.nowPlus(CLAIM),
                database.unlocked(
                    "work_item",
                    "provider, kind, subject",
                    KEY + " AND attempts = ? AND due_at <= " + now));
    for (WorkItem one : due) {
      if (database.execute(update, owner, lane, one.kind().name(), one.subject(), one.attempts())
          == 1) {
        return Optional.of(
            new WorkItem(
                lane,
                one.kind(),
                one.subject(),
                owner,
                one.attempts() + 1,
                one.failingSince(),
                one.failure(),
                one.dueAt()));
      }
    }
    return Optional.empty();
  }

  /** Does nothing when another thread has taken the claim over. */
  void complete(WorkItem item) {
    database.execute(
        "DELETE FROM work_item WHERE " + KEY + " AND owner = ?",
        item.lane(),
        item.kind().name(),
        item.subject(),
        item.owner());
  }

  /** Has it retried after its backoff, unless another thread has taken the claim over. */
  void fail(WorkItem item, String failure) {
    database.execute(
        """
        UPDATE work_item SET owner = NULL, failure = ?, failing_since = COALESCE(failing_since, %s), due_at = %s
        WHERE %s AND owner = ?"""
            .formatted(database.now(), database.nowPlus(Backoff.after(item.attempts())), KEY),
        Log.line(failure),
        item.lane(),
        item.kind().name(),
        item.subject(),
        item.owner());
  }

  /** Ends the backoffs of a lane. */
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
                database.now(), database.nowPlus(STUCK.negated()), database.withoutWaiting());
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
    Duration passed = Duration.between(time.toInstant(), StoredInstant.now());
    return passed.isNegative() ? Duration.ZERO : passed;
  }

  /** Those that have failed longest first. Transaction: required. */
  @Transactional
  public List<WorkItem> stuck(String lane, int limit) {
    return read(
        "failing_since <= " + database.nowPlus(STUCK.negated()) + " ORDER BY failing_since",
        lane,
        limit);
  }

  private List<WorkItem> read(String condition, String lane, int limit) {
    return database.read(
        new SqlQuery<>(
            "SELECT kind, subject, owner, attempts, failing_since, failure, due_at FROM work_item WHERE provider = ? AND "
                + condition
                + database.firstRows(limit)
                + database.withoutWaiting(),
            row ->
                new WorkItem(
                    lane,
                    WorkItem.Kind.valueOf(row.getString(1)),
                    row.getString(2),
                    row.getString(3),
                    row.getInt(4),
                    StoredInstant.of(row.getTimestamp(5)),
                    row.getString(6),
                    row.getTimestamp(7).toInstant())),
        lane);
  }
}
