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

  /** The payment that stays and the one that is dismissed, each with its receipt. */
  private record Pair(
      Payment kept, Receipt keptReceipt, Payment duplicate, Receipt duplicateReceipt) {

    boolean isOneReceipt() {
      return keptReceipt.id().equals(duplicateReceipt.id());
    }

    /** Whether the duplicate is the provider's report of an unconfirmed payment. */
    boolean isConfirmation() {
      return kept.mayBeUnconfirmed() && !duplicate.mayBeUnconfirmed();
    }

    /** The duplicate's reversals that the kept payment has too, from another provider. */
    List<Reversal> copiedReversals() {
      return duplicateReceipt.reversals().stream()
          .filter(copy -> !isOneReceipt() && duplicateReceipt.requestOf(copy).isEmpty())
          .filter(copy -> keptReceipt.reversals().stream().anyMatch(copy::isCopyOf))
          .toList();
    }

    /** Whether any other reversal of the duplicate may be a copy too, but that is not certain. */
    boolean hasDoubtfulReversal() {
      return duplicateReceipt.reversals().stream()
          .filter(reversal -> !isOneReceipt() && !copiedReversals().contains(reversal))
          .anyMatch(reversal -> keptReceipt.reversals().stream().anyMatch(reversal::mayBeCopyOf));
    }
  }

  @Inject
  public PaymentMerges {}

  /**
   * An unconfirmed payment is kept rather than a provider's report, because it has paid the order.
   * If both or neither are confirmed, one that pays an order is kept.
   */
  Plan<CorrectionResult> plan(Correction.Merge merge, Decision decision) {
    List<String> ids = List.of(merge.targetId(), merge.paymentId());
    Map<String, LockedReceipt> locked = locks.lock(ids, List.of());
    Optional<String> unknownId = ids.stream().filter(id -> !locked.containsKey(id)).findFirst();
    if (unknownId.isPresent()) {
      return rejected(PaymentProblem.notFound(unknownId.get()));
    }
    Payment first = locked.get(ids.get(0)).payment(ids.get(0));
    Payment second = locked.get(ids.get(1)).payment(ids.get(1));
    if (first.id().equals(second.id())
        || !payments.isOurs(first)
        || !payments.isOurs(second)
        || !first.currency().equals(second.currency())) {
      return conflict(
          "Only two readable payments of this application, in one currency, can be the same money.");
    }
    boolean keepsFirst =
        first.mayBeUnconfirmed() == second.mayBeUnconfirmed()
            ? first.orderId() != null && second.orderId() == null
            : first.mayBeUnconfirmed();
    Payment kept = keepsFirst ? first : second;
    Payment duplicate = keepsFirst ? second : first;
    Receipt keptReceipt = locked.get(kept.id()).current();
    Pair pair = new Pair(kept, keptReceipt, duplicate, locked.get(duplicate.id()).current());
    if (keptReceipt.part(kept.id()).isEmpty()
        || pair.duplicateReceipt.part(duplicate.id()).isEmpty()) {
      return pair.isOneReceipt()
          ? repeated()
          : conflict("A payment that was dismissed or split holds no money.");
    }
    Optional<Refusal> rejection =
        reasonNotSameMoney(pair)
            .map(PaymentProblem::conflict)
            .or(() -> checkRefundsAndTenant(pair));
    if (rejection.isPresent()) {
      return rejected(rejection.get());
    }
    // If the provider has reported more, the excess becomes an unapplied payment.
    long keptMinor = Math.min(kept.amountMinor(), duplicate.amountMinor());
    long changeMinor = kept.orderId() == null ? 0 : keptMinor - kept.amountMinor();
    Set<OrderEffect> effects = new LinkedHashSet<>();
    orders.lock(kept.relatedOrderId()).ifPresent(own -> effects.add(own.effectOf(changeMinor, 0)));
    effects.addAll(allocations.effectsOfUnapplying(duplicate));
    long largerMinor = Math.max(kept.amountMinor(), duplicate.amountMinor());
    Runnable change = () -> merge(pair, locked, keptMinor, decision);
    return planned(List.copyOf(effects), largerMinor, kept.currency(), change);
  }

  /** Says why the two cannot be the same money. Only a confirmation may have another amount. */
  private static Optional<String> reasonNotSameMoney(Pair pair) {
    Payment duplicate = pair.duplicate;
    // Within one receipt, only a provider's further report can be a duplicate.
    boolean cannotBeDuplicate =
        pair.isOneReceipt() && (duplicate.splitFrom() != null || duplicate.confirmation() != null);
    boolean hasOtherAmount = !pair.kept.amountMinor().equals(duplicate.amountMinor());
    if (!pair.isConfirmation() && (hasOtherAmount || cannotBeDuplicate)) {
      return Optional.of("These payments differ in amount, or are parts of one transfer.");
    }
    ReceiptPart.Use use = pair.duplicateReceipt.part(duplicate.id()).orElseThrow().use();
    // The operator has matched only the kept payment, and not the other parts of its receipt.
    boolean hasOtherParts = !pair.isOneReceipt() && pair.keptReceipt.parts().size() > 1;
    if (hasOtherParts || use == ReceiptPart.Use.MARKED_REFUNDED) {
      return Optional.of("One of the payments has other parts, or is marked as refunded.");
    }
    return Optional.of(
            "Both providers have reported a refund or dispute that may be the same, and could count twice.")
        .filter(any -> pair.hasDoubtfulReversal());
  }

  /**
   * A pending refund or an unassigned reversal blocks a merge. The pending refund of an unconfirmed
   * payment does not, because it may need the provider's real reference in order to succeed.
   */
  private Optional<Refusal> checkRefundsAndTenant(Pair pair) {
    String provider = pair.duplicateReceipt.provider();
    boolean allowsPendingRefund =
        pair.isConfirmation()
            && pair.keptReceipt.provider().equals(provider)
            && pair.keptReceipt.unassignedMinor() == 0;
    Optional<Refusal> ofKept = pair.keptReceipt.refusalToUse(pair.kept.id());
    Optional<Order> order = orders.lock(pair.kept.orderId());
    return pair.duplicateReceipt
        .refusalToUse(pair.duplicate.id())
        .or(() -> ofKept.filter(any -> !pair.isOneReceipt() && !allowsPendingRefund))
        .or(() -> order.flatMap(paid -> providerTenants.rejectionFor(provider, paid.tenant())));
  }

  /**
   * Both rows end up in one receipt, to whose provider and reference later refunds are sent. That
   * is the duplicate's receipt if it confirms the kept payment, or has further parts.
   */
  private void merge(
      Pair pair, Map<String, LockedReceipt> locked, long keptMinor, Decision decision) {
    Arrival arrival = Arrival.byOperator(decision);
    LockedReceipt ofKept = locked.get(pair.kept.id());
    LockedReceipt ofDuplicate = locked.get(pair.duplicate.id());
    pair.copiedReversals().forEach(copy -> bookkeeper.remove(ofDuplicate, copy, arrival));
    allocations.unapply(pair.duplicate, decision);
    boolean usesDuplicatesReceipt =
        pair.isConfirmation() || pair.duplicateReceipt.parts().size() > 1;
    LockedReceipt joint = usesDuplicatesReceipt ? ofDuplicate : ofKept;
    if (!pair.isOneReceipt() && usesDuplicatesReceipt) {
      joint.absorb(ofKept);
    } else if (!pair.isOneReceipt()) {
      // It is booked first, so that the events for its order still name its own provider.
      bookkeeper.book(ofDuplicate, arrival);
      joint.absorb(ofDuplicate);
    }
    unconfirmedPayments.merge(joint, pair.kept, pair.duplicate, keptMinor, decision, arrival);
    bookkeeper.book(joint, arrival);
  }
}
