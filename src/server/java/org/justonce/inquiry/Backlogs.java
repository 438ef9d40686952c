package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.accounting.report.MovementSql;
import org.justonce.business.TenantScope;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.SortedQuery;
import org.justonce.order.query.OrderList;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;

/**
 * Counts the items that need an operator's attention, across all nodes. Each query reads few rows
 * beyond those it counts, and waits for no lock. Transaction: required.
 */
@ApplicationScoped
@Transactional
public class Backlogs {

  /** A request that holds its idempotency key for longer counts as stuck. */
  public static final Duration STUCK_KEY_AGE = Duration.ofMinutes(2);

  private static final String AND_EVENT_WAS_IGNORED =
      " AND reason NOT IN ('webhook-missed', 'refund-doubled')";

  private Database database;

  /** For the container. */
  Backlogs() {}

  @Inject
  public Backlogs(Database database) {
    this.database = database;
  }

  /** Counts the refunds and disputes that an operator must assign to parts of their receipts. */
  public Backlog unassignedReversals() {
    return count("told_at", "money_back WHERE unassigned_minor > 0");
  }

  /** Returns a page of the unassigned reversals of the receipts in which the tenant has a part. */
  public List<UnassignedReversal> unassignedReversals(TenantScope tenant, Paging page) {
    String paymentId = TenantTable.visiblePaymentOfReversal(tenant);
    String amount = tenant.isAll() ? "amount_minor" : MovementSql.amountOfTenant("money_back", "?");
    String select =
        "SELECT id, told_at, %s, %s, currency FROM money_back".formatted(paymentId, amount);
    return new SortedQuery(select, "told_at", "amount_minor")
        .withSelectValues(
            tenant.singleTenant().map(name -> List.of(name, name, name)).orElse(List.of()))
        .and("unassigned_minor > 0")
        .and(paymentId + " IS NOT NULL", tenant.singleTenant())
        .read(database, page, UnassignedReversal::read);
  }

  public Backlog pendingApprovals() {
    return count("requested_at", "approval WHERE status = 'WAITING'");
  }

  /** Counts uncaptured payment authorizations that expire within a day. */
  public Backlog expiringAuthorizations() {
    return count("recorded_at", OrderList.expiringHoldsSql(database));
  }

  /** Counts providers whose polling began failing before {@code since} and is still retried. */
  public Backlog failingProviders(Instant since) {
    return count(
        "failing_since",
        "provider_account WHERE failing_since < ? AND next_run_at > ?",
        Timestamp.from(since),
        Timestamp.from(since));
  }

  /** Counts recent payment provider events with a reason code such as {@code webhook-missed}. */
  public Backlog providerEventsWithReason(String reason, Instant since) {
    return count(
        "received_at",
        "provider_event WHERE repeated_at > ? AND reason = ?",
        Timestamp.from(since),
        reason);
  }

  /** Counts messages and inbound webhooks that failed and have not succeeded since. */
  public Backlog failedMessages() {
    return count("failed_at", "message_failure");
  }

  /** Counts payment messages and webhooks that failed after {@code since} and are unresolved. */
  public Backlog failedPayments(Instant since) {
    return count(
        "failed_at",
        "message_failure WHERE failed_at > ? AND (consumer = 'payment-results' OR consumer LIKE 'webhook:%')",
        Timestamp.from(since));
  }

  /** Counts idempotency keys that a request has held for more than {@link #STUCK_KEY_AGE}. */
  public Backlog stuckKeys() {
    Instant now = StoredInstant.now();
    return count(
        "created_at",
        "idempotency_record WHERE lease_until > ? AND created_at < ?",
        Timestamp.from(now),
        Timestamp.from(now.minus(STUCK_KEY_AGE)));
  }

  /** Counts unsent outbox events that an operator has parked, which means held back. */
  public Backlog parkedEvents() {
    return count(
        "parked_at",
        "outbox WHERE parked_at IS NOT NULL AND CASE WHEN sent_at IS NULL THEN 1 ELSE 0 END = 1");
  }

  /** Counts webhook endpoints that are failing or were disabled automatically. */
  public Backlog failingEndpoints() {
    return count(
        "COALESCE(failing_since, off_since)",
        "webhook_endpoint WHERE state IN ('GONE', 'GIVEN_UP') OR state = 'ENABLED' AND failures > 0");
  }

  /** Counts the provider events that were ignored or rejected since the given time. */
  public Backlog ignoredProviderEvents(Instant since) {
    return count(
        "received_at",
        "provider_event WHERE repeated_at > ?" + AND_EVENT_WAS_IGNORED,
        Timestamp.from(since));
  }

  /** Counts inbound webhooks rejected for their signature or timestamp since the given time. */
  public Backlog rejectedWebhooks(Instant since) {
    return count(
        "received_at",
        "provider_event WHERE repeated_at > ? AND reason IN ('wrong-signature', 'wrong-time')",
        Timestamp.from(since));
  }

  /** Returns the ids of the oldest ignored provider events whose body contains the order's id. */
  public List<String> ignoredEventIdsOfOrder(String orderId, Instant since, int limit) {
    String sql =
        "SELECT id FROM provider_event WHERE received_at >= ? AND body LIKE ?"
            + AND_EVENT_WAS_IGNORED
            + " ORDER BY received_at FETCH FIRST "
            + limit
            + " ROWS ONLY";
    return database.readWithoutWaiting(
        sql, row -> row.getString(1), Timestamp.from(since), "%" + orderId + "%");
  }

  private Backlog count(String timeColumn, String fromClause, Object... values) {
    String sql =
        "SELECT COUNT(*), MIN(%s) FROM %s%s"
            .formatted(timeColumn, fromClause, database.withoutWaiting());
    return database
        .read(
            sql, row -> new Backlog(row.getLong(1), StoredInstant.of(row.getTimestamp(2))), values)
        .get(0);
  }
}
