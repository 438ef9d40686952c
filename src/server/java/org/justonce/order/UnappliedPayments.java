package org.justonce.order;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import org.justonce.business.Refusal;
import org.justonce.business.TenantScope;
import org.justonce.container.NodeSingleton;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/**
 * Keeps the money that a provider has reported and that no order takes, for an operator. It also
 * says when an order may take such a payment over.
 *
 * <p>A "discarded" payment comes from a dead letter that an operator has discarded. Its data may be
 * wrong, so it is kept unapplied until its sender reports it again. Transaction: the caller's.
 */
@NodeSingleton
public record UnappliedPayments(
    OrderStore orders,
    PaymentStore payments,
    ReceiptStore receipts,
    ReceiptLocks locks,
    UnconfirmedPayments unconfirmed,
    ReceiptBookkeeper bookkeeper,
    OrderHistory history,
    ProviderTenants providerTenants) {

  @Inject
  public UnappliedPayments {}

  /**
   * Stores a provider's report that was not applied. Under a new reference, it becomes an unapplied
   * payment. Under a known one, it confirms or corrects an unconfirmed payment, or else becomes a
   * further unapplied row of that receipt.
   *
   * @param order null if the report names no existing order
   * @param result the result of trying to apply it: refused, or already paid
   * @param unconfirmedOfHold a shop's payment of the hold that this report captures, to merge with
   * @return "already paid" if it has corrected a payment of the order; "reference used" if it is
   *     refused under a known reference; otherwise the given result
   */
  PaymentResult keep(
      PaymentFact fact,
      Order order,
      PaymentResult result,
      Optional<Payment> unconfirmedOfHold,
      Arrival arrival) {
    PaymentFact toStore =
        isOtherTenantsAccount(fact.provider(), order) ? fact.withoutOrder() : fact;
    if (!(result instanceof PaymentResult.Refused rejected)) {
      // The order has this payment already, so the report confirms it or corrects its amount.
      unconfirmed.recordFurtherReport(fact, toStore, order, arrival);
      return result;
    }
    String reason = rejected.refusal().problem().code();
    boolean isNewReference =
        payments.tryInsertUnapplied(toStore, reason, arrival, StoredInstant.now());
    if (!isNewReference) {
      return unconfirmed
          .recordFurtherReport(fact, toStore, order, arrival)
          .flatMap(this::alreadyPaidBy)
          .orElseGet(() -> new PaymentResult.Refused(PaymentProblem.referenceUsed()));
    }
    LockedReceipt receipt = lockReceiptOf(fact);
    Payment ofShop =
        unconfirmedOfHold.filter(held -> held.currency().equals(fact.currency())).orElse(null);
    if (ofShop == null) {
      bookkeeper.book(receipt, arrival);
      return result;
    }
    // The shop has reported this capture under another reference, such as the checkout page's id.
    Payment report = receipt.payment(receipt.id());
    receipt.absorb(locks.lock(ofShop.id()));
    unconfirmed.correct(receipt, receipt.payment(ofShop.id()), report, order, arrival);
    return alreadyPaidBy(ofShop).orElse(result);
  }

  private Optional<PaymentResult> alreadyPaidBy(Payment payment) {
    return orders
        .lock(payment.orderId())
        .map(
            order ->
                new PaymentResult.AlreadyPaid(orders.viewPaidBy(order, payment), Optional.empty()));
  }

  /**
   * Money in another tenant's provider account is stored without the order's id, because the
   * order's operators could otherwise refund it.
   */
  private boolean isOtherTenantsAccount(String provider, Order order) {
    return order != null && providerTenants.rejectionFor(provider, order.tenant()).isPresent();
  }

  private LockedReceipt lockReceiptOf(PaymentFact fact) {
    return locks.lock(payments.find(fact).orElseThrow().id());
  }

  /** Rejects a payment whose order does not exist, and keeps it if a provider has reported it. */
  PaymentResult rejectUnknownOrder(PaymentFact fact, Arrival arrival) {
    PaymentResult.Refused rejected =
        new PaymentResult.Refused(OrderProblem.notFound(fact.orderId()));
    if (!arrival.door().isFromProvider()) {
      return rejected;
    }
    replaceDiscardedReason(fact, rejected.refusal());
    return keep(fact, null, rejected, Optional.empty(), arrival);
  }

  /** Records a provider's event with unreadable data. The order's id may be null. */
  void recordUnreadable(String provider, String intendedOrderId, Arrival arrival) {
    Order order = orders.lock(intendedOrderId).orElse(null);
    Instant now = StoredInstant.now();
    payments.insertUnreadable(
        provider, isOtherTenantsAccount(provider, order) ? null : intendedOrderId, arrival, now);
    if (order != null) {
      history.attemptedUnreadably(order.id(), provider, arrival, now);
    }
  }

  /**
   * Records a payment as belonging to another application on the same provider account, because it
   * lacks this installation's id. No operator is alerted.
   *
   * @return false when its order or the payment itself is known here, and nothing was recorded
   */
  public boolean recordForOtherApplication(PaymentFact fact, Arrival arrival) {
    if (orders.lock(fact.orderId()).isPresent()) {
      return false;
    }
    if (payments.tryInsertUnapplied(
        fact, Payment.OTHER_APPLICATION, arrival, StoredInstant.now())) {
      bookkeeper.book(lockReceiptOf(fact), arrival);
    }
    return payments.find(fact).orElseThrow().isOfOtherApplication();
  }

  /**
   * Dismisses a payment that is unapplied because its provider may not serve the order's tenant, if
   * another provider on the same account now reports it for the first time.
   *
   * @return whether it was dismissed, so that the other provider can book it
   */
  public boolean tryDismissForOtherProvider(PaymentFact recorded, String otherProvider) {
    String id = receipts.paymentIdOf(recorded).orElseThrow();
    LockedReceipt receipt = locks.lock(id, recorded.orderId()).orElseThrow();
    Payment payment = receipt.payment(id);
    if (payment.status() != Payment.Status.UNAPPLIED
        || !PaymentProblem.PROVIDER_NOT_ALLOWED.code().equals(payment.reason())
        || !receipt.current().requests().isEmpty()
        || receipts.paymentIdOf(recorded.at(otherProvider)).isPresent()) {
      return false;
    }
    receipt.dismissFor(
        payment,
        null,
        Decision.byProvider(
            payment.provider(),
            "It is booked at " + otherProvider + ", which shares the account."));
    orders.journal().recordReceipt(receipt, Arrival.byNobody());
    return true;
  }

  /** Keeps the payment of a discarded message as unapplied, unless it is recorded already. */
  public void recordDiscarded(PaymentFact fact, Arrival arrival) {
    Order order = orders.lock(fact.orderId()).orElse(null);
    PaymentFact toStore =
        isOtherTenantsAccount(fact.provider(), order) ? fact.withoutOrder() : fact;
    payments.tryInsertUnapplied(toStore, Payment.MESSAGE_DISCARDED, arrival, StoredInstant.now());
    String id = payments.find(fact).orElseThrow().id();
    LockedReceipt receipt = locks.lock(id);
    if (!receipts.isRecorded(receipt.payment(id), fact)) {
      receipt.addFurtherReport(toStore, arrival);
    }
    bookkeeper.book(receipt, arrival);
  }

  /**
   * If the report repeats a discarded payment, that payment gets the reason of this rejection. It
   * is then an ordinary unapplied payment, whose amount a later report can no longer correct.
   */
  void replaceDiscardedReason(PaymentFact report, Refusal rejection) {
    Predicate<Payment> isRepeated = row -> row.isDiscarded() && row.isRepeatedBy(report);
    Payment found = payments.find(report).filter(isRepeated).orElse(null);
    if (found == null) {
      return;
    }
    LockedReceipt receipt = locks.lock(found.id());
    Payment payment = receipt.payment(found.id());
    if (isRepeated.test(payment)) {
      receipt.reject(payment, rejection.problem());
    }
  }

  /**
   * Whether a provider's report of a payment is recorded already, applied or not. If a shop or an
   * operator has recorded it, it is now confirmed. A payment that was only held, or was discarded,
   * counts as not recorded.
   */
  public boolean confirmIfRecorded(PaymentFact fact, Arrival arrival) {
    return payments
        .find(fact)
        .filter(row -> row.confirmation() != PaymentConfirmation.HELD && !row.isDiscarded())
        .filter(row -> unconfirmed.confirmIfRecorded(row, fact, arrival))
        .isPresent();
  }

  /** Locks the receipt of the row with the fact's reference, if the order can take that row. */
  Optional<LockedReceipt> lockForTakeOver(
      Payment row, Order order, PaymentFact fact, Door channel) {
    if (!canTakeOver(row, order, fact, channel)) {
      return Optional.empty();
    }
    LockedReceipt receipt = locks.lock(row.id());
    Payment locked = receipt.payment(row.id());
    boolean isFree =
        canTakeOver(locked, order, fact, channel)
            && (!locked.isDismissedAsUnconfirmed() || receipt.current().parts().isEmpty())
            && receipt.current().refusalToUse(row.id()).isEmpty();
    return isFree ? Optional.of(receipt) : Optional.empty();
  }

  private boolean canTakeOver(Payment row, Order order, PaymentFact fact, Door channel) {
    // An operator may report a payment again that was dismissed as unconfirmed, within its tenant.
    if (row.isDismissedAsUnconfirmed()) {
      return channel == Door.OPERATOR
          && fact.currency().equals(row.currency())
          && orders.find(TenantScope.of(order.tenant()), row.intendedOrderId()).isPresent();
    }
    // A discarded payment may be reported again, and its provider may correct the amount.
    if (row.isDiscarded() && (row.isRepeatedBy(fact) || !receipts.isRecorded(row, fact))) {
      return (row.isFor(order.id())
              || orders.find(TenantScope.ALL, row.intendedOrderId()).isEmpty())
          && fact.currency().equals(row.currency())
          && (row.hasAmountOf(fact) || (channel.isFromProvider() && row.isFor(order.id())));
    }
    // A shop or an operator may supply the order of a payment whose order is unknown. So may a
    // message, if a webhook has named an order that a database restore lost.
    return row.status() == Payment.Status.UNAPPLIED
        && OrderProblem.ORDER_NOT_FOUND.code().equals(row.reason())
        && row.hasAmountOf(fact)
        && (!channel.isFromProvider()
            || (channel == Door.QUEUE
                && row.channel() == Door.CALLBACK
                && Identifiers.isWellFormed(row.namedOrderId())));
  }
}
