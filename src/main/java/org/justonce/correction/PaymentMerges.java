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
   * An unconfirmed payment is kept rather than a provider's report. If both or neither are
   * confirmed, the one that pays an order is kept.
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
    Receipt ofKept = receipts.get(kept.id()).current();
    Receipt ofDuplicate = receipts.get(duplicate.id()).current();
    boolean isOneReceipt = ofKept.id().equals(ofDuplicate.id());
    if (ofKept.part(kept.id()).isEmpty() || ofDuplicate.part(duplicate.id()).isEmpty()) {
      return isOneReceipt
          ? repeated()
          : conflict("A payment that was dismissed or split holds no money.");
    }
    boolean isConfirmation = kept.mayBeUnconfirmed() && !duplicate.mayBeUnconfirmed();
    if (!isConfirmation
        && (!kept.amountMinor().equals(duplicate.amountMinor())
            || (isOneReceipt
                && (duplicate.splitFrom() != null || duplicate.confirmation() != null)))) {
      return conflict("These payments differ in amount, or are parts of one transfer.");
    }
    if ((!isOneReceipt && ofKept.parts().size() > 1)
        || ofDuplicate.part(duplicate.id()).orElseThrow().use()
            == ReceiptPart.Use.MARKED_REFUNDED) {
      return conflict("One of the payments has other parts, or is marked as refunded.");
    }
    List<Reversal> copies = isOneReceipt ? List.of() : copiesOf(ofKept, ofDuplicate);
    if (!isOneReceipt && hasUnclearCopy(ofKept, ofDuplicate, copies)) {
      return conflict(
          "Both providers have reported a refund or dispute that may be the same, and could count twice.");
    }
    Optional<Order> order = orders.lock(kept.orderId());
    // A pending refund usually blocks a merge. That of an unconfirmed payment does not, because it
    // may need the provider's real reference in order to succeed.
    boolean allowsPendingRefund =
        isConfirmation
            && ofKept.provider().equals(ofDuplicate.provider())
            && ofKept.unassignedMinor() == 0;
    Optional<Refusal> ofKeptRefunds =
        ofKept.refusalToUse(kept.id()).filter(any -> !isOneReceipt && !allowsPendingRefund);
    Optional<Refusal> ofProvider =
        order.flatMap(paid -> providerTenants.rejectionFor(ofDuplicate.provider(), paid.tenant()));
    Optional<Refusal> rejection =
        ofDuplicate.refusalToUse(duplicate.id()).or(() -> ofKeptRefunds).or(() -> ofProvider);
    if (rejection.isPresent()) {
      return rejected(rejection.get());
    }
    long keptMinor = Math.min(kept.amountMinor(), duplicate.amountMinor());
    long changeMinor = order.isEmpty() ? 0 : keptMinor - kept.amountMinor();
    Set<OrderEffect> effects = new LinkedHashSet<>();
    orders.lock(kept.relatedOrderId()).ifPresent(own -> effects.add(own.effectOf(changeMinor, 0)));
    effects.addAll(allocations.effectsOfUnapplying(duplicate));
    // The surviving receipt has the provider and reference to which later refunds are sent. It is
    // the duplicate's if that confirms the kept payment, or has further parts.
    boolean keptReceiptSurvives =
        !isConfirmation && !isOneReceipt && ofDuplicate.parts().size() == 1;
    return planned(
        List.copyOf(effects),
        Math.max(kept.amountMinor(), duplicate.amountMinor()),
        kept.currency(),
        () -> {
          Arrival arrival = Arrival.byOperator(decision);
          LockedReceipt merged = receipts.get(duplicate.id());
          for (Reversal copy : copies) {
            bookkeeper.remove(merged, copy, arrival);
          }
          allocations.unapply(duplicate, decision);
          if (keptReceiptSurvives) {
            // This is booked before the merge, so that the events for the duplicate's order still
            // name its provider.
            bookkeeper.book(merged, arrival);
            merged = receipts.get(kept.id());
          }
          if (!isOneReceipt) {
            merged.absorb(receipts.get((keptReceiptSurvives ? duplicate : kept).id()));
          }
          unconfirmedPayments.merge(merged, kept, duplicate, keptMinor, decision, arrival);
          bookkeeper.book(merged, arrival);
        });
  }

  /** The reversals of the second receipt that the first one has too, from another provider. */
  private static List<Reversal> copiesOf(Receipt first, Receipt second) {
    return second.reversals().stream()
        .filter(copy -> second.requestOf(copy).isEmpty())
        .filter(copy -> first.reversals().stream().anyMatch(copy::isCopyOf))
        .toList();
  }

  private static boolean hasUnclearCopy(Receipt first, Receipt second, List<Reversal> copies) {
    return second.reversals().stream()
        .filter(reversal -> !copies.contains(reversal))
        .anyMatch(reversal -> first.reversals().stream().anyMatch(reversal::mayBeCopyOf));
  }
}
