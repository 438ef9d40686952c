package org.justonce.order.query;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonString;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.justonce.business.TenantScope;
import org.justonce.node.json.StoredJson;
import org.justonce.node.paging.ListCursor;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.SortedQuery;
import org.justonce.node.paging.TimeRange;
import org.justonce.order.Order;
import org.justonce.order.OrderAuthorization;
import org.justonce.order.OrderStatus;
import org.justonce.order.Receivable;
import org.justonce.order.search.MetadataIndex;
import org.justonce.payment.hold.AuthorizationView;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.security.CurrentCaller;
import org.justonce.sql.Identifiers;
import org.justonce.sql.ListQuery;
import org.justonce.sql.StoredInstant;

/** Lists orders for API and console. The instance methods return only the caller's orders. */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class OrderList {

  private static final String COLUMNS =
      """
      id, created_at, tenant, reference, status, currency, total_minor, paid_minor,
        refunded_minor, disputed_minor, lost_minor, written_off_minor, partial_payments, manual_capture, authorization_status, due_at,
        authorization_json, metadata""";

  static final String SELECT = "SELECT " + COLUMNS + " FROM customer_order";

  private static final Duration OVER_REFUND_WINDOW = Duration.ofDays(30);

  private static final int MAX_IDS_PER_QUERY = 500;

  private Database database;
  private MetadataIndex metadataIndex;

  /** For the container. */
  OrderList() {}

  @Inject
  OrderList(Database database, MetadataIndex metadataIndex) {
    this.database = database;
    this.metadataIndex = metadataIndex;
  }

  /** A filter by an order's status, or by its refunds, disputes, due date or card authorization. */
  public enum State {
    INVENTORY_RESERVED,
    PAID,
    CANCELLED,
    EXPIRED,
    REFUNDED,
    DISPUTED,
    OVERDUE,
    /** The order is paid, but lacks money again, for example after a lost dispute. */
    OWED,
    /** A card authorization holds the order's amount. */
    HELD,
    /** The card authorization expires within a day. */
    LAPSING;

    /** Whether this state narrows a search more than a filter by the order's total does. */
    public boolean isSelective() {
      return this != PAID;
    }

    /** Whether only unpaid orders match, of which there are never many. */
    public boolean isUnpaid() {
      return this == INVENTORY_RESERVED || this == OVERDUE || this == HELD || this == LAPSING;
    }

    /** Returns SQL for the orders that are in this state, or that are not; null for all. */
    private String condition(Database database, Boolean isInState) {
      if (isInState == null) {
        return null;
      }
      return isInState ? condition(database) : "NOT (" + condition(database) + ")";
    }

    /** Returns SQL without parameters, so that a generic plan can use the partial indexes. */
    private String condition(Database database) {
      return switch (this) {
        case REFUNDED -> "refunded_minor > 0";
        case DISPUTED -> "disputed_minor > 0";
        case OVERDUE ->
            "status = 'INVENTORY_RESERVED' AND due_at IS NOT NULL AND due_at <= CURRENT_TIMESTAMP";
        case OWED -> OrderBalance.IS_OWED_SQL;
        case HELD -> "authorization_status IN ('HELD', 'CAPTURING')";
        case LAPSING -> "id IN (SELECT h.order_id FROM " + expiringHoldsSql(database) + ")";
        default -> "status = '" + name() + "'";
      };
    }
  }

  /**
   * An order without its lines and payments.
   *
   * @param reference the shop's order number; null for none
   * @param amountMinor the order's total
   * @param badges an unpaid order's authorization status and OVERDUE, or a paid order's OWED
   * @param dueAt null unless the order is an invoice
   * @param hold null unless a card authorization holds the order's amount
   */
  public record Row(
      String id,
      Instant at,
      String tenant,
      String reference,
      OrderStatus status,
      String currency,
      Long amountMinor,
      Receivable receivable,
      List<String> badges,
      Instant dueAt,
      AuthorizationView hold,
      Map<String, String> metadata)
      implements Sort.Row {

    /** Returns what is due of an unpaid order, or what a paid order is owed. */
    public long openMinor() {
      return status == OrderStatus.PAID || status == OrderStatus.INVENTORY_RESERVED
          ? balance().outstandingMinor()
          : 0;
    }

    public OrderBalance balance() {
      return receivable.balance();
    }
  }

  /**
   * The search criteria. An order must match every field that is not null.
   *
   * @param providerRef the reference of a receipt of which a part pays the order, or names it
   * @param total in major units, such as 12.90
   * @param metadata the value of a searchable key, such as an e-mail address, or words of it
   */
  public record Filter(
      TenantScope tenant,
      State state,
      String reference,
      String providerRef,
      BigDecimal total,
      String metadata,
      TimeRange period) {}

  /**
   * Returns a page of the matching orders. Transaction: required.
   *
   * @throws ProblemException 400 {@code invalid-parameter} for an invalid cursor
   */
  public List<Row> page(Filter filter, Paging page) {
    if (filter.total() == null || (filter.state() != null && filter.state().isSelective())) {
      return merge(queriesFor(filter).map(orders -> orders.andAmount(filter.total())), page);
    }
    database.limitStatements();
    TenantScope callerScope = CurrentCaller.scope();
    return merge(
        new OrderTotalIndex(database)
            .ranges(filter.total(), callerScope.isAll() ? filter.tenant() : callerScope).stream()
                .flatMap(
                    range ->
                        queriesFor(filter)
                            .map(
                                orders ->
                                    orders
                                        .and("total_minor = ?", range.totalMinor())
                                        .and("currency = ?", range.currency())
                                        .and("tenant = ?", range.tenant()))),
        page);
  }

  /** Returns a page of the orders in one state. Transaction: required. */
  public List<Row> inState(State state, Paging page) {
    return page(
        new Filter(TenantScope.ALL, state, null, null, null, null, TimeRange.UNBOUNDED), page);
  }

  /** Reads a page of each query, and returns the page of them all, with each order once. */
  private List<Row> merge(Stream<SortedQuery> queries, Paging page) {
    Map<String, Row> rows = new HashMap<>();
    queries.forEach(
        orders ->
            orders.read(database, page, OrderList::row).forEach(row -> rows.put(row.id(), row)));
    return rows.values().stream().sorted(page.sort().comparator()).limit(page.limit()).toList();
  }

  /** A tenant's newest orders with this value under one searchable key. Transaction: required. */
  public List<Row> withMetadata(String tenant, String key, String value, int limit) {
    return merge(
        metadataIndex.withValues(Map.of(key, value), OrderList::callersOrders).stream()
            .map(orders -> orders.and("tenant = ?", tenant)),
        new Paging(Sort.NEWEST, null, limit));
  }

  /** The orders with these ids, by id; unknown ones are left out. Transaction: required. */
  public Map<String, Row> byId(Collection<String> ids) {
    List<String> validIds =
        ids.stream().filter(Objects::nonNull).filter(Identifiers::isWellFormed).distinct().toList();
    Map<String, Row> found = new HashMap<>();
    for (int from = 0; from < validIds.size(); from += MAX_IDS_PER_QUERY) {
      new ListQuery(SELECT)
          .and(
              "id IN (?)",
              validIds.subList(from, Math.min(from + MAX_IDS_PER_QUERY, validIds.size())))
          .rows(database, OrderList::row, MAX_IDS_PER_QUERY)
          .forEach(row -> found.put(row.id(), row));
    }
    found.values().removeIf(row -> !CurrentCaller.scope().includes(row.tenant()));
    return found;
  }

  /** Maps order ids to references, omitting orders without one. Transaction: required. */
  public Map<String, String> references(Collection<String> ids) {
    Map<String, String> references = new HashMap<>();
    byId(ids).forEach((id, row) -> references.put(id, row.reference()));
    references.values().removeIf(Objects::isNull);
    return references;
  }

  /**
   * Returns a page of committed orders, newest first. Transaction: mandatory.
   *
   * @param after the last order of the previous page; null for the first page
   * @throws ProblemException 422 {@code validation-failed} if a metadata key is not searchable
   */
  public static List<Order> load(
      EntityManager entityManager,
      MetadataIndex index,
      OrderFilter parameters,
      ListCursor after,
      int limit) {
    Database database = new Database(entityManager);
    Filter filter =
        new Filter(
            parameters.tenant(),
            null,
            parameters.reference(),
            parameters.providerRef(),
            null,
            null,
            new TimeRange(parameters.createdAfter(), parameters.createdBefore()));
    MetadataIndex.Selection selection = (tables, time) -> select("id, created_at", tables, time);
    if (!parameters.customer().isEmpty()) {
      // This also rules out a generic plan, which would sort all orders of a regular customer.
      database.limitStatements();
    }
    List<Object> ids = new ArrayList<>();
    for (SortedQuery orders :
        parameters.customer().isEmpty()
            ? List.of(selection.from("customer_order", "created_at"))
            : index.withValues(parameters.customer(), selection)) {
      applyFilter(orders, filter, database)
          .and("status = ?", parameters.status())
          .and(State.OVERDUE.condition(database, parameters.isOverdue()))
          .and(State.OWED.condition(database, parameters.isOwed()))
          .newestAfter(after)
          .columns(entityManager, database, limit, "")
          .forEach(columns -> ids.add(columns[0]));
    }
    if (ids.isEmpty()) {
      return List.of();
    }
    return entityManager
        .createQuery(
            "SELECT o FROM Order o WHERE o.id IN :ids ORDER BY o.createdAt DESC, o.id DESC",
            Order.class)
        .setParameter("ids", ids)
        .getResultStream()
        .limit(limit)
        .toList();
  }

  private Stream<SortedQuery> queriesFor(Filter filter) {
    List<SortedQuery> queries =
        filter.metadata() == null
            ? List.of(callersOrders())
            : metadataIndex.withText(filter.metadata(), OrderList::callersOrders);
    return queries.stream().map(orders -> applyFilter(orders, filter, database));
  }

  private static SortedQuery applyFilter(SortedQuery orders, Filter filter, Database database) {
    return orders
        .and("tenant = ?", filter.tenant().singleTenant())
        .and(filter.state() == null ? null : filter.state().condition(database))
        .andText(
            "id IN (SELECT r.order_id FROM order_reference r WHERE r.reference IN (?))",
            filter.reference())
        .andText(
            """
            id IN (SELECT COALESCE(p.order_id, p.claimed_order_id) FROM payment p WHERE p.provider_ref IN (?)
              UNION SELECT COALESCE(p.order_id, p.claimed_order_id) FROM payment r, payment p
                WHERE r.provider_ref IN (?) AND p.receipt_id = r.id
              UNION SELECT COALESCE(p.order_id, p.claimed_order_id) FROM payment r, payment p
                WHERE r.provider_ref IN (?) AND r.status = 'DISMISSED' AND p.id = r.receipt_id)""",
            filter.providerRef())
        .within(filter.period());
  }

  /**
   * Returns the newest orders that are owed, or due, exactly this amount. Transaction: required.
   */
  public List<Row> withAmountDue(long amountMinor, String currency, int limit) {
    return merge(
        Stream.of(
                "status = 'INVENTORY_RESERVED' AND " + OrderBalance.DUE_SQL + " = ?",
                OrderBalance.IS_OWED_SQL + " AND " + OrderBalance.OWED_SQL + " = ?")
            .map(owed -> callersOrders().and(owed, amountMinor).and("currency = ?", currency)),
        new Paging(Sort.NEWEST, null, limit));
  }

  /**
   * Returns the orders whose refunds and disputes exceed their payments, if a refund or dispute was
   * reported in the last 30 days. Transaction: required.
   */
  public List<Row> overRefundedOrders(Paging page) {
    return callersOrders()
        .and(
            """
            id IN (SELECT b.order_id FROM money_back b WHERE b.told_at > ?
              UNION ALL SELECT s.order_id FROM money_back b, reversal_share s WHERE b.told_at > ? AND s.reversal_id = b.id)""",
            Timestamp.from(StoredInstant.now().minus(OVER_REFUND_WINDOW)))
        .and(OrderBalance.NET_SQL + " < 0")
        .read(database, page, OrderList::row);
  }

  /** Finds orders by id or, failing that, by the shop's reference. Transaction: required. */
  public List<Row> findByIdOrReference(String text, int limit) {
    Paging page = new Paging(Sort.NEWEST, null, limit);
    List<Row> byId =
        callersOrders()
            .and("id = ?", Identifiers.inSmallLetters(text))
            .read(database, page, OrderList::row);
    return byId.isEmpty()
        ? page(new Filter(TenantScope.ALL, null, text, null, null, null, TimeRange.UNBOUNDED), page)
        : byId;
  }

  /**
   * Returns the SQL after FROM for the holds {@code h} that expire within a day. A hold without a
   * deadline is assumed to last a week, as it does for most cards.
   */
  public static String expiringHoldsSql(Database database) {
    return """
        payment_authorization h WHERE h.due_at IS NOT NULL AND h.status IN ('HELD', 'CAPTURING')
        AND (h.capture_before <= %s OR h.capture_before IS NULL AND h.recorded_at <= %s)"""
        .formatted(database.nowPlus(Duration.ofDays(1)), database.nowPlus(Duration.ofDays(-6)));
  }

  private static SortedQuery callersOrders() {
    return callersOrders("customer_order", "created_at");
  }

  private static SortedQuery callersOrders(String tables, String timeColumn) {
    return select(COLUMNS, tables, timeColumn)
        .and("tenant = ?", CurrentCaller.scope().singleTenant());
  }

  /** The "+ 0" keeps a sort by amount off the index of totals, which spans all time. */
  private static SortedQuery select(String columns, String tables, String timeColumn) {
    return new SortedQuery("SELECT " + columns + " FROM " + tables, timeColumn, "total_minor + 0");
  }

  static Row row(ResultSet row) throws SQLException {
    OrderStatus status = OrderStatus.valueOf(row.getString("status"));
    OrderBalance balance =
        OrderBalance.ofColumns(
            status == OrderStatus.PAID,
            row.getLong("total_minor"),
            row.getObject("paid_minor", Long.class),
            row.getLong("refunded_minor"),
            row.getLong("disputed_minor"),
            row.getLong("lost_minor"),
            row.getObject("written_off_minor", Long.class));
    boolean isOwed = status == OrderStatus.PAID && balance.outstandingMinor() > 0;
    List<String> owedBadge = isOwed ? List.of(State.OWED.name()) : List.of();
    Instant dueAt = StoredInstant.of(row.getTimestamp("due_at"));
    OrderAuthorization authorization = new OrderAuthorization(row);
    Map<String, String> metadata = new HashMap<>();
    StoredJson.parseObject(Objects.requireNonNullElse(row.getString("metadata"), "{}"))
        .forEach((key, value) -> metadata.put(key, ((JsonString) value).getString()));
    return new Row(
        row.getString("id"),
        row.getTimestamp("created_at").toInstant(),
        row.getString("tenant"),
        row.getString("reference"),
        status,
        row.getString("currency"),
        balance.totalMinor(),
        new Receivable(
            status, balance, row.getInt("partial_payments") == 1, authorization.isManual()),
        status == OrderStatus.INVENTORY_RESERVED ? badges(row, dueAt) : owedBadge,
        dueAt,
        authorization.isHeldOrCapturing() ? authorization.view() : null,
        metadata);
  }

  private static List<String> badges(ResultSet row, Instant dueAt) throws SQLException {
    return Stream.of(
            row.getString("authorization_status"),
            dueAt != null && !dueAt.isAfter(StoredInstant.now()) ? State.OVERDUE.name() : null)
        .filter(Objects::nonNull)
        .toList();
  }
}
