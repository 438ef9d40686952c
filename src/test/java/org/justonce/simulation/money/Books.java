package org.justonce.simulation.money;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.justonce.business.TenantScope;
import org.justonce.fixture.JsonText;
import org.justonce.node.paging.TimeSlice;
import org.justonce.order.OrderStatus;
import org.justonce.order.OrderView;
import org.justonce.order.TestedOrders;
import org.justonce.order.query.PaymentList;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.RefundView;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.TruePayment;

/** Reads what the product shows to shops, operators and subscribers. */
final class Books {
  private static final int PAGE_SIZE = 100;

  private final HistoryState state;
  private final TestedOrders services;

  Books(HistoryState state) {
    this.state = state;
    services = state.shop.services;
  }

  OrderView order(Purpose order) {
    return services.queries.find(state.tenantOf(order), state.orderIds.get(order)).orElseThrow();
  }

  boolean isPaid(Purpose order) {
    return order(order).status() == OrderStatus.PAID;
  }

  /** What the books ask the customer to pay, whether or not the order counts as paid. */
  static long outstandingMinor(OrderView order) {
    return order.dueMinor() + order.owedMinor();
  }

  /**
   * The payments that stand for money, which are all but the dismissed ones. Those at the house
   * bank are left to {@link Errands}.
   */
  List<PaymentView> payments(TenantScope tenant) {
    PaymentList list = new PaymentList(services.transactions.database);
    return services
        .transactions
        .commit(() -> list.oldestFirst(tenant, null, null, PAGE_SIZE))
        .stream()
        .filter(payment -> payment.status() != Payment.Status.DISMISSED)
        .filter(payment -> !payment.provider().equals(HouseBank.NAME))
        .toList();
  }

  /** The payments that the books show under the provider's reference of this money. */
  List<PaymentView> partsOf(TruePayment payment) {
    return payments(TenantScope.ALL).stream()
        .filter(part -> referenceOf(part).equals(payment.ref))
        .toList();
  }

  /** A merged claim keeps the reference that was claimed, and its receipt shows the provider's. */
  String referenceOf(PaymentView part) {
    return state.truth.find(part.providerRef()).isPresent()
        ? part.providerRef()
        : receiptOf(part).providerRef();
  }

  Purpose purposeOf(PaymentView part) {
    return state.orderIds.keySet().stream()
        .filter(order -> state.orderIds.get(order).equals(part.orderId()))
        .findFirst()
        .orElse(Purpose.NO_ORDER);
  }

  long bookedMinor(List<PaymentView> parts, Purpose purpose) {
    return amountMinor(parts.stream().filter(part -> purposeOf(part) == purpose).toList());
  }

  static long amountMinor(List<PaymentView> parts) {
    return parts.stream().mapToLong(PaymentView::amountMinor).sum();
  }

  static List<PaymentView> unapplied(List<PaymentView> parts) {
    return parts.stream().filter(part -> part.status() == Payment.Status.UNAPPLIED).toList();
  }

  /** The amount of a payment that is neither refunded nor disputed. */
  long leftMinor(PaymentView part) {
    Receipt receipt = receiptOf(part);
    return Math.max(
        0, part.amountMinor() - receipt.reversedMinor(receipt.part(part.id()).orElseThrow()));
  }

  Receipt receiptOf(PaymentView part) {
    return services.paymentQueries.receiptOf(part.id()).orElseThrow();
  }

  Optional<PaymentView> paymentOf(RefundView refund) {
    return payments(TenantScope.ALL).stream()
        .filter(
            part ->
                part.storedRef().equals(refund.providerRef())
                    || referenceOf(part).equals(refund.providerRef()))
        .findFirst();
  }

  /** How many webhooks are kept for an operator to review. */
  int providerEventCount() {
    return services.queryStrings("SELECT id FROM provider_event").size();
  }

  /** Whether the attempts to send the refund keep failing, which raises an alert. */
  boolean isStuck(RefundView refund) {
    return services
        .queryStrings("SELECT subject FROM work_item WHERE failing_since IS NOT NULL")
        .contains(refund.id());
  }

  List<RefundView> pendingRefunds() {
    return refunds(RefundStatus.PENDING);
  }

  /** The requested refunds with this status, or all if it is null. */
  List<RefundView> refunds(RefundStatus status) {
    return services.refunds.list(TenantScope.ALL, status, TimeSlice.oldestFirst(null), PAGE_SIZE);
  }

  List<RefundView> refundsOf(TenantScope tenant) {
    return services.refunds.list(tenant, null, TimeSlice.oldestFirst(null), PAGE_SIZE);
  }

  /** The order's events as subscribers get them. No relay runs, so they stay in the outbox. */
  List<JsonObject> events(Purpose order) {
    return services
        .queryStrings(
            "SELECT payload FROM outbox WHERE stream = ? ORDER BY sequence",
            state.orderIds.get(order))
        .stream()
        .map(JsonText::object)
        .toList();
  }

  /** Adds the orders and payments to the log of a history that has failed. */
  void log() {
    for (Purpose purpose : state.orderIds.keySet()) {
      OrderView order = order(purpose);
      state.log(
          "books: %s is %s, paid %d, refunded %d, disputed %d, outstanding %d, written off %d"
              .formatted(
                  purpose,
                  order.status(),
                  order.paidMinor(),
                  order.refundedMinor(),
                  order.disputedMinor(),
                  outstandingMinor(order),
                  order.writtenOffMinor()));
      events(purpose).stream()
          .filter(event -> event.getString("type").matches("order\\.(paid|refund|dispute).*"))
          .forEach(event -> state.log("  event " + event.get("type") + " " + event.get("data")));
    }
    payments(TenantScope.ALL)
        .forEach(
            part -> state.log("books: %s, %d left".formatted(describe(part), leftMinor(part))));
  }

  static String describe(PaymentView part) {
    return "%s (%d of %s, %s %s)"
        .formatted(
            part.id(),
            part.amountMinor(),
            part.providerRef(),
            part.status(),
            part.orderId() == null ? part.reason() : part.orderId());
  }
}
