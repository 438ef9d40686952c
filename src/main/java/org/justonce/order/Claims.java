package org.justonce.order;

import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.justonce.application.TenantScope;
import org.justonce.order.receipt.Claim;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.Reversal;
import org.justonce.order.receipt.ReversalAssignment;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.Door;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.Refusal;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.Identifiers;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.StoredInstant;

/**
 * Compares claims with providers' reports, in whichever sequence they come. A claim is a shop's or
 * an operator's word that money has arrived. Where the two differ, the provider's amount counts.
 * Transaction: the caller's.
 */
@NodeSingleton
public class Claims {
  private final OrderStore orders;
  private final PaymentStore payments;
  private final ReceiptLocks locks;
  private final Allocations allocations;
  private final ReceiptBookkeeper bookkeeper;
  private final OrderHistory history;

  @Inject
  Claims(
      OrderStore orders,
      PaymentStore payments,
      ReceiptLocks locks,
      Allocations allocations,
      ReceiptBookkeeper bookkeeper,
      OrderHistory history) {
    this.orders = orders;
    this.payments = payments;
    this.locks = locks;
    this.allocations = allocations;
    this.bookkeeper = bookkeeper;
    this.history = history;
  }

  /**
   * Records a provider's report whose reference is in use. It confirms or corrects a claim, unless
   * it names another order or currency. Any other new report waits for an operator.
   *
   * @param toStore the report, without its order if the provider may not pay that order
   * @param namedOrder null if the report names no existing order
   * @return the claim that the report has corrected, if any
   */
  Optional<Payment> recordFurtherReport(
      PaymentFact report, PaymentFact toStore, Order namedOrder, Arrival arrival) {
    Payment first = payments.find(report).orElseThrow();
    if (confirmIfRecorded(first, report)) {
      return Optional.empty();
    }
    first = locks.lock(first.id(), null).orElseThrow();
    if (confirmIfRecorded(first, report)) {
      return Optional.empty();
    }
    Receipt receipt = payments.receipts().of(first.id());
    Payment added = payments.shared().addReport(receipt, toStore, arrival, StoredInstant.now());
    // After a restore, the provider still names the lost order, which its shop has placed anew
    // and paid by message. Two webhooks, however, may be two shares of one transfer.
    boolean isOfLostOrder =
        first.door() == Door.QUEUE
            && arrival.door() == Door.CALLBACK
            && namedOrder == null
            && Identifiers.isWellFormed(report.orderId())
            && first.orderId() != null
            && first.hasAmountOf(report);
    if (!(first.isUnconfirmedClaim() || isOfLostOrder)
        || receipt.part(first.id()).isEmpty()
        || !first.currency().equals(report.currency())
        || (namedOrder != null && !first.isFor(namedOrder.id()))) {
      bookkeeper.rebook(receipt, arrival);
      return Optional.empty();
    }
    correct(first, added, namedOrder, arrival);

    return Optional.of(first);
  }

  /** Whether this very report is recorded. If a claim has recorded it, the claim is confirmed. */
  public boolean confirmIfRecorded(Payment first, PaymentFact report) {
    if (first.mayBeUnconfirmedClaim() && first.isRepeatedBy(report)) {
      // An operator may have dismissed or merged the claim before the lock was granted.
      Payment claim = locks.lock(first.id(), null).orElseThrow();
      if (claim.isRepeatedBy(report)) {
        payments.ofReceipt(claim.id()).stream()
            .filter(Payment::mayBeUnconfirmedClaim)
            .forEach(row -> row.setClaim(Claim.CONFIRMED));
      }
    }
    return payments.shared().isRecorded(first, report);
  }

  /**
   * Replaces a claim's amount by its provider's. The named order takes more only if all fits.
   * Otherwise the claim's refunds and disputes are divided anew, since they may be of the excess.
   */
  void correct(Payment claim, Payment report, Order namedOrder, Arrival arrival) {
    long excessMinor = report.amountMinor() - claim.amountMinor();
    boolean fits =
        excessMinor <= 0
            || (namedOrder != null
                && claim.isAppliedTo(namedOrder)
                && excessMinor <= namedOrder.amounts().collectibleMinor());
    merge(
        claim,
        report,
        fits ? report.amountMinor() : claim.amountMinor(),
        Decision.byProvider(report.provider(), "It is the money that was reported before."),
        arrival);
    if (!fits) {
      Receipt receipt = payments.receipts().of(claim.id());
      List<String> claimedIds =
          receipt.reversals().stream()
              .filter(
                  reversal -> reversal.takesMoney() && reversal.shares().containsKey(claim.id()))
              .map(Reversal::id)
              .toList();
      bookkeeper.book(
          ReversalAssignment.assignAnew(receipt, reversal -> claimedIds.contains(reversal.id())),
          arrival);
    }
  }

