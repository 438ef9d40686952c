package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** What can still be given back of an order's money. */
@ApplicationScoped
class Refundables {

  @Inject private PaymentLedger payments;
  @Inject private MoneyBackLedger ledger;

  /**
   * The payments that have settled an order, the first ones first. What a provider has given back
   * for the order under a reference that none of them has is taken from the first ones: it may be
   * the same money by another name.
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
    return without(missing(ofNoPayment), left);
  }

  private static long missing(List<MoneyBack> told) {
    return told.stream().mapToLong(MoneyBack::missingMinor).sum();
  }

  private static List<Refundable> without(long goneMinor, List<Refundable> payments) {
    List<Refundable> left = new ArrayList<>();
    long toTake = goneMinor;
    for (Refundable one : payments) {
      long taken = Math.min(toTake, one.leftMinor());
      toTake -= taken;
      left.add(new Refundable(one.provider(), one.providerRef(), one.leftMinor() - taken));
    }
    return left;
  }
}
