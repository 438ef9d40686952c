package org.justonce.order;

import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.justonce.container.NodeSingleton;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.receipt.ReceiptStore.LockTargets;
import org.justonce.sql.Identifiers;

/**
 * Locks and loads receipts for a change: first their orders, then the first row of each receipt,
 * both sorted by id. An order that joins a receipt meanwhile is locked when it is written. If that
 * deadlocks, the database rolls one transaction back, and its caller retries.
 */
@NodeSingleton
public record ReceiptLocks(OrderStore orders, ReceiptStore receipts) {

  @Inject
  public ReceiptLocks {}

  /** Locks the receipt of a payment that exists. */
  public LockedReceipt lock(String paymentId) {
    return lock(paymentId, null).orElseThrow();
  }

  /** Also locks a further order, unless its id is null. Empty if the payment is unknown. */
  public Optional<LockedReceipt> lock(String paymentId, String orderId) {
    return Optional.ofNullable(
        lock(List.of(paymentId), Stream.ofNullable(orderId).toList()).get(paymentId));
  }

  /**
   * Locks the payments' receipts, and these further orders. Unknown ids are ignored.
   *
   * @return the receipts by payment id; payments of one receipt share one object
   */
  public Map<String, LockedReceipt> lock(List<String> paymentIds, List<String> orderIds) {
    List<LockTargets> targets = targetsOf(paymentIds.stream());
    // The empty id makes it touch the table of orders first in any case, as Derby needs.
    Set<String> allOrderIds = new TreeSet<>(List.of(""));
    orderIds.forEach(id -> allOrderIds.add(Identifiers.inSmallLetters(id)));
    targets.forEach(receipt -> allOrderIds.addAll(receipt.orderIds()));
    allOrderIds.forEach(id -> orders.lock(id));
    return lock(targets);
  }

  /** Locks the receipts that pay a locked order, and returns them by payment id. */
  public Map<String, LockedReceipt> lockReceiptsOf(Order order) {
    return lock(targetsOf(orders.paymentsOf(order).stream().map(Payment::id)));
  }

  private List<LockTargets> targetsOf(Stream<String> paymentIds) {
    return paymentIds
        .flatMap(id -> receipts.lockTargetsOf(id).stream())
        .sorted(Comparator.comparing(LockTargets::receiptId))
        .toList();
  }

  private Map<String, LockedReceipt> lock(List<LockTargets> targets) {
    Map<String, LockedReceipt> locked = new LinkedHashMap<>();
    for (LockTargets next : targets) {
      Optional<LockedReceipt> known =
          locked.values().stream()
              .filter(receipt -> receipt.contains(next.paymentId()))
              .findFirst();
      locked.put(next.paymentId(), known.orElseGet(() -> receipts.lock(next)));
    }
    return locked;
  }
}
