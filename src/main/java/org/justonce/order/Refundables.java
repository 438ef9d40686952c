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

/** What can still be given back of an order's money. */
@ApplicationScoped
class Refundables {

  private PaymentLedger payments;
  private PaymentReversalLedger ledger;
  private RefundStore refunds;

  /** For the container. */
  Refundables() {}

  @Inject
  Refundables(PaymentLedger payments, PaymentReversalLedger ledger, RefundStore refunds) {
    this.payments = payments;
    this.ledger = ledger;
    this.refunds = refunds;
  }

  /**
   * The payments that have settled an order, the first ones first. What a provider has given back
   * for the order under a reference that none of them has is taken from its own payments, then from
   * others: it may be the same money by another name.
   *
   * <p>Transaction: the caller's, which has locked the order.
   *
   * @param asked the refunds of the order that were asked for here
   */
  List<Refundable> of(Order order, List<Refund> asked) {
    List<PaymentReversal> ofNoPayment = new ArrayList<>(ledger.ofOrder(order));
    List<Refundable> left = new ArrayList<>();
    for (Payment payment : payments.settling(order.id())) {
      String reference = payments.providersName(payment);
      List<PaymentReversal> told = ledger.ofPayment(payment.provider(), reference);
      ofNoPayment.removeAll(told);
      left.add(left(payment, reference, told, asked));
    }
    for (PaymentReversal gone : ofNoPayment) {
      long rest = take(gone.missingMinor(), left, gone.provider()::equals);
      take(rest, left, anyProvider -> true);
    }
    return left;
  }

  /** Of a payment without an order, which the caller has locked. */
  Refundable of(Payment payment) {
    String reference = payments.providersName(payment);
    return left(
        payment,
        reference,
        ledger.ofPayment(payment.provider(), reference),
        refunds.ofPayment(payment.provider(), reference));
  }

  /** What is left of its payment beside this refund; the caller has locked its order or payment. */
  long leftFor(Refund refund, Optional<Order> order) {
    List<Refund> others =
        refunds.ofPayment(refund.provider(), refund.providerRef()).stream()
            .filter(one -> !one.id().equals(refund.id()))
            .toList();
    List<Refundable> left =
        order.isPresent()
            ? of(order.get(), others)
            : payments
                .find(refund.provider(), refund.providerRef())
                .filter(payment -> !payment.isResolvedBy(ResolutionAction.DISMISS))
                .stream()
                .map(
                    payment ->
                        left(
                            payment,
                            refund.providerRef(),
                            ledger.ofPayment(refund.provider(), refund.providerRef()),
                            others))
                .toList();
    return left.stream()
        .filter(one -> refund.isPendingOf(one.provider(), one.providerRef()))
        .mapToLong(Refundable::leftMinor)
        .sum();
  }

  /** How much of a payment is gone, or may be; of a share, also what overdraws the others. */
  long missing(Payment payment) {
    return ledger.missing(payment)
        + (payment.isShare() && !Payment.SHARE.equals(payment.reason())
            ? overdraftBeside(payment)
            : 0);
  }

  /** Whether a refund of it was asked for, here or at its provider, and has not ended. */
  boolean isBeingRefunded(Payment payment) {
    String reference = payments.providersName(payment);
    return pending(payment.provider(), reference, refunds.ofPayment(payment.provider(), reference))
        > 0;
  }

  private Refundable left(
      Payment payment, String reference, List<PaymentReversal> told, List<Refund> asked) {
    long rest = rest(payment, reference, told, asked) - overdraftBeside(payment);
    return new Refundable(payment.id(), payment.provider(), reference, Math.max(0, rest));
  }

  /** Below 0 when more is gone than it had; at most 0 while a dispute holds it. */
  private long rest(
      Payment payment, String reference, List<PaymentReversal> told, List<Refund> asked) {
    long rest = payment.ownMinor() - missing(told) - pending(payment.provider(), reference, asked);
    boolean isHeld = told.stream().anyMatch(one -> one.holdsRefunds(payment.currency()));
    return isHeld ? Math.min(0, rest) : rest;
  }

  /** Payments with one reference are one at the provider, so what overdraws one is gone of all. */
  private long overdraftBeside(Payment payment) {
    String provider = payment.provider();
    return Stream.concat(
            payment.isShare()
                ? payments.find(provider, payment.reportedRef()).stream()
                : Stream.empty(),
            payments.shared().sharesOf(provider, payment.reportedRef()).stream())
        .filter(other -> !other.id().equals(payment.id()))
        .mapToLong(
            other ->
                rest(
                    other,
                    other.providerRef(),
                    ledger.ofPayment(provider, other.providerRef()),
                    refunds.ofPayment(provider, other.providerRef())))
        .map(rest -> Math.max(0, -rest))
        .sum();
  }

  private long pending(String provider, String reference, List<Refund> asked) {
    long here =
        asked.stream()
            .filter(one -> one.isPendingOf(provider, reference))
            .mapToLong(Refund::amountMinor)
            .sum();
    return here
        + refunds.reported(provider, reference).stream()
            .filter(one -> one.status() == RefundStatus.PENDING)
            .filter(one -> asked.stream().noneMatch(own -> one.refundRef().equals(own.backRef())))
            .mapToLong(ReportedRefund::amountMinor)
            .sum();
  }

  private static long missing(List<PaymentReversal> told) {
    return told.stream().mapToLong(PaymentReversal::missingMinor).sum();
  }

  /** Lessens what is left of the providers' payments, and gives what they did not have. */
  private static long take(long minor, List<Refundable> payments, Predicate<String> providers) {
    long toTake = minor;
    for (int i = 0; i < payments.size(); i++) {
      Refundable one = payments.get(i);
      long taken = providers.test(one.provider()) ? Math.min(toTake, one.leftMinor()) : 0;
      toTake -= taken;
      payments.set(i, one.limitedTo(one.leftMinor() - taken));
    }
    return toTake;
  }
}
