package org.justonce.order.money;

import static org.justonce.order.plan.CorrectionResult.conflict;
import static org.justonce.order.plan.CorrectionResult.planned;
import static org.justonce.order.plan.CorrectionResult.rejected;
import static org.justonce.order.plan.CorrectionResult.repeated;

import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.application.TenantScope;
import org.justonce.order.Allocations;
import org.justonce.order.Claims;
import org.justonce.order.Order;
import org.justonce.order.OrderStore;
import org.justonce.order.Payment;
import org.justonce.order.PaymentStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.Correction;
import org.justonce.order.plan.CorrectionResult;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.ReceiptPart;
import org.justonce.order.receipt.Reversal;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.ProviderTenants;
import org.justonce.order.value.Refusal;
import org.justonce.platform.NodeSingleton;

/** Plans the correction that two payments are the same money. Transaction: the caller's. */
@NodeSingleton
public class PaymentMerges {

  private final OrderStore orders;
  private final PaymentStore payments;
  private final ReceiptLocks locks;
  private final Allocations allocations;
  private final Claims claims;
  private final ReceiptBookkeeper bookkeeper;
  private final ProviderTenants providerTenants;

  @Inject
  public PaymentMerges(
      OrderStore orders,
      PaymentStore payments,
      ReceiptLocks locks,
      Allocations allocations,
      Claims claims,
      ReceiptBookkeeper bookkeeper,
      ProviderTenants providerTenants) {
    this.orders = orders;
    this.payments = payments;
    this.locks = locks;
    this.allocations = allocations;
    this.claims = claims;
    this.bookkeeper = bookkeeper;
    this.providerTenants = providerTenants;
  }

  /** The claim keeps its order. Of two claims or two reports, the applied one does. */
  Plan<CorrectionResult> plan(Correction.Merge merge, Decision decision) {
    locks.lock(List.of(merge.targetId(), merge.paymentId()), List.of());
    Payment target = payments.lock(merge.targetId()).orElse(null);
    Payment other = payments.lock(merge.paymentId()).orElse(null);
    if (target == null || other == null) {
      return rejected(
          Refusal.paymentNotFound(target == null ? merge.targetId() : merge.paymentId()));
    }
    if (target.id().equals(other.id())
        || !payments.shared().isOurs(target)
        || !payments.shared().isOurs(other)
        || !target.currency().equals(other.currency())) {
      return conflict(
          "Only two readable payments of this application, in one currency, can be the same money.");
    }
    boolean isOfOneKind = target.mayBeUnconfirmedClaim() == other.mayBeUnconfirmedClaim();
    boolean keepsTarget =
        isOfOneKind
            ? target.orderId() != null && other.orderId() == null
            : target.mayBeUnconfirmedClaim();
    return keepsTarget ? plan(target, other, decision) : plan(other, target, decision);
  }

  private Plan<CorrectionResult> plan(Payment claim, Payment report, Decision decision) {
    Receipt claimed = payments.receipts().of(claim.id());
    Receipt reported = payments.receipts().of(report.id());
    boolean isOneReceipt = claimed.id().equals(reported.id());
    if (claimed.part(claim.id()).isEmpty() || reported.part(report.id()).isEmpty()) {
      return isOneReceipt
          ? repeated()
          : conflict("A payment that was dismissed or split holds no money.");
    }
    boolean correctsClaim = claim.mayBeUnconfirmedClaim() && !report.mayBeUnconfirmedClaim();
    if (!correctsClaim
        && (!claim.amountMinor().equals(report.amountMinor())
            || (isOneReceipt && (report.splitFrom() != null || report.claim() != null)))) {
      return conflict("These payments differ in amount, or are parts of one transfer.");
    }
    if ((!isOneReceipt && claimed.parts().size() > 1)
        || reported.part(report.id()).orElseThrow().use() == ReceiptPart.Use.MARKED_REFUNDED) {
      return conflict("One of the payments has other parts, or is marked as refunded.");
    }
    List<Reversal> copies = isOneReceipt ? List.of() : copiesOf(claimed, reported);
    if (!isOneReceipt && hasUnclearCopy(claimed, reported, copies)) {
      return conflict(
          "Both providers have reported a refund or dispute that may be the same, and could count twice.");
    }
    // Of two claims or two reports, the one that stays keeps its provider and reference for
    // refunds.
    boolean keepsProvider = !correctsClaim && !isOneReceipt && reported.parts().size() == 1;
    Optional<Order> order = orders.lock(TenantScope.ALL, claim.orderId());
    // A pending refund of the claim keeps its key, and may need the provider's reference to end.
    boolean keepsRefunds =
        correctsClaim
            && claimed.provider().equals(reported.provider())
            && claimed.unassignedMinor() == 0;
    Optional<Refusal> rejection =
        reported
            .refusalToUse(report.id())
            .or(
                () ->
                    isOneReceipt || keepsRefunds
                        ? Optional.empty()
                        : claimed.refusalToUse(claim.id()))
            .or(
                () ->
                    order.flatMap(
                        paid -> providerTenants.rejectionFor(reported.provider(), paid.tenant())));
    if (rejection.isPresent()) {
      return rejected(rejection.get());
    }
    long keptMinor = Math.min(claim.amountMinor(), report.amountMinor());
    List<OrderEffect> effects =
        Stream.concat(
                orders.lock(TenantScope.ALL, claim.relatedOrderId()).stream()
                    .map(
                        related ->
                            related.effectOf(
                                order.isEmpty() ? 0 : keptMinor - claim.amountMinor(), 0)),
                allocations.effectsOfUnapplying(report).stream())
            .distinct()
            .toList();
    return planned(
        effects,
        Math.max(claim.amountMinor(), report.amountMinor()),
        claim.currency(),
        () -> {
          Arrival arrival = Arrival.byOperator(decision);
          copies.forEach(copy -> bookkeeper.removeCopy(report.id(), copy, arrival));
          allocations.unapply(report, decision);
          if (keepsProvider) {
            bookkeeper.book(report.id(), arrival);
            payments.receipts().link(report.id(), claimed.id());
          }
          claims.merge(claim, report, keptMinor, decision, arrival);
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
