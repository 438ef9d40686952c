package org.justonce.order;

import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.justonce.application.TenantScope;
import org.justonce.order.receipt.OrderReceipts;
import org.justonce.order.receipt.ReceiptStore;
import org.justonce.platform.Identifiers;
import org.justonce.platform.NodeSingleton;

/**
 * Takes the locks for a change to receipts: first orders by id, then the first row of each receipt
 * by id. An order that joins a receipt meanwhile is locked when it is written. If that deadlocks,
 * the database rolls one transaction back, and its caller retries.
 */
@NodeSingleton
public class ReceiptLocks {
  private final OrderStore orders;
  private final PaymentStore payments;

  @Inject
  ReceiptLocks(OrderStore orders, PaymentStore payments) {
    this.orders = orders;
    this.payments = payments;
  }

  /**
   * Locks a payment with its receipt, the receipt's orders, and a further order unless it is null.
   */
  public Optional<Payment> lock(String paymentId, String orderId) {
    lock(List.of(paymentId), Stream.ofNullable(orderId).toList());
    return payments.lock(paymentId);
  }

  /** Locks the payments' receipts, their orders, and these further orders. Ignores unknown ids. */
  public void lock(List<String> paymentIds, List<String> orderIds) {
    List<ReceiptStore.Members> receipts = receiptsOf(paymentIds);
    // The empty id stands for no order, which must be locked too; see OrderStore.lock.
    Set<String> allOrderIds = new TreeSet<>(List.of(""));
    orderIds.forEach(id -> allOrderIds.add(Identifiers.inSmallLetters(id)));
    receipts.forEach(receipt -> allOrderIds.addAll(receipt.orderIds()));
    allOrderIds.forEach(id -> orders.lock(TenantScope.ALL, id));
    lockFirstRows(paymentIds, receipts);
  }

  /** Locks the receipts that pay an order, which the caller has locked, and loads them. */
  public OrderReceipts lockReceiptsOf(Order order) {
    List<String> paymentIds = payments.of(order).stream().map(Payment::id).toList();
    lockFirstRows(paymentIds, receiptsOf(paymentIds));
    return payments.receipts().ofOrder(order.id());
  }

  /** Repeats if a concurrent merge has moved a payment to another receipt. */
  private void lockFirstRows(List<String> paymentIds, List<ReceiptStore.Members> receipts) {
    idsOf(receipts).forEach(payments::lock);
    List<ReceiptStore.Members> current = receiptsOf(paymentIds);
    if (!idsOf(current).equals(idsOf(receipts))) {
      lockFirstRows(paymentIds, current);
    }
  }

  private List<ReceiptStore.Members> receiptsOf(List<String> paymentIds) {
    return paymentIds.stream()
        .filter(Identifiers::isWellFormed)
        .map(payments.receipts()::membersOf)
        .toList();
  }

  private static List<String> idsOf(List<ReceiptStore.Members> receipts) {
    return receipts.stream()
        .flatMap(receipt -> receipt.paymentIds().stream().limit(1))
        .sorted()
        .toList();
  }
}
