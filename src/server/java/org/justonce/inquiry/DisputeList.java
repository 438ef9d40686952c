package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.accounting.report.MovementSql;
import org.justonce.business.TenantScope;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.SortedQuery;
import org.justonce.node.paging.TimeRange;
import org.justonce.payment.receipt.ReferenceLinks;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.security.CurrentCaller;
import org.justonce.sql.StoredInstant;

/** Lists payment disputes for the console. They share the table money_back with refunds. */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class DisputeList {

  /** A dispute without an order id, such as one in another currency, uses its payment's order. */
  private static final String SELECT =
      """
      SELECT id, told_at, provider, back_ref, COALESCE(order_id, CASE WHEN unassigned_minor IS NULL THEN %s END),
        %%s, currency, state, due_by, reason FROM money_back"""
          .formatted(ReferenceLinks.ofPayment("pay.order_id", "money_back"));

  private static final int MAX_PER_ORDER = 100;

  private Database database;

  /** For the container. */
  DisputeList() {}

  @Inject
  public DisputeList(Database database) {
    this.database = database;
  }

  public enum State {
    OPEN,
    WON,
    LOST
  }

  /** A dispute; {@code at} is its first report. Order id, due date and reason may be null. */
  public record Row(
      String id,
      Instant at,
      String provider,
      String disputeRef,
      String order,
      Long amountMinor,
      String currency,
      State state,
      Instant dueBy,
      String reason)
      implements Sort.Row {}

  /** Returns a page of disputes; a null state matches all. Transaction: required. */
  public List<Row> page(TenantScope tenant, State state, TimeRange period, Paging page) {
    return readVisible(
        tenant,
        page,
        () ->
            select(tenant, Optional.empty())
                .and("kind = 'DISPUTE' AND " + MovementSql.excludeOtherApplications("money_back"))
                .and("state = ?", state)
                .within(period));
  }

  /** Returns up to 100 disputes of an order, oldest first. Transaction: required. */
  public List<Row> ofOrder(String orderId) {
    return readVisible(
        CurrentCaller.scope(),
        new Paging(Sort.OLDEST, null, MAX_PER_ORDER),
        () ->
            select(CurrentCaller.scope(), Optional.of(orderId))
                .and("kind = 'DISPUTE'")
                .and(
                    """
            id IN (SELECT d.id FROM money_back d WHERE d.order_id = ?
              UNION SELECT s.reversal_id FROM reversal_share s WHERE s.order_id = ?
              UNION SELECT d.id FROM payment p, money_back d WHERE p.order_id = ? AND %s AND d.unassigned_minor IS NULL
              UNION SELECT d.id FROM payment p, money_back d WHERE p.order_id = ? AND %s AND d.unassigned_minor IS NULL
              UNION SELECT d.id FROM payment p, money_back d WHERE p.order_id = ? AND d.payment_id = COALESCE(p.receipt_id, p.id)
                AND (d.unassigned_minor > 0 OR d.currency <> p.currency))"""
                        .formatted(ReferenceLinks.joins("p", "d").toArray()),
                    orderId));
  }

  /**
   * The amount of a divided dispute is the order's share, or else what the tenant may see of it.
   */
  private static SortedQuery select(TenantScope tenant, Optional<String> orderId) {
    String visible =
        tenant.isAll() ? "amount_minor" : MovementSql.amountOfTenant("money_back", "?");
    String share = MovementSql.sumOfShares("money_back", "p.order_id = ?");
    String amount = orderId.isEmpty() ? visible : "COALESCE(%s, %s)".formatted(share, visible);
    return new SortedQuery(SELECT.formatted(amount), "told_at", "amount_minor")
        .withSelectValues(
            Stream.of(orderId, tenant.singleTenant(), tenant.singleTenant())
                .flatMap(Optional::stream)
                .toList());
  }

  private List<Row> readVisible(TenantScope tenant, Paging page, Supplier<SortedQuery> query) {
    return TenantTable.MONEY_BACK.page(
        database,
        tenant,
        tenantCondition ->
            query
                .get()
                .and(tenantCondition, tenant.singleTenant())
                .read(database, page, DisputeList::row),
        page.sort().comparator(),
        page.limit());
  }

  private static Row row(ResultSet row) throws SQLException {
    return new Row(
        row.getString(1),
        row.getTimestamp(2).toInstant(),
        row.getString(3),
        row.getString(4),
        row.getString(5),
        row.getLong(6),
        row.getString(7),
        State.valueOf(row.getString(8)),
        StoredInstant.of(row.getTimestamp(9)),
        row.getString(10));
  }
}
