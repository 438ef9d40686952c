package org.justonce.correction;

import static org.justonce.correction.CorrectionResult.conflict;
import static org.justonce.correction.CorrectionResult.planned;
import static org.justonce.correction.CorrectionResult.rejected;
import static org.justonce.correction.CorrectionResult.repeated;

import jakarta.inject.Inject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.justonce.application.Refusal;
import org.justonce.order.Allocations;
import org.justonce.order.Order;
import org.justonce.order.OrderStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.UnconfirmedPayments;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Payment;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.PaymentStore;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.Reversal;
import org.justonce.platform.NodeSingleton;

/**
 * Plans the correction that two payments are the same money. One is kept, with its order. The other
 * is the duplicate, and is dismissed. Transaction: the caller's.
 */
@NodeSingleton
public record PaymentMerges(
    OrderStore orders,
    PaymentStore payments,
    ReceiptLocks locks,
    Allocations allocations,
    UnconfirmedPayments unconfirmedPayments,
    ReceiptBookkeeper bookkeeper,
    ProviderTenants providerTenants) {

  @Inject
  public PaymentMerges {}

  /**
   * Either of the two may be kept. An unconfirmed payment is kept rather than a provider's report,
   * because it has paid the order. If both or neither are confirmed, one that pays an order is
   * kept.
   */
  Plan<CorrectionResult> plan(Correction.Merge merge, Decision decision) {
    List<String> ids = List.of(merge.targetId(), merge.paymentId());
    Map<String, LockedReceipt> receipts = locks.lock(ids, List.of());
    Optional<String> unknownId = ids.stream().filter(id -> !receipts.containsKey(id)).findFirst();
    if (unknownId.isPresent()) {
      return rejected(PaymentProblem.notFound(unknownId.get()));
    }
    Payment target = receipts.get(merge.targetId()).payment(merge.targetId());
    Payment other = receipts.get(merge.paymentId()).payment(merge.paymentId());
    if (target.id().equals(other.id())
        || !payments.isOurs(target)
        || !payments.isOurs(other)
        || !target.currency().equals(other.currency())) {
      return conflict(
          "Only two readable payments of this application, in one currency, can be the same money.");
    }
    boolean isEquallyConfirmed = target.mayBeUnconfirmed() == other.mayBeUnconfirmed();
    boolean keepsTarget =
        isEquallyConfirmed
            ? target.orderId() != null && other.orderId() == null
            : target.mayBeUnconfirmed();
    return keepsTarget
        ? plan(receipts, target, other, decision)
        : plan(receipts, other, target, decision);
  }

  private Plan<CorrectionResult> plan(
      Map<String, LockedReceipt> receipts, Payment kept, Payment duplicate, Decision decision) {
    Receipt keptReceipt = receipts.get(kept.id()).current();
    Receipt otherReceipt = receipts.get(duplicate.id()).current();
    boolean isOneReceipt = keptReceipt.id().equals(otherReceipt.id());
    if (keptReceipt.part(kept.id()).isEmpty() || otherReceipt.part(duplicate.id()).isEmpty()) {
      return isOneReceipt
          ? repeated()
          : conflict("A payment that was dismissed or split holds no money.");
    }
    // Only the provider's report of an unconfirmed payment may have another amount.
    boolean isConfirmation = kept.mayBeUnconfirmed() && !duplicate.mayBeUnconfirmed();
    // Within one receipt, only a provider's further report can be a duplicate. A split's share, or
    // a
    // payment that a shop has recorded, is money of its own.
    boolean isFurtherReport = duplicate.splitFrom() == null && duplicate.confirmation() == null;
    boolean hasSameAmount = kept.amountMinor().equals(duplicate.amountMinor());
    if (!isConfirmation && (!hasSameAmount || (isOneReceipt && !isFurtherReport))) {
      return conflict("These payments differ in amount, or are parts of one transfer.");
    }
    ReceiptPart.Use duplicateUse = otherReceipt.part(duplicate.id()).orElseThrow().use();
    if ((!isOneReceipt && keptReceipt.parts().size() > 1)
        || duplicateUse == ReceiptPart.Use.MARKED_REFUNDED) {
      return conflict("One of the payments has other parts, or is marked as refunded.");
    }
    List<Reversal> copies = isOneReceipt ? List.of() : copiesOf(keptReceipt, otherReceipt);
    if (!isOneReceipt && hasPossibleCopy(keptReceipt, otherReceipt, copies)) {
      return conflict(
          "Both providers have reported a refund or dispute that may be the same, and could count twice.");
    }
    Optional<Order> order = orders.lock(kept.orderId());
    // A pending refund usually blocks a merge. That of an unconfirmed payment does not, because it
    // may need the provider's real reference in order to succeed.
    boolean allowsPendingRefund =
        isConfirmation
            && keptReceipt.provider().equals(otherReceipt.provider())
            && keptReceipt.unassignedMinor() == 0;
    Optional<Refusal> keptRefusal =
        keptReceipt.refusalToUse(kept.id()).filter(any -> !isOneReceipt && !allowsPendingRefund);
    Optional<Refusal> providerRefusal =
        order.flatMap(paid -> providerTenants.rejectionFor(otherReceipt.provider(), paid.tenant()));
    Optional<Refusal> rejection =
        otherReceipt.refusalToUse(duplicate.id()).or(() -> keptRefusal).or(() -> providerRefusal);
    if (rejection.isPresent()) {
      return rejected(rejection.get());
    }
    long keptMinor = Math.min(kept.amountMinor(), duplicate.amountMinor());
    long changeMinor = order.isEmpty() ? 0 : keptMinor - kept.amountMinor();
    Set<OrderEffect> effects = new LinkedHashSet<>();
    orders.lock(kept.relatedOrderId()).ifPresent(own -> effects.add(own.effectOf(changeMinor, 0)));
    effects.addAll(allocations.effectsOfUnapplying(duplicate));
    // Both rows end up in one receipt, to whose provider and reference later refunds are sent. That
    // is the duplicate's receipt if it has the provider's real data, or has further parts.
    boolean keptReceiptSurvives =
        !isConfirmation && !isOneReceipt && otherReceipt.parts().size() == 1;
    return planned(
        List.copyOf(effects),
        Math.max(kept.amountMinor(), duplicate.amountMinor()),
        kept.currency(),
        () -> {
          Arrival arrival = Arrival.byOperator(decision);
          LockedReceipt survivor = receipts.get((keptReceiptSurvives ? kept : duplicate).id());
          LockedReceipt absorbed = receipts.get((keptReceiptSurvives ? duplicate : kept).id());
          copies.forEach(copy -> bookkeeper.remove(receipts.get(duplicate.id()), copy, arrival));
          allocations.unapply(duplicate, decision);
          if (keptReceiptSurvives) {
            // The events for the duplicate's order must still name its provider, so it is booked
            // now.
            bookkeeper.book(absorbed, arrival);
          }
          if (!isOneReceipt) {
            survivor.absorb(absorbed);
          }
          unconfirmedPayments.merge(survivor, kept, duplicate, keptMinor, decision, arrival);
          bookkeeper.book(survivor, arrival);
        });
  }

  /** The reversals of the second receipt that the first one has too, from another provider. */
  private static List<Reversal> copiesOf(Receipt first, Receipt second) {
    return second.reversals().stream()
        .filter(copy -> second.requestOf(copy).isEmpty())
        .filter(copy -> first.reversals().stream().anyMatch(copy::isCopyOf))
        .toList();
  }

  private static boolean hasPossibleCopy(Receipt first, Receipt second, List<Reversal> copies) {
    return second.reversals().stream()
        .filter(reversal -> !copies.contains(reversal))
        .anyMatch(reversal -> first.reversals().stream().anyMatch(reversal::mayBeCopyOf));
  }
}
