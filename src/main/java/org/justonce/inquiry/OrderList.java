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
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.justonce.application.TenantScope;
import org.justonce.order.search.MetadataIndex;
import org.justonce.order.value.OrderStatus;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.ListQuery;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredInstant;
import org.justonce.security.CurrentCaller;

/** The orders that the caller may see as rows of a list. */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class OrderList {

  private static final String SELECT =
      """
      SELECT id, created_at, tenant, reference, status, currency, total_minor, paid_minor,
        refunded_minor, disputed_minor, partial_payments, authorization_status, due_at FROM customer_order""";

  private static final Duration RECENT = Duration.ofDays(30);

  /** Of the ids in one statement. */
  private static final int IDS_AT_ONCE = 500;

  @Inject private Database database;
  @Inject private MetadataIndex index;

  /** The statuses of an order, and what may have become of its money. */
  public enum State {
    INVENTORY_RESERVED,
    PAID,
    CANCELLED,
    EXPIRED,
    REFUNDED,
    DISPUTED,
    OVERDUE,
    HELD,
    LAPSING;

    /** Whether few orders have it, so that the index of totals would lead to many others. */
    public boolean isRare() {
      return this != PAID;
    }

    /** Whether only unpaid orders have it, of which there are never many. */
    public boolean isUnpaid() {
      return this == INVENTORY_RESERVED || this == OVERDUE || this == HELD || this == LAPSING;
    }

    /** Without parameters, so that any plan can use the partial indexes. */
    private String condition(Database database) {
      return switch (this) {
        case REFUNDED -> "refunded_minor > 0";
        case DISPUTED -> "disputed_minor > 0";
        case OVERDUE -> "status = 'INVENTORY_RESERVED' AND due_at <= CURRENT_TIMESTAMP";
        case HELD -> "authorization_status IN ('HELD', 'CAPTURING')";
        case LAPSING -> "id IN (SELECT h.order_id FROM " + Backlogs.lapsing(database) + ")";
        default -> "status = '" + name() + "'";
      };
    }
  }

  /**
   * An order.
   *
   * @param reference the shop's number; null for none
   * @param amountMinor its total
   * @param marks what stands beside the status of an unpaid one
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
      boolean takesParts,
      List<String> marks)
      implements Sort.Row {}

  /**
   * Which orders are wanted: those that meet all that is not null.
   *
   * @param providerRef of a payment that has paid the order, or names it
   * @param total as people write it
   * @param metadata a value under a searchable key
   */
  public record Filter(
      TenantScope tenant,
      State state,
      String reference,
      String providerRef,
      BigDecimal total,
      String metadata,
      Span span) {}

  /**
   * A page of them. Transaction: required.
   *
   * @throws ProblemException 400 {@code invalid-parameter} for a cursor that is none
   */
  public List<Row> page(Filter filter, Paging page) {
    if (filter.total() == null || (filter.state() != null && filter.state().isRare())) {
      return matching(filter).andAmount(filter.total()).read(database, page, OrderList::row);
    }
    database.limitStatements();
    TenantScope own = CurrentCaller.scope();
    return new OrderTotals(database)
        .ranges(filter.total(), own.isAll() ? filter.tenant() : own).stream()
            .map(
                range ->
                    matching(filter)
                        .and("total_minor = ?", range.totalMinor())
                        .and("currency = ?", range.currency())
                        .and("tenant = ?", range.tenant()))
            .flatMap(selection -> selection.read(database, page, OrderList::row).stream())
            .sorted(page.sort().comparator())
            .limit(page.limit())
            .toList();
  }

  /** A tenant's newest orders with this value under one searchable key. Transaction: required. */
  public List<Row> withMetadata(String tenant, String key, String value, int limit) {
    return all()
        .and("tenant = ?", tenant)
        .andMetadata(new MetadataIndex(key), value)
        .read(database, new Paging(Sort.NEWEST, null, limit), OrderList::row);
  }

  /** The orders with these ids, by id; unknown ones are left out. Transaction: required. */
  public Map<String, Row> byId(Collection<String> ids) {
    List<String> possible =
        ids.stream().filter(Objects::nonNull).filter(Identifiers::isWellFormed).distinct().toList();
    Map<String, Row> found = new HashMap<>();
    for (int from = 0; from < possible.size(); from += IDS_AT_ONCE) {
      new ListQuery(SELECT)
          .and("id IN (?)", possible.subList(from, Math.min(from + IDS_AT_ONCE, possible.size())))
          .rows(database, OrderList::row, IDS_AT_ONCE)
          .forEach(row -> found.put(row.id(), row));
    }
    found.values().removeIf(row -> !CurrentCaller.scope().includes(row.tenant()));
    return found;
  }

  /** The references of those of the orders that have one, by id. Transaction: required. */
  public Map<String, String> references(Collection<String> ids) {
    Map<String, String> references = new HashMap<>();
    byId(ids).forEach((id, row) -> references.put(id, row.reference()));
    references.values().removeIf(Objects::isNull);
    return references;
  }

  private Selection matching(Filter filter) {
    return all()
        .and("tenant = ?", filter.tenant().only())
        .and(filter.state() == null ? null : filter.state().condition(database))
        .andText(
            "id IN (SELECT r.order_id FROM order_reference r WHERE r.reference IN (?))",
            filter.reference())
        .andText(
            "id IN (SELECT COALESCE(p.order_id, p.claimed_order_id) FROM payment p WHERE p.provider_ref IN (?))",
            filter.providerRef())
        .andMetadata(index, filter.metadata())
        .within(filter.span());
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
        ? page(new Filter(TenantScope.ALL, null, text, null, null, null, Span.ALWAYS), page)
        : byId;
  }

  /** A sort by amount must not walk the index of totals, which has the orders of all time. */
  private static Selection all() {
    return new Selection(SELECT, "created_at", "total_minor + 0")
        .and("tenant = ?", CurrentCaller.scope().only());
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
        row.getInt("partial_payments") == 1,
        status == OrderStatus.INVENTORY_RESERVED ? marks(row) : List.of());
  }

  private static List<String> marks(ResultSet row) throws SQLException {
    Instant dueAt = StoredInstant.of(row.getTimestamp("due_at"));
    return Stream.of(
            row.getString("authorization_status"),
            dueAt != null && !dueAt.isAfter(StoredInstant.now()) ? State.OVERDUE.name() : null)
        .filter(Objects::nonNull)
        .toList();
  }
}
