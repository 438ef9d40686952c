package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Customers;
import org.justonce.console.page.Labels;
import org.justonce.console.page.ListPage;
import org.justonce.console.page.PageParameters;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.TimeRange;
import org.justonce.order.query.OrderList;
import org.justonce.order.search.MetadataIndex;

/** The console's list of orders. */
@Named("orders")
@RequestScoped
public class OrdersPage extends ListPage<OrderList.Row> {

  @Inject private OrderList orders;
  @Inject private MetadataIndex metadataIndex;
  @Inject private Customers customers;
  @Inject private UnappliedPayments unappliedPayments;

  private OrderList.State status;

  @Override
  protected List<OrderList.Row> readRows(String after, int limit) {
    String id = PageParameters.text("id");
    if (id != null) {
      return after == null ? orders.findByIdOrReference(id, PAGE_SIZE) : List.of();
    }
    if (PageParameters.text("overdrawn") != null) {
      return orders.overRefundedOrders(PageParameters.paging(after, limit));
    }
    status = PageParameters.enumValue("status", OrderList.State.class);
    String metadata = PageParameters.text("metadata");
    String reference = PageParameters.text("reference");
    String providerRef = PageParameters.text("providerRef");
    BigDecimal total = PageParameters.amount("total");
    boolean matchesFewOrders =
        reference != null
            || providerRef != null
            || metadata != null
            || (status != null && status.isUnpaid());
    boolean filtersByTotalAndRareStatus = total != null && status != null && status.isSelective();
    TimeRange createdRange =
        PageParameters.timeRange(
            "created",
            !matchesFewOrders
                && (filtersByTotalAndRareStatus || !PageParameters.sort().isByTime()));
    TenantScope tenant = TenantScope.ofFilter(PageParameters.text("tenant"));
    return orders.page(
        new OrderList.Filter(tenant, status, reference, providerRef, total, metadata, createdRange),
        PageParameters.paging(after, limit));
  }

  @Override
  protected String cursor(OrderList.Row row) {
    return PageParameters.sort().cursor(row);
  }

  @Override
  protected List<FileColumn<OrderList.Row>> exportColumns() {
    return List.of(
        new FileColumn<>(BusinessTime.withZoneName("Created"), OrderList.Row::at),
        new FileColumn<>("Order", OrderList.Row::id),
        new FileColumn<>("Reference", OrderList.Row::reference),
        new FileColumn<>("Tenant", OrderList.Row::tenant),
        new FileColumn<>("Status", row -> new Labels().of(row.status())),
        new FileColumn<>("Currency", OrderList.Row::currency),
        amountColumn("Total", OrderList.Row::amountMinor),
        amountColumn("Paid", row -> row.balance().paidMinor()),
        amountColumn("Refunded", row -> row.balance().refundedMinor()),
        amountColumn("Disputed", row -> row.balance().disputedMinor()),
        amountColumn("Due again after disputes", row -> row.balance().lostMinor()),
        amountColumn("Written off", row -> row.balance().writtenOffMinor()),
        amountColumn("Open amount", OrderList.Row::openMinor),
        new FileColumn<>("Customer", this::customerOf),
        new FileColumn<>(BusinessTime.withZoneName("Due date"), OrderList.Row::dueAt),
        new FileColumn<>(
            BusinessTime.withZoneName("Capture before"),
            row -> row.hold() == null ? null : row.hold().captureBefore()));
  }

  @Override
  protected List<FileColumn<OrderList.Row>> appendedColumns(List<OrderList.Row> rows) {
    Map<String, String> unapplied = unappliedPayments.sumsFor(rows);
    return List.of(
        new FileColumn<>(
            "Customer name", row -> customers.of(row.metadata()).stream().findFirst().orElse(null)),
        new FileColumn<>("Unapplied payments", row -> unapplied.get(row.id())));
  }

  private static FileColumn<OrderList.Row> amountColumn(
      String title, ToLongFunction<OrderList.Row> minor) {
    return new FileColumn<>(title, row -> Amounts.decimal(minor.applyAsLong(row), row.currency()));
  }

  /**
   * Returns the order's first searchable metadata value, or else its value of "customer", or null.
   */
  private String customerOf(OrderList.Row order) {
    return order.metadata().get(metadataIndex.firstKeyIn(order.metadata()).orElse("customer"));
  }

  /** Whether the status filter selects orders whose money is still to be collected. */
  public boolean isOfOpenAmounts() {
    return status != null && (status.isUnpaid() || status == OrderList.State.OWED);
  }

  public boolean isWithDueDates() {
    return getItems().stream().anyMatch(row -> row.dueAt() != null);
  }

  public boolean isWithHolds() {
    return getItems().stream().anyMatch(row -> row.hold() != null);
  }

  public OrderList.State[] getStatuses() {
    return OrderList.State.values();
  }

  /** Returns the searchable metadata keys, separated by commas. */
  public String getSearchableKeys() {
    return String.join(", ", metadataIndex.searchableKeys());
  }

  public Sort[] getSorts() {
    return Sort.values();
  }
}