  /**
   * Makes one receipt of a claim and an unallocated report of the same money. The claim keeps its
   * order, and the receipt has the report's provider, reference and amount.
   *
   * @param keptMinor the claim's new amount; the rest of the report stays unallocated
   */
  public void merge(
      Payment claim, Payment report, long keptMinor, Decision decision, Arrival arrival) {
    Receipt receipt = payments.receipts().of(report.id());
    if (report.status() == Payment.Status.REFUNDED) {
      report.reopen();
    }
    if (receipt.part(claim.id()).isPresent()) {
      report.settleAs(null, decision, StoredInstant.now());
    } else {
      bookkeeper.book(claim.id(), arrival);
      payments.receipts().link(claim.id(), receipt.id());
      report.settleAs(claim, decision, StoredInstant.now());
    }
    if (report.amountMinor() > keptMinor) {
      payments
          .shared()
          .addShare(
              receipt,
              report,
              0,
              claim.relatedOrderId(),
              report.amountMinor() - keptMinor,
              Payment.REMAINDER);
    }
    long changeMinor = keptMinor - claim.amountMinor();
    claim.correctAmount(keptMinor);
    if (claim.mayBeUnconfirmedClaim() && !report.isUnconfirmedClaim()) {
      claim.setClaim(Claim.MERGED);
    }
    Stream.of(claim.relatedOrderId(), report.relatedOrderId())
        .distinct()
        .flatMap(id -> orders.lock(TenantScope.ALL, id).stream())
        .forEach(related -> history.noted(related, "payments-merged", report, keptMinor, arrival));
    Order order = orders.lock(TenantScope.ALL, claim.orderId()).orElse(null);
    if (order != null) {
      order.add(changeMinor, 0);

      if (changeMinor != 0) {
        history.noted(order, "payment-corrected", claim, changeMinor, arrival);
      }
      allocations.refreshBalance(order);
      bookkeeper.settleIfNothingDue(order);
    }
    bookkeeper.rebook(receipt, arrival);
  }

  /** Locks the row that has the reference of a new payment, if the order can take that row over. */
  Optional<Payment> findWaitingFor(Order order, PaymentFact fact, Door channel) {
    Predicate<Payment> isWaiting = payment -> canTakeOver(payment, order, fact, channel);
    return payments
        .find(fact)
        .filter(isWaiting)
        .flatMap(payment -> locks.lock(payment.id(), null))
        .filter(isWaiting)
        .filter(
            payment -> payments.receipts().of(payment.id()).refusalToUse(payment.id()).isEmpty());
  }

  /**
   * An operator may renew a dismissed claim of the same tenant. A claim takes a provider's payment
   * that names no known order, and a message takes a webhook's payment that names a lost order. A
   * discarded message's payment may be reported again, and its provider may correct the amount.
   */
  private boolean canTakeOver(Payment row, Order order, PaymentFact fact, Door channel) {
    if (row.isDismissedClaim()) {
      return channel == Door.OPERATOR
          && fact.currency().equals(row.currency())
          && orders.find(TenantScope.of(order.tenant()), row.claimedOrderId()).isPresent()
          && payments.receipts().of(row.id()).parts().isEmpty();
    }
    if (row.awaitsResending()
        && (row.isRepeatedBy(fact) || !payments.shared().isRecorded(row, fact))) {
      return (row.isFor(order.id()) || orders.find(TenantScope.ALL, row.claimedOrderId()).isEmpty())
          && fact.currency().equals(row.currency())
          && (row.hasAmountOf(fact) || (channel.keepsRefused() && row.isFor(order.id())));
    }
    return row.status() == Payment.Status.UNAPPLIED
        && OrderProblem.ORDER_NOT_FOUND.code().equals(row.reason())
        && row.hasAmountOf(fact)
        && (!channel.keepsRefused()
            || (channel == Door.QUEUE
                && row.door() == Door.CALLBACK
                && Identifiers.isWellFormed(row.namedOrderId())));
  }

  /**
   * Notes that a provider has repeated a discarded message's payment, and why that is rejected. Its
   * amount is now certain, so a further report under its reference is other money.
   */
  void confirmDiscarded(PaymentFact report, Refusal rejection) {
    Predicate<Payment> isRepeated = row -> row.awaitsResending() && row.isRepeatedBy(report);
    payments
        .find(report)
        .filter(isRepeated)
        .flatMap(row -> locks.lock(row.id(), null))
        .filter(isRepeated)
        .ifPresent(row -> row.reject(rejection.problem()));
  }

  /** Dismisses a claim whose money was only held, and has been released. */
  void dismissUncaptured(Payment claim, Order order, Arrival arrival) {
    locks.lock(claim.id(), null);
    claim.setClaim(Claim.OPEN);
    allocations.reverse(claim, order, "not-captured", arrival);
    claim.end(
        ResolutionAction.DISMISS,
        Decision.byProvider(claim.provider(), "Its authorization has ended without a capture."),
        StoredInstant.now());
    bookkeeper.book(claim.id(), arrival);
  }
}
