package org.justonce.order.money;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.order.Order;
import org.justonce.order.OrderHistory;
import org.justonce.order.OrderStore;
import org.justonce.order.Payment;
import org.justonce.order.PaymentReversal;
import org.justonce.order.PaymentReversalStore;
import org.justonce.order.PaymentStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.ReceiptPart;
import org.justonce.order.receipt.Reversal;
import org.justonce.order.receipt.ReversalAssignment;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.HistoryNote;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.PaymentReversalFact.State;
import org.justonce.order.value.PaymentReversalResult;
import org.justonce.platform.Database;
import org.justonce.platform.StoredInstant;

/**
 * Books the refunds and disputes that providers report. They do not change the order's status,
 * because the shop decides what happens to the goods.
 */
@ApplicationScoped
public class PaymentReversalService {

  private OrderStore orders;
  private PaymentStore payments;
  private ReceiptLocks locks;
  private ReceiptBookkeeper bookkeeper;
  private PaymentReversalStore store;
  private RefundStore refunds;
  private OrderHistory history;
  private Database database;
  private RefundMatcher matcher;

  /** For the container. */
  public PaymentReversalService() {}

  @Inject
  public PaymentReversalService(
      OrderStore orders,
      PaymentStore payments,
      ReceiptLocks locks,
      ReceiptBookkeeper bookkeeper,
      PaymentReversalStore store,
      RefundStore refunds,
      OrderHistory history,
      Database database) {
    this.orders = orders;
    this.payments = payments;
    this.locks = locks;
    this.bookkeeper = bookkeeper;
    this.store = store;
    this.refunds = refunds;
    this.history = history;
    this.database = database;
    this.matcher = new RefundMatcher(refunds, store);
  }

  /**
   * Applies a report once, however often and in whatever order reports arrive. It belongs to its
   * payment's receipt, where {@link ReversalAssignment} finds the orders. Until the payment is
   * known, it is booked on the order that it names.
   *
   * <p>Transaction: mandatory. Concurrent reports are applied one after the other.
   *
   * @return anything but {@link PaymentReversalResult#RECORDED} when an operator must review it,
   *     for example when the report is about an unapplied payment and does not resolve it
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public PaymentReversalResult record(PaymentReversalFact reported, Arrival arrival) {
    database.connect();
    PaymentFact money = reported.payment();
    Optional<Payment> payment = payments.find(money);
    if (payment.isEmpty()) {
      // The payment may arrive while this waits for its order.
      orders.lock(TenantScope.ALL, money.orderId());
      payment = payments.find(money);
    }
    payment = payment.flatMap(found -> locks.lock(found.id(), money.orderId()));
    Optional<Receipt> receipt = payment.map(found -> payments.receipts().of(found.id()));
    PaymentReversalFact fact =
        receipt.map(known -> matcher.asKnownTo(reported, known)).orElse(reported);
    if (!fact.change().isDispute()
        && receipt
            .filter(
                known ->
                    !known.currency().equals(money.currency())
                        && known.partsIn(money.currency()).isEmpty())
            .isPresent()) {
      return PaymentReversalResult.UNMATCHED;
    }
    if (matcher.hasAmountMismatch(fact)) {
      return PaymentReversalResult.AMOUNT_MISMATCH;
    }
    if (matcher.contradictsFailure(fact)) {
      return PaymentReversalResult.UNMATCHED;
    }
    Optional<Order> relatedOrder =
        orders.lock(TenantScope.ALL, receipt.flatMap(Receipt::onlyOrderId).orElse(money.orderId()));
    PaymentReversalResult result =
        !fact.change().isBooked()
            ? recordPending(
                receipt.map(known -> RefundMatcher.onItsPart(fact, known)).orElse(fact),
                relatedOrder,
                arrival)
            : receipt
                .map(known -> bookOnReceipt(fact, known, relatedOrder, arrival))
                .orElseGet(() -> bookWithoutPayment(fact, relatedOrder, arrival));
    if (receipt
        .filter(
            known ->
                fact.refundId() != null
                    && matcher.isDuplicateRefund(fact, payments.receipts().of(known.id())))
        .isPresent()) {
      return PaymentReversalResult.DUPLICATE_REFUND;
    }
    return payment.filter(Payment::isOfOtherApplication).isPresent()
        ? PaymentReversalResult.RECORDED
        : result;
  }

  /** Records a pending refund or a bank's pre-dispute inquiry, neither of which has moved money. */
  private PaymentReversalResult recordPending(
      PaymentReversalFact fact, Optional<Order> relatedOrder, Arrival arrival) {
    boolean isInquiry = fact.change().isDispute();
    HistoryNote note = fact.toHistoryNote(arrival);
    if (isInquiry || (store.find(fact).isEmpty() && refunds.addPending(fact))) {
      relatedOrder
          .filter(order -> !history.has(order.id(), note))
          .ifPresent(order -> history.noted(order.id(), note, StoredInstant.now()));
    }
    if (!isInquiry) {
      refunds
          .findFor(fact)
          .filter(requested -> requested.isPending() && requested.refundRef() == null)
          .ifPresent(requested -> requested.recordRefundRef(fact.reference()));
    }
    return recordedIf(!isInquiry || relatedOrder.isPresent());
  }

