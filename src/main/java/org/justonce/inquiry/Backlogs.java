package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.justonce.order.report.Movements;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;

/**
 * Counts what is wrong or waits on all nodes. It reads little more than what it counts, and waits
 * for no lock.
 *
 * <p>Transaction: required.
 */
@ApplicationScoped
@Transactional
public class Backlogs {

  /** A request that holds its key for longer counts as stuck. */
  public static final Duration LONGEST_HOLD = Duration.ofMinutes(2);

  private static final String WITHOUT_EFFECT =
      " AND reason NOT IN ('webhook-missed', 'refund-doubled')";

  private Database database;

  /** For the container. */
  Backlogs() {}

  @Inject
  public Backlogs(Database database) {
    this.database = database;
  }

  /** Payments of ours that no order has taken. */
  public Backlog unappliedPayments() {
    return count("recorded_at", "payment WHERE " + PaymentList.WAITING);
  }

  /** Requests that wait for a second person. */
  public Backlog approvals() {
    return count("requested_at", "approval WHERE status = 'WAITING'");
  }

  /** Holds that are not captured, and lapse within a day. */
  public Backlog lapsingAuthorizations() {
    return count("recorded_at", lapsing(database));
  }

  /**
   * SQL for their rows {@code h}. One without a deadline is taken to last a week, as most cards do.
   */
  static String lapsing(Database database) {
    return """
        payment_authorization h WHERE h.due_at IS NOT NULL AND h.status IN ('HELD', 'CAPTURING')
        AND (h.capture_before <= %s OR h.capture_before IS NULL AND h.recorded_at <= %s)"""
        .formatted(database.nowPlus(Duration.ofDays(1)), database.nowPlus(Duration.ofDays(-6)));
  }

  /** Disputes that are not decided. */
  public Backlog openDisputes() {
    return count("told_at", "money_back b WHERE state = 'OPEN' AND " + Movements.isOurs("b"));
  }

  /** Providers whose reconciliation has failed since then at least, and is still tried. */
  public Backlog failingProviders(Instant since) {
    return count(
        "failing_since",
        "provider_account WHERE failing_since < ? AND next_run_at > ?",
        Timestamp.from(since),
        Timestamp.from(since));
  }

  /** Events of providers since then that were kept for this reason. */
  public Backlog keptEvents(String reason, Instant since) {
    return count(
        "received_at",
        "provider_event WHERE repeated_at > ? AND reason = ?",
        Timestamp.from(since),
        reason);
  }

  /** Messages and callbacks that have failed, and not taken effect since. */
  public Backlog failedMessages() {
    return count("failed_at", "message_failure");
  }

  /** Payment results and callbacks that have failed since then, and not taken effect. */
  public Backlog failedPayments(Instant since) {
    return count(
        "failed_at",
        "message_failure WHERE failed_at > ? AND (consumer = 'payment-results' OR consumer LIKE 'webhook:%')",
        Timestamp.from(since));
  }

  /** Leased keys that are held for more than {@link #LONGEST_HOLD}. */
  public Backlog stuckKeys() {
    Instant now = StoredInstant.now();
    return count(
        "created_at",
        "idempotency_record WHERE lease_until > ? AND created_at < ?",
        Timestamp.from(now),
        Timestamp.from(now.minus(LONGEST_HOLD)));
  }

  /** Events that operators keep back. */
  public Backlog parkedEvents() {
    return count(
        "parked_at",
        "outbox WHERE parked_at IS NOT NULL AND CASE WHEN sent_at IS NULL THEN 1 ELSE 0 END = 1");
  }

  /** Webhook endpoints that fail, or that this application has switched off. */
  public Backlog troubledEndpoints() {
    return count(
        "COALESCE(failing_since, off_since)",
        "webhook_endpoint WHERE state IN ('GONE', 'GIVEN_UP') OR state = 'ENABLED' AND failures > 0");
  }

  /** What providers have sent since then and nobody has understood. */
  public Backlog providerEvents(Instant since) {
    return count(
        "received_at",
        "provider_event WHERE repeated_at > ?" + WITHOUT_EFFECT,
        Timestamp.from(since));
  }

  /** Callbacks since then that were refused for their signature or its time. */
  public Backlog refusedCallbacks(Instant since) {
    return count(
        "received_at",
        "provider_event WHERE repeated_at > ? AND reason IN ('wrong-signature', 'wrong-time')",
        Timestamp.from(since));
  }

  /** The ids of the first provider events since then that have the order's id in their body. */
  public List<String> providerEventsNaming(String orderId, Instant since, int limit) {
    String sql =
        "SELECT id FROM provider_event WHERE received_at >= ? AND body LIKE ?"
            + WITHOUT_EFFECT
            + " ORDER BY received_at FETCH FIRST "
            + limit
            + " ROWS ONLY";
    return database.read(
        new SqlQuery<>(sql + database.withoutWaiting(), row -> row.getString(1)),
        Timestamp.from(since),
        "%" + orderId + "%");
  }

  private Backlog count(String time, String rows, Object... values) {
    String sql =
        "SELECT COUNT(*), MIN(%s) FROM %s%s".formatted(time, rows, database.withoutWaiting());
    return database
        .read(
            new SqlQuery<>(
                sql, row -> new Backlog(row.getLong(1), StoredInstant.of(row.getTimestamp(2)))),
            values)
        .get(0);
  }
}
