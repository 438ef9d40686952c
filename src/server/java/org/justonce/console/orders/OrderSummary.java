package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.justonce.console.page.Amounts;
import org.justonce.order.OrderView;
import org.justonce.order.command.Adjustment;
import org.justonce.order.query.OrderList;
import org.justonce.order.search.MetadataIndex;
import org.justonce.payment.receipt.OrderBalance;

/** The section of the order page with items, totals, metadata and related orders. */
@Named("summary")
@RequestScoped
public class OrderSummary {

  private static final int MAX_RELATED = 5;

  @Inject private OrderPage orderPage;
  @Inject private OrderList orders;
  @Inject private MetadataIndex metadataIndex;

  private List<OrderList.Row> relatedOrders;

  /** A row of the totals below the items. A main row is emphasized. */
  public record Sum(String label, String amount, boolean isMain) {}

  public record MetadataField(String key, String value) {}

  public List<Sum> getSums() {
    return orderPage.getOrder() == null ? List.of() : sums(orderPage.getOrder());
  }

  /**
   * Builds the totals. All but the total and the amount paid appear only where they apply. The
   * lines down to "Net" add up to the money that is kept, and those after it explain why "Paid"
   * differs from "Total".
   */
  static List<Sum> sums(OrderView order) {
    String currency = order.currency();

    List<Sum> sums = new ArrayList<>();
    long subtotal = order.totalMinor();
    for (Adjustment adjustment : order.adjustments()) {
      long amount = adjustment.amountMinor();
      subtotal -= amount;
      sums.add(new Sum(adjustment.label(), Amounts.format(amount, currency), false));
    }
    if (!sums.isEmpty()) {
      sums.add(0, new Sum("Subtotal", Amounts.format(subtotal, currency), false));
    }
    long refunded = order.refundedMinor();
    long disputed = order.disputedMinor();
    sums.add(new Sum("Total", Amounts.format(order.totalMinor(), currency), true));
    sums.add(new Sum("Paid", Amounts.format(order.paidMinor(), currency), false));
    if (refunded > 0) {
      sums.add(new Sum("Refunded", Amounts.format(-refunded, currency), false));
    }
    if (disputed > 0) {
      sums.add(new Sum("Disputed", Amounts.format(-disputed, currency), false));
    }
    boolean hasReversals = refunded > 0 || disputed > 0;
    if (hasReversals) {
      sums.add(new Sum("Net", Amounts.format(order.balance().netMinor(), currency), true));
    }
    OrderBalance balance = order.balance();
    ObjLongConsumer<String> addIfPositive =
        (label, minor) -> {
          if (minor > 0) {
            sums.add(new Sum(label, Amounts.format(minor, currency), false));
          }
        };
    addIfPositive.accept(
        refunded > 0 && balance.lostMinor() > disputed ? "Due again" : "Due again after disputes",
        balance.lostMinor());
    addIfPositive.accept(
        "Overpaid", balance.paidMinor() - balance.lostMinor() - balance.totalMinor());
    addIfPositive.accept("Written off", balance.writtenOffMinor());
    addIfPositive.accept(
        "No longer due", balance.outstandingMinor() - order.dueMinor() - order.owedMinor());
    if (order.owedMinor() > 0) {
      sums.add(new Sum("Owed", Amounts.format(order.owedMinor(), currency), true));
    } else if (order.dueMinor() > 0 || balance.writtenOffMinor() > 0 || !hasReversals) {
      sums.add(new Sum("Due", Amounts.format(order.dueMinor(), currency), true));
    }
    return sums;
  }

  public List<MetadataField> getMetadata() {
    Map<String, String> metadata = metadata();
    return metadata.keySet().stream()
        .map(key -> new MetadataField(key, metadata.get(key)))
        .toList();
  }

  /** Returns the order's first searchable metadata field, or null. */
  public MetadataField getSearchableField() {
    return metadataIndex
        .firstKeyIn(metadata())
        .map(key -> new MetadataField(key, metadata().get(key)))
        .orElse(null);
  }

  /** Returns the tenant's newest other orders with the same {@link #getSearchableField} field. */
  public List<OrderList.Row> getRelatedOrders() {
    MetadataField sharedField = getSearchableField();
    if (relatedOrders == null && sharedField != null) {
      String id = orderPage.getOrder().id();
      relatedOrders =
          orders
              .withMetadata(
                  orderPage.getTenant(), sharedField.key(), sharedField.value(), MAX_RELATED + 1)
              .stream()
              .filter(order -> !order.id().equals(id))
              .limit(MAX_RELATED)
              .toList();
    }
    return relatedOrders == null ? List.of() : relatedOrders;
  }

  private Map<String, String> metadata() {
    return orderPage.getOrder() == null ? Map.of() : orderPage.getOrder().metadata();
  }
}