  private PaymentReversalResult bookWithoutPayment(
      PaymentReversalFact fact, Optional<Order> namedOrder, Arrival arrival) {
    Optional<PaymentReversal> known =
        store.find(fact).or(() -> matcher.linkManualRefund(fact, List.of()));
    // One that was reported before its order existed stays without it until the payment is known.
    boolean waitsForPayment =
        known.filter(reversal -> reversal.isUnassignedOf(fact.payment())).isPresent();
    Order order =
        namedOrder
            .filter(named -> !waitsForPayment && named.currency().equals(fact.payment().currency()))
            .orElse(null);
    if (known
        .filter(reversal -> !reversal.isBookedOn(order == null ? null : order.id()))
        .isPresent()) {
      if (namedOrder.isEmpty() && fact.change() == PaymentReversalFact.Change.REFUND_FAILED) {
        failRefundOfClaim(fact, arrival);
      }
      return PaymentReversalResult.UNMATCHED;
    }
    if (trySave(fact, known, order, null)) {
      Instant now = StoredInstant.now();
      if (order != null) {
        bookkeeper.updateBalance(order);
        orders.appendReversalEvent(
            order,
            matcher.requestOf(fact).map(refund -> fact.withRefundId(refund.id())).orElse(fact),
            known.map(PaymentReversal::earlierOccurrences).orElse(0),
            now);
      }
      namedOrder.ifPresent(named -> history.noted(named.id(), fact.toHistoryNote(arrival), now));
    }
    store
        .find(fact)
        .ifPresent(saved -> payments.journal().recordUnlinkedReversal(saved.id(), arrival));
    return recordedIf(order != null);
  }

  private PaymentReversalResult bookOnReceipt(
      PaymentReversalFact fact, Receipt before, Optional<Order> relatedOrder, Arrival arrival) {
    List<Reversal> manualRefunds =
        before.reversals().stream()
            .filter(refund -> before.request(refund.reference()).isPresent())
            .filter(
                refund ->
                    !before.namesOtherAllocation(fact.payment().orderId(), refund.reference()))
            .toList();
    Optional<PaymentReversal> known =
        store.find(fact).or(() -> matcher.linkManualRefund(fact, manualRefunds));
    Optional<Reversal> earlier = known.flatMap(reversal -> before.reversal(reversal.id()));
    if (known.isPresent() && earlier.isEmpty()) {
      recordAcrossReceipts(fact, before, arrival);
      return PaymentReversalResult.UNMATCHED;
    }
    if (known.isEmpty() && matcher.mayRepeatOtherProvider(fact, before)) {
      if (!fact.change().isDispute()) {
        payments.receipts().deletePendingRefund(fact.payment().provider(), fact.reference());
      }
      return PaymentReversalResult.UNMATCHED;
    }
    if (!trySave(fact, known, null, before.id())) {
      // The report may have given the provider's id to a refund that an operator recorded.
      if (earlier.filter(reversal -> !reversal.reference().equals(fact.reference())).isPresent()) {
        payments.journal().recordReceipt(before.id(), arrival);
      }
      return earlier
          .map(reversal -> resultOf(reversal, before, before))
          .orElse(PaymentReversalResult.UNMATCHED);
    }
    String id = store.find(fact).orElseThrow().id();

    Receipt after =
        ReversalAssignment.assignReported(payments.receipts().of(before.id()), id, earlier);
    bookkeeper.book(after, new ReceiptBookkeeper.Report(id, fact, arrival));
    Reversal assigned = after.reversal(id).orElseThrow();
    if (after.sharesByOrder(assigned).isEmpty() && after.partsIn(assigned.currency()).size() <= 1) {
      relatedOrder.ifPresent(
          order -> history.noted(order.id(), fact.toHistoryNote(arrival), StoredInstant.now()));
    }
    return resultOf(assigned, before, after);
  }

