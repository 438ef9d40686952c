package org.justonce.order.query;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.business.TenantScope;
import org.justonce.node.json.Nfc;
import org.justonce.node.paging.ListCursor;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.SortedQuery;
import org.justonce.node.paging.TimeRange;
import org.justonce.node.paging.TimeSlice;
import org.justonce.payment.Decision;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.security.CurrentCaller;
import org.justonce.sql.Identifiers;

/** Lists payments for the admin API and the console. */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class PaymentList {

  /** SQL for payments that need an operator. It has no parameters, to match a partial index. */
  private static final String NEEDS_OPERATOR =
      "status = 'UNAPPLIED' AND reason <> '" + Payment.OTHER_APPLICATION + "'";

  private static final int MAX_NAMES_PER_QUERY = 200;

  private Database database;

  /** For the container. */
  PaymentList() {}

  @Inject
  public PaymentList(Database database) {
    this.database = database;
  }

  /** The ways in which a payment comes to hold no money of its own. */
  public enum Dismissal {
    SPLIT,
    MERGED,
    DISMISSED
  }

  /**
   * The search criteria. A payment must match every field that is not null.
   *
   * @param order the id or the shop's number of an order that the payment has paid or was meant for
   * @param amount in major units, such as 12.90
   * @param otherApplications true lists only payments of other applications on the same provider
   *     account; false hides them when filtering for UNAPPLIED (accepted by no order)
   */
  public record Filter(
      Payment.Status status,
      String provider,
      String providerRef,
      String order,
      BigDecimal amount,
      TimeRange period,
      boolean otherApplications) {}

  /**
   * Returns a page of the matching payments that the caller may see. Transaction: required.
   *
   * @throws ProblemException 400 {@code invalid-parameter} for an invalid cursor
   */
  public List<PaymentView> page(Filter filter, Paging page) {
    return readVisible(
        page,
        () ->
            selectAll()
                .and("status = ?", filter.status())
                .and("reason = ?", filter.otherApplications() ? Payment.OTHER_APPLICATION : null)
                .and(
                    filter.status() == Payment.Status.UNAPPLIED && !filter.otherApplications()
                        ? NEEDS_OPERATOR
                        : null)
                .and("provider = ?", filter.provider())
                .andText("provider_ref IN (?)", filter.providerRef())
                .and(
                    """
            id IN (SELECT p.id FROM payment p WHERE p.order_id = ?
              UNION SELECT p.id FROM payment p WHERE p.claimed_order_id = ?
              UNION SELECT p.id FROM order_reference r, payment p
                WHERE r.reference = ? AND p.order_id = r.order_id
              UNION SELECT p.id FROM order_reference r, payment p
                WHERE r.reference = ? AND p.claimed_order_id = r.order_id)""",
                    Identifiers.inSmallLetters(Nfc.normalize(filter.order())))
                .andAmount(filter.amount())
                .within(filter.period()));
  }

  /** Returns the newest payments of this amount for an unknown order. Transaction: required. */
  public List<PaymentView> findWithUnknownOrder(
      long amountMinor, String currency, TimeRange period, int limit) {
    return readVisible(
        new Paging(Sort.NEWEST, null, limit),
        () ->
            selectAll()
                .and(NEEDS_OPERATOR)
                .and("reason = ?", "order-not-found")
                .and("currency = ?", currency)
                .and("amount_minor = ?", amountMinor)
                .within(period));
  }

  /**
   * Returns the unapplied payments that are meant for any of these order ids or references.
   * Transaction: required.
   */
  public List<PaymentView> unappliedFor(List<String> orderNames) {
    List<PaymentView> found = new ArrayList<>();
    for (int from = 0; from < orderNames.size(); from += MAX_NAMES_PER_QUERY) {
      List<String> names =
          orderNames.subList(from, Math.min(from + MAX_NAMES_PER_QUERY, orderNames.size()));
      found.addAll(
          readVisible(
              new Paging(Sort.OLDEST, null, 10 * MAX_NAMES_PER_QUERY),
              () -> selectAll().and(NEEDS_OPERATOR).and("claimed_order_id IN (?)", names)));
    }
    return found;
  }

  /**
   * Returns a page of committed payments for the admin API, including those of other applications.
   * A client that follows the pages also sees payments that arrive meanwhile, but can miss one that
   * commits late until its next pass. Transaction: required.
   *
   * @param status null for any
   * @param after the last payment of the previous page; null for the first page
   */
  public List<PaymentView> oldestFirst(
      TenantScope tenant, Payment.Status status, ListCursor after, int limit) {
    database.limitStatements();
    return TenantTable.PAYMENT.page(
        database,
        tenant,
        ownership ->
            TimeSlice.oldestFirst(after)
                .applyTo(selectAll().query(), "recorded_at", "id")
                .and(ownership, tenant.singleTenant())
                .and("status = ?", status)
                .committedRows(database, PaymentView::read, limit)
                .stream()
                .map(new TenantMask(database, tenant)::apply)
                .toList(),
        Sort.OLDEST.comparator(),
        limit);
  }

  /**
   * Returns the newest payments that were meant for the order or have paid it, and do not pay it
   * now. They may belong to any tenant. Only the order's history remembers a payment that has been
   * on two other orders since, or that never named this one. Transaction: required.
   */
  public List<PaymentView> strayedFrom(String orderId, int limit) {
    return selectAll()
        .and(
            """
            id IN (SELECT p.id FROM payment p WHERE p.claimed_order_id = ?
            UNION SELECT p.id FROM order_history h, payment p WHERE h.order_id = ? AND h.outcome IN ('APPLIED', 'UNAPPLIED')
            AND COALESCE(h.reason, '') <> 'payment-reference-used' AND p.provider = h.provider AND p.provider_ref = h.provider_ref)
            AND COALESCE(order_id, '') <> ?""",
            orderId)
        .read(database, new Paging(Sort.NEWEST, null, limit), PaymentView::read);
  }

  /**
   * Tells why a payment has the status DISMISSED. A report that is merged within its own receipt
   * has no {@code settled_as}; the first row's confirmation, or its provider's decision, shows the
   * merge. Transaction: required.
   */
  public Dismissal dismissalOf(String paymentId) {
    String sql =
        """
        SELECT CASE WHEN p.split_id = p.id THEN 'SPLIT'
        WHEN p.settled_as IS NOT NULL OR p.reason = 'payment-reference-used' AND (r.claim = 'MERGED' OR p.resolved_by LIKE ?) THEN 'MERGED'
        ELSE 'DISMISSED' END FROM payment p LEFT JOIN payment r ON r.id = p.receipt_id WHERE p.id = ?""";
    return database
        .readWithoutWaiting(
            sql,
            row -> Dismissal.valueOf(row.getString(1).strip()),
            Decision.PROVIDER_PREFIX + "%",
            paymentId)
        .get(0);
  }

  private static SortedQuery selectAll() {
    return new SortedQuery(PaymentView.SELECT, "recorded_at", "COALESCE(amount_minor, -1)");
  }

  private List<PaymentView> readVisible(Paging page, Supplier<SortedQuery> query) {
    TenantScope tenant = CurrentCaller.scope();
    return TenantTable.PAYMENT.page(
        database,
        tenant,
        ownership ->
            query
                .get()
                .and(ownership, tenant.singleTenant())
                .read(database, page, PaymentView::read),
        page.sort().comparator(),
        page.limit());
  }
}
