package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.justonce.application.TenantScope;
import org.justonce.order.value.OrderStatus;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredInstant;

/** The orders that the caller may see as rows of a list. */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class OrderList {

  private static final String SELECT =
      """
      SELECT id, created_at, tenant, reference, status, currency, total_minor, paid_minor,
        refunded_minor, disputed_minor, partial_payments FROM customer_order""";

  private static final Duration RECENT = Duration.ofDays(30);

  @Inject private Database database;

  /**
   * An order.
   *
   * @param reference the shop's number; null for none
   * @param amountMinor its total
   */
  public record Row(
      String id,
      Instant at,
      String tenant,
      String reference,
      OrderStatus status,
      String currency,
      Long amountMinor,
      long paidMinor,
      long refundedMinor,
      long disputedMinor,
      boolean takesParts)
      implements Sort.Row {}

  /**
   * Which orders are wanted: those that meet all that is not null.
   *
   * @param providerRef of a payment that has paid the order, or names it
   * @param total as people write it
   */
  public record Filter(
      TenantScope tenant,
      OrderStatus status,
      String reference,
      String providerRef,
      BigDecimal total,
      Span span) {}

  /**
   * A page of them. Transaction: required.
   *
   * @throws ProblemException 400 {@code invalid-parameter} for a cursor that is none
   */
  public List<Row> page(Filter filter, Paging page) {
    return all()
        .and("tenant = ?", filter.tenant().only())
        .and("status = ?", filter.status())
        .andText(
            "id IN (SELECT r.order_id FROM order_reference r WHERE r.reference IN (?))",
            filter.reference())
        .andText(
            "id IN (SELECT COALESCE(p.order_id, p.claimed_order_id) FROM payment p WHERE p.provider_ref IN (?))",
            filter.providerRef())
        .andAmount(filter.total())
        .within(filter.span())
        .read(database, page, OrderList::row);
  }

  /**
   * The newest orders that wait for exactly this amount. Transaction: required.
   *
   * @param limit at least 1
   */
  public List<Row> waitingFor(long amountMinor, String currency, int limit) {
    return all()
        .and("status = ?", OrderStatus.INVENTORY_RESERVED)
        .and("currency = ?", currency)
        .and("total_minor - COALESCE(paid_minor, 0) = ?", amountMinor)
        .read(database, new Paging(Sort.NEWEST, null, limit), OrderList::row);
  }

  /**
   * Those of which more has gone back or is disputed than was paid, with a refund or dispute in the
   * last 30 days. Transaction: required.
   */
  public List<Row> overdrawn(Paging page) {
    return all()
        .and(
            """
            id IN (SELECT b.order_id FROM money_back b WHERE b.told_at > ?) AND refunded_minor + disputed_minor
              > COALESCE(paid_minor, CASE WHEN status = 'PAID' THEN total_minor ELSE 0 END)""",
            Timestamp.from(StoredInstant.now().minus(RECENT)))
        .read(database, page, OrderList::row);
  }

  /** The orders with this id, or else with this number of a shop. Transaction: required. */
  public List<Row> named(String text, int limit) {
    Paging page = new Paging(Sort.NEWEST, null, limit);
    List<Row> byId =
        all().and("id = ?", Identifiers.inSmallLetters(text)).read(database, page, OrderList::row);
    return byId.isEmpty()
        ? page(new Filter(TenantScope.ALL, null, text, null, null, Span.ALWAYS), page)
        : byId;
  }

  private static Selection all() {
    return new Selection(SELECT, "created_at", "total_minor").visible(Owned.CUSTOMER_ORDER);
  }

  private static Row row(ResultSet row) throws SQLException {
    OrderStatus status = OrderStatus.valueOf(row.getString("status"));
    long total = row.getLong("total_minor");
    return new Row(
        row.getString("id"),
        row.getTimestamp("created_at").toInstant(),
        row.getString("tenant"),
        row.getString("reference"),
        status,
        row.getString("currency"),
        total,
        Objects.requireNonNullElse(
            row.getObject("paid_minor", Long.class), status == OrderStatus.PAID ? total : 0),
        row.getLong("refunded_minor"),
        row.getLong("disputed_minor"),
        row.getInt("partial_payments") == 1);
  }
}
