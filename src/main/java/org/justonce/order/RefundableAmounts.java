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

/**
 * Computes how much of each payment can still be refunded. A reversal is a refund or dispute.
 * Siblings ("shares") are payment rows with one provider reference, such as the parts of a split.
 */
@ApplicationScoped
class RefundableAmounts {

  private PaymentStore payments;
  private PaymentReversalStore reversalStore;
  private RefundStore refunds;

  /** For the container. */
  RefundableAmounts() {}

  @Inject
  RefundableAmounts(
      PaymentStore payments, PaymentReversalStore reversalStore, RefundStore refunds) {
    this.payments = payments;
    this.reversalStore = reversalStore;
    this.refunds = refunds;
  }

  /**
   * The refundable amount of each payment of an order, oldest first. A reversal on the order whose
   * reference matches no payment may be the same money under another reference. It is therefore
   * deducted from that provider's payments first, then from the others.
   *
   * <p>Transaction: the caller's, which has locked the order.
   */
  List<Refundable> of(Order order, List<Refund> refundRequests) {
    List<PaymentReversal> unmatched = new ArrayList<>(reversalStore.ofOrder(order));
    List<Refundable> refundables = new ArrayList<>();
    for (Payment payment : payments.settling(order.id())) {
      String paymentRef = payments.providersName(payment);
      List<PaymentReversal> reversals = reversalStore.ofPayment(payment.provider(), paymentRef);
      unmatched.removeAll(reversals);
      refundables.add(refundable(payment, paymentRef, reversals, refundRequests));
    }
    for (PaymentReversal reversal : unmatched) {
      long uncoveredMinor =
          deduct(reversal.reversedMinor(), refundables, reversal.provider()::equals);
      deduct(uncoveredMinor, refundables, anyProvider -> true);
    }
    return refundables;
  }

  /** The refundable amount of a payment without an order, which the caller has locked. */
  Refundable of(Payment payment) {
    String paymentRef = payments.providersName(payment);
    return refundable(
        payment,
        paymentRef,
        reversalStore.ofPayment(payment.provider(), paymentRef),
        refunds.ofPayment(payment.provider(), paymentRef));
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
                            reversalStore.ofPayment(refund.provider(), refund.providerRef()),
                            others))
                .toList();
    return refundables.stream()
        .filter(one -> refund.isPendingFor(one.provider(), one.providerRef()))
        .mapToLong(Refundable::refundableMinor)
        .sum();
  }

  /**
   * The refunded or disputed amount. A share also bears whatever its siblings were reversed beyond
   * their own amounts, unless an operator split the share off for an order.
   */
  long reversedMinor(Payment payment) {
    return reversalStore.reversedMinor(payment)
        + (payment.isShare() && !Payment.SHARE.equals(payment.reason())
            ? siblingExcessMinor(payment)
            : 0);
  }

  /** Whether the payment has a pending refund, requested here or at the provider. */
  boolean isBeingRefunded(Payment payment) {
    String paymentRef = payments.providersName(payment);
    return pendingRefundsMinor(
            payment.provider(), paymentRef, refunds.ofPayment(payment.provider(), paymentRef))
        > 0;
  }

  private Refundable refundable(
      Payment payment,
      String paymentRef,
      List<PaymentReversal> reversals,
      List<Refund> refundRequests) {
    long netMinor =
        netMinor(payment, paymentRef, reversals, refundRequests) - siblingExcessMinor(payment);
    return new Refundable(payment.id(), payment.provider(), paymentRef, Math.max(0, netMinor));
  }

  /** The amount less reversals and pending refunds; at most 0 while a dispute blocks refunds. */
  private long netMinor(
      Payment payment,
      String paymentRef,
      List<PaymentReversal> reversals,
      List<Refund> refundRequests) {
    long netMinor =
        payment.ownMinor()
            - reversedMinor(reversals)
            - pendingRefundsMinor(payment.provider(), paymentRef, refundRequests);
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
                    reversalStore.ofPayment(provider, other.providerRef()),
                    refunds.ofPayment(provider, other.providerRef())))
        .map(netMinor -> Math.max(0, -netMinor))
        .sum();
  }

  private long pendingRefundsMinor(
      String provider, String paymentRef, List<Refund> refundRequests) {
    long requestedMinor =
        refundRequests.stream()
            .filter(one -> one.isPendingFor(provider, paymentRef))
            .mapToLong(Refund::amountMinor)
            .sum();
    return requestedMinor
        + refunds.reportedRefunds(provider, paymentRef).stream()
            .filter(one -> one.status() == RefundStatus.PENDING)
            .filter(
                one ->
                    refundRequests.stream()
                        .noneMatch(request -> one.refundRef().equals(request.refundRef())))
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
