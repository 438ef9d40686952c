package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** What can still be given back of an order's money. */
@ApplicationScoped
class Refundables {

  private PaymentLedger payments;
  private MoneyBackLedger ledger;

  /** For the container. */
  Refundables() {}

  @Inject
  Refundables(PaymentLedger payments, MoneyBackLedger ledger) {
    this.payments = payments;
    this.ledger = ledger;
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
    List<MoneyBack> ofNoPayment = new ArrayList<>(ledger.ofOrder(order));
    List<Refundable> left = new ArrayList<>();
    for (Payment payment : payments.settling(order.id())) {
      String reference = payments.providersName(payment);
      List<MoneyBack> told = ledger.ofPayment(payment.provider(), reference);
      ofNoPayment.removeAll(told);
      long going =
          asked.stream()
              .filter(one -> one.isPendingOf(payment.provider(), reference))
              .mapToLong(Refund::amountMinor)
              .sum();
      long rest = Math.max(0, payment.amountMinor() - missing(told) - going);
      left.add(new Refundable(payment.provider(), reference, rest));
    }
    for (MoneyBack gone : ofNoPayment) {
      long rest = take(gone.missingMinor(), left, gone.provider()::equals);
      take(rest, left, anyProvider -> true);
    }
    return left;
  }

  private static long missing(List<MoneyBack> told) {
    return told.stream().mapToLong(MoneyBack::missingMinor).sum();
  }

  /** Lessens what is left of the providers' payments, and gives what they did not have. */
  private static long take(long minor, List<Refundable> payments, Predicate<String> providers) {
    long toTake = minor;
    for (int i = 0; i < payments.size(); i++) {
      Refundable one = payments.get(i);
      long taken = providers.test(one.provider()) ? Math.min(toTake, one.leftMinor()) : 0;
      toTake -= taken;
      payments.set(i, new Refundable(one.provider(), one.providerRef(), one.leftMinor() - taken));
    }
    return toTake;
  }
}