  /**
   * Handles a report whose refund is booked on another receipt, as when a restore has undone a
   * merge. The refund limits both receipts, and its failure reaches the claim that we refunded.
   */
  private void recordAcrossReceipts(PaymentReversalFact fact, Receipt named, Arrival arrival) {
    if (fact.change() == PaymentReversalFact.Change.REFUNDED) {
      refunds.addPending(fact);
    } else if (named.unallocatedMinor() > 0
        || matcher.requestOf(fact).map(Refund::orderId).flatMap(named::allocationOf).isPresent()) {
      failRefundOfClaim(fact, arrival);
    }
  }

  /** A claim's reference may be wrong, so the failure of its refund may name another payment. */
  private void failRefundOfClaim(PaymentReversalFact fact, Arrival arrival) {
    matcher
        .requestOf(fact)
        .map(Refund::paymentId)
        .flatMap(id -> locks.lock(id, null))
        .filter(Payment::mayBeUnconfirmedClaim)
        .map(claim -> payments.receipts().of(claim.id()))
        .filter(
            claimed -> store.find(fact).flatMap(known -> claimed.reversal(known.id())).isPresent())
        .ifPresent(claimed -> bookOnReceipt(fact, claimed, Optional.empty(), arrival));
  }

  private static PaymentReversalResult resultOf(Reversal reversal, Receipt before, Receipt after) {
    List<ReceiptPart> parts =
        after.parts().stream().filter(part -> reversal.shares().containsKey(part.id())).toList();
    if (after.partsIn(reversal.currency()).isEmpty()) {
      return recordedIf(after.onlyOrderId().isPresent());
    }
    if (reversal.unassignedMinor() > 0) {
      return recordedIf(ReversalAssignment.awaitsResponse(after, reversal));
    }
    if (after.sharesByOrder(reversal).isEmpty()) {
      // No order hears of it, so an operator does, unless unallocated money stops or starts
      // waiting.
      return recordedIf(
          parts.stream()
              .allMatch(
                  part ->
                      reversal.state() == State.DONE
                          ? after.isReturned(part) || part.use() == ReceiptPart.Use.MARKED_REFUNDED
                          : reversal.isRefund()
                              && before.isReturned(part)
                              && part.use() != ReceiptPart.Use.MARKED_REFUNDED));
    }
    // A dispute may exceed the refundable amount.
    return reversal.isRefund()
            && parts.stream().anyMatch(part -> after.reversedMinor(part) > part.amountMinor())
        ? PaymentReversalResult.AMOUNT_MISMATCH
        : PaymentReversalResult.RECORDED;
  }

  private static PaymentReversalResult recordedIf(boolean isRecorded) {
    return isRecorded ? PaymentReversalResult.RECORDED : PaymentReversalResult.UNMATCHED;
  }

  /** Stores the report, and ends our request. False if it is no news, or is stored concurrently. */
  private boolean trySave(
      PaymentReversalFact fact, Optional<PaymentReversal> known, Order order, String receiptId) {
    Instant now = StoredInstant.now();
    boolean isNews =
        known.isPresent() ? known.get().update(fact) : store.tryAdd(fact, order, receiptId, now);
    if (isNews) {
      matcher.requestOf(fact).ifPresent(refund -> refund.applyResult(fact, now));
    }
    return isNews;
  }
}
