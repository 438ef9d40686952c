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
import java.util.stream.Stream;
import org.justonce.business.Refusal;
import org.justonce.container.NodeSingleton;
import org.justonce.order.Allocations;
import org.justonce.order.OrderStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;

/** Plans and runs the merge of a {@link PaymentPair}. Transaction: the caller's. */
@NodeSingleton
public record PaymentMerges(
    OrderStore orders,
    PaymentStore payments,
    ReceiptLocks locks,
    Allocations allocations,
    ReceiptBookkeeper bookkeeper,
    ProviderTenants providerTenants) {

  @Inject
  public PaymentMerges {}

  Plan<CorrectionResult> plan(Correction.Merge merge, Decision decision) {
    Map<String, LockedReceipt> locked =
        locks.lock(List.of(merge.targetId(), merge.paymentId()), List.of());
    LockedReceipt ofFirst = locked.get(merge.targetId());
    LockedReceipt ofSecond = locked.get(merge.paymentId());
    if (ofFirst == null || ofSecond == null) {
      return rejected(
          PaymentProblem.notFound(ofFirst == null ? merge.targetId() : merge.paymentId()));
    }
    Payment first = ofFirst.payment(merge.targetId());
    Payment second = ofSecond.payment(merge.paymentId());
    if (first.id().equals(second.id())
        || !payments.isOurs(first)
        || !payments.isOurs(second)
        || !first.currency().equals(second.currency())) {
      return conflict(
          "Only two readable payments of this application, in one currency, can be the same money.");
    }
    PaymentPair pair = PaymentPair.of(first, ofFirst.current(), second, ofSecond.current());
    if (Stream.of(first, second).anyMatch(row -> !row.holdsMoney() && !row.isSplit())) {
      // An earlier merge has left both in one receipt, and has dismissed one.
      return pair.isOneReceipt() ? repeated() : conflict("A dismissed payment holds no money.");
    }
    return pair.rejection()
        .or(() -> checkProvider(pair))
        .map(CorrectionResult::rejected)
        .orElseGet(() -> planAllowed(pair, locked, decision));
  }

  /** The duplicate's provider must be allowed to pay the kept payment's orders. */
  private Optional<Refusal> checkProvider(PaymentPair pair) {
    String provider = pair.duplicateReceipt().provider();
    return pair.keptReceipt().parts().stream()
        .filter(part -> pair.kept().isSplit() || part.id().equals(pair.kept().id()))
        .flatMap(part -> orders.lock(part.orderId()).stream())
        .flatMap(order -> providerTenants.rejectionFor(provider, order.tenant()).stream())
        .findFirst();
  }

  /** The order keeps the lower amount. If the provider has reported more, the rest is unapplied. */
  private Plan<CorrectionResult> planAllowed(
      PaymentPair pair, Map<String, LockedReceipt> locked, Decision decision) {
    Payment kept = pair.kept();
    Payment duplicate = pair.duplicate();
    long lowerMinor = Math.min(kept.amountMinor(), duplicate.amountMinor());
    long changeMinor = kept.orderId() == null ? 0 : lowerMinor - kept.amountMinor();
    Set<OrderEffect> effects = new LinkedHashSet<>();
    orders.lock(kept.relatedOrderId()).ifPresent(own -> effects.add(own.effectOf(changeMinor, 0)));
    effects.addAll(allocations.effectsOfUnapplying(duplicate));
    Arrival arrival = Arrival.byOperator(decision);
    // The report's own entry is then reversed, so the kept payment must take its day.
    boolean isConfirmedInReceipt = pair.isOneReceipt() && pair.isConfirmation();
    return planned(
        List.copyOf(effects),
        Math.max(kept.amountMinor(), duplicate.amountMinor()),
        kept.currency(),
        () -> {
          LockedReceipt ofDuplicate = locked.get(duplicate.id());
          pair.copiedReversals().forEach(copy -> bookkeeper.remove(ofDuplicate, copy, arrival));
          allocations.unapply(ofDuplicate, duplicate, decision);
          LockedReceipt joint = joinReceipts(pair, locked.get(kept.id()), ofDuplicate, arrival);
          allocations.merge(joint, kept, duplicate, lowerMinor, decision, arrival);
          bookkeeper.book(joint, arrival);
          if (isConfirmedInReceipt) {
            bookkeeper.copyValueDate(joint, duplicate, kept, arrival);
          }
        });
  }

  /**
   * Returns the one receipt that has both rows from now on. Refunds go to its provider and
   * reference, so it is the duplicate's if that is the provider's own report, or has further parts.
   */
  private LockedReceipt joinReceipts(
      PaymentPair pair, LockedReceipt ofKept, LockedReceipt ofDuplicate, Arrival arrival) {
    if (pair.isOneReceipt()) {
      ofKept.absorb(ofDuplicate);
      return ofKept;
    }
    if (pair.isConfirmation() || pair.duplicateReceipt().parts().size() > 1) {
      ofDuplicate.absorb(ofKept);
      return ofDuplicate;
    }
    // It is booked first, so that the events for its order still name its own provider.
    bookkeeper.book(ofDuplicate, arrival);
    ofKept.absorb(ofDuplicate);
    return ofKept;
  }
}
