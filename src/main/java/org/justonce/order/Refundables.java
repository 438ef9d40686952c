package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.justonce.order.value.RefundStatus;
import org.justonce.order.value.Refundable;
import org.justonce.order.value.ReportedRefund;
import org.justonce.order.value.ResolutionAction;

/** Computes the refundable amounts of payments. */
@ApplicationScoped
class Refundables {

  private PaymentStore payments;
  private PaymentReversalStore store;
  private RefundStore refunds;

  /** For the container. */
  Refundables() {}

  @Inject
  Refundables(PaymentStore payments, PaymentReversalStore store, RefundStore refunds) {
    this.payments = payments;
    this.store = store;
    this.refunds = refunds;
  }

  /**
   * The refundable amount of each payment of an order, oldest first. A reversal on the order whose
   * reference matches no payment may be the same money under another reference. It is therefore
   * deducted from that provider's payments first, then from the others.
   *
   * <p>Transaction: the caller's, which has locked the order.
   *
   * @param requested the order's refunds that were requested here
   */
  List<Refundable> of(Order order, List<Refund> requested) {
    List<PaymentReversal> unmatched = new ArrayList<>(store.ofOrder(order));
    List<Refundable> refundables = new ArrayList<>();
    for (Payment payment : payments.settling(order.id())) {
      String reference = payments.providersName(payment);
      List<PaymentReversal> reversals = store.ofPayment(payment.provider(), reference);
      unmatched.removeAll(reversals);
      refundables.add(refundable(payment, reference, reversals, requested));
    }
    for (PaymentReversal reversal : unmatched) {
      long uncoveredMinor =
          deduct(reversal.reversedMinor(), refundables, reversal.provider()::equals);
      deduct(uncoveredMinor, refundables, anyProvider -> true);
    }
    return refundables;
  }

  /** The refundable amount of an unapplied payment, which the caller has locked. */
  Refundable of(Payment payment) {
    String reference = payments.providersName(payment);
    return refundable(
        payment,
        reference,
        store.ofPayment(payment.provider(), reference),
        refunds.ofPayment(payment.provider(), reference));
  }

  /** The refundable amount, ignoring this refund itself. The caller locks its order or payment. */
  long refundableMinorFor(Refund refund, Optional<Order> order) {
    List<Refund> others =
        refunds.ofPayment(refund.provider(), refund.providerRef()).stream()
            .filter(one -> !one.id().equals(refund.id()))
            .toList();
    List<Refundable> refundables =
        order.isPresent()
            ? of(order.get(), others)
            : payments
                .find(refund.provider(), refund.providerRef())
                .filter(payment -> !payment.isResolvedBy(ResolutionAction.DISMISS))
                .stream()
                .map(
                    payment ->
                        refundable(
                            payment,
                            refund.providerRef(),
                            store.ofPayment(refund.provider(), refund.providerRef()),
                            others))
                .toList();
    return refundables.stream()
        .filter(one -> refund.isPendingFor(one.provider(), one.providerRef()))
        .mapToLong(Refundable::refundableMinor)
        .sum();
  }

  /**
   * The refunded or disputed amount. A split's remainder or a reported share also bears the excess
   * reversals of the other payments with its reference.
   */
  long reversedMinor(Payment payment) {
    return store.reversedMinor(payment)
        + (payment.isShare() && !Payment.SHARE.equals(payment.reason())
            ? siblingExcessMinor(payment)
            : 0);
  }

  /** Whether the payment has a pending refund, requested here or at the provider. */
  boolean isBeingRefunded(Payment payment) {
    String reference = payments.providersName(payment);
    return pendingRefundsMinor(
            payment.provider(), reference, refunds.ofPayment(payment.provider(), reference))
        > 0;
  }

  private Refundable refundable(
      Payment payment, String reference, List<PaymentReversal> reversals, List<Refund> requested) {
    long netMinor =
        netMinor(payment, reference, reversals, requested) - siblingExcessMinor(payment);
    return new Refundable(payment.id(), payment.provider(), reference, Math.max(0, netMinor));
  }

  /** The amount less reversals and pending refunds; at most 0 while a dispute blocks refunds. */
  private long netMinor(
      Payment payment, String reference, List<PaymentReversal> reversals, List<Refund> requested) {
    long netMinor =
        payment.ownMinor()
            - reversedMinor(reversals)
            - pendingRefundsMinor(payment.provider(), reference, requested);
    boolean isBlocked = reversals.stream().anyMatch(one -> one.blocksRefunds(payment.currency()));
    return isBlocked ? Math.min(0, netMinor) : netMinor;
  }

  /**
   * The amount by which reversals exceed the other payments with this reference. The provider sees
   * all of them as one payment, so the excess reduces this payment too.
   */
  private long siblingExcessMinor(Payment payment) {
    String provider = payment.provider();
    return Stream.concat(
            payment.isShare()
                ? payments.find(provider, payment.reportedRef()).stream()
                : Stream.empty(),
            payments.shared().sharesOf(provider, payment.reportedRef()).stream())
        .filter(other -> !other.id().equals(payment.id()))
        .mapToLong(
            other ->
                netMinor(
                    other,
                    other.providerRef(),
                    store.ofPayment(provider, other.providerRef()),
                    refunds.ofPayment(provider, other.providerRef())))
        .map(netMinor -> Math.max(0, -netMinor))
        .sum();
  }

  private long pendingRefundsMinor(String provider, String reference, List<Refund> requested) {
    long requestedMinor =
        requested.stream()
            .filter(one -> one.isPendingFor(provider, reference))
            .mapToLong(Refund::amountMinor)
            .sum();
    return requestedMinor
        + refunds.reported(provider, reference).stream()
            .filter(one -> one.status() == RefundStatus.PENDING)
            .filter(
                one -> requested.stream().noneMatch(own -> one.refundRef().equals(own.backRef())))
            .mapToLong(ReportedRefund::amountMinor)
            .sum();
  }

  private static long reversedMinor(List<PaymentReversal> reversals) {
    return reversals.stream().mapToLong(PaymentReversal::reversedMinor).sum();
  }

  /** Deducts an amount from the matching providers' payments; returns the part not covered. */
  private static long deduct(
      long amountMinor, List<Refundable> payments, Predicate<String> providers) {
    long uncoveredMinor = amountMinor;
    for (int i = 0; i < payments.size(); i++) {
      Refundable one = payments.get(i);
      long deductedMinor =
          providers.test(one.provider()) ? Math.min(uncoveredMinor, one.refundableMinor()) : 0;
      uncoveredMinor -= deductedMinor;
      payments.set(i, one.limitedTo(one.refundableMinor() - deductedMinor));
    }
    return uncoveredMinor;
  }
}
