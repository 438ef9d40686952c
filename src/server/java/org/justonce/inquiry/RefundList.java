package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.accounting.report.MovementSql;
import org.justonce.business.TenantScope;
import org.justonce.node.paging.TimeSlice;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.refund.RefundView;
import org.justonce.refund.request.RefundService;
import org.justonce.sql.ListQuery;

/** Lists refunds for the console: those requested in Justonce, and those made at a provider. */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class RefundList {

  private static final String SELECT =
      """
      SELECT id, order_id, state, %s, currency, reason, provider, provider_ref, back_ref, told_at,
        CASE WHEN unassigned_minor IS NULL THEN payment_id ELSE %s END FROM money_back""";

  /** A subquery for each row keeps PostgreSQL from reading all requests for an anti-join. */
  private static final String IS_UNREQUESTED_REFUND =
      """
      kind = 'REFUND' AND (SELECT COUNT(*) FROM refund r
      WHERE r.provider = money_back.provider AND r.back_ref = money_back.back_ref) = 0
      AND (SELECT COUNT(*) FROM refund r WHERE r.reversal_id = money_back.id) = 0 AND back_ref NOT LIKE '%s'"""
          .formatted("%" + PaymentReversalFact.WITHDRAWN + "%");

  /**
   * Unlike the table's general rule of ownership, this lets a small tenant's query begin at its
   * orders.
   */
  private static final String IS_OF_TENANTS_ORDER =
      "order_id IN (SELECT own.id FROM customer_order own WHERE own.tenant = ?)";

  private static final Comparator<Row> NEWEST_FIRST =
      Comparator.comparing(
              Row::refund,
              Comparator.comparing(RefundView::requestedAt).thenComparing(RefundView::id))
          .reversed();

  private Database database;
  private RefundService requests;

  /** For the container. */
  RefundList() {}

  @Inject
  public RefundList(Database database, RefundService requests) {
    this.database = database;
    this.requests = requests;
  }

  /**
   * A refund. One that was not requested has the time of its first report, and the tenant's share
   * as its amount.
   *
   * @param paymentId a payment whose page shows a refund that was not requested; null for none
   */
  public record Row(RefundView refund, boolean isRequested, String paymentId) {}

  /**
   * Returns a page of refunds; a null status matches all. Transaction: required.
   *
   * @param slice must be newest first, unless the status is pending
   */
  public List<Row> page(TenantScope tenant, RefundStatus status, TimeSlice slice, int limit) {
    List<Row> requested =
        requests.list(tenant, status, slice, limit).stream()
            .map(refund -> new Row(refund, true, null))
            .toList();
    if (status == RefundStatus.PENDING) {
      return requested;
    }
    // Where all refunds are requested, a search without this bound would read them all.
    Instant oldest =
        requested.size() < limit ? null : requested.get(limit - 1).refund().requestedAt();
    String amount = tenant.isAll() ? "amount_minor" : MovementSql.amountOfTenant("money_back", "?");
    Function<String, List<Row>> unrequested =
        ownership ->
            slice
                .applyTo(select(tenant, amount), "told_at", "id")
                .and("told_at >= ?", oldest)
                .and("state = ?", status)
                .and(ownership, tenant.singleTenant())
                .and(amount + " > 0", tenant.singleTenant())
                .and(IS_UNREQUESTED_REFUND)
                .and(MovementSql.excludeOtherApplications("money_back"))
                .rows(database, RefundList::row, limit);
    List<Row> withoutOrder =
        TenantTable.MONEY_BACK.page(
            database,
            tenant,
            own -> tenant.isAll() ? List.of() : unrequested.apply("order_id IS NULL AND " + own),
            NEWEST_FIRST,
            limit);
    return Stream.of(requested, unrequested.apply(IS_OF_TENANTS_ORDER), withoutOrder)
        .flatMap(List::stream)
        .sorted(NEWEST_FIRST)
        .limit(limit)
        .toList();
  }

  private static ListQuery select(TenantScope tenant, String amount) {
    return new ListQuery(SELECT.formatted(amount, TenantTable.visiblePaymentOfReversal(tenant)))
        .andAll(
            null,
            tenant.singleTenant().map(name -> Collections.nCopies(3, name)).orElse(List.of()));
  }

  private static Row row(ResultSet row) throws SQLException {
    Instant at = row.getTimestamp(10).toInstant();
    RefundView refund =
        new RefundView(
            row.getString(1),
            row.getString(2),
            RefundStatus.valueOf(row.getString(3)),
            row.getLong(4),
            row.getString(5),
            row.getString(6),
            null,
            List.of(),
            row.getString(7),
            row.getString(8),
            row.getString(9),
            row.getString(7),
            null,
            null,
            false,
            at,
            at,
            null,
            null,
            null);
    return new Row(refund, false, row.getString(11));
  }
}
