package org.justonce.refund.booking;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.justonce.container.NodeSingleton;
import org.justonce.order.Order;
import org.justonce.order.OrderHistory;
import org.justonce.order.OrderStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptBookkeeper.Report;
import org.justonce.order.ReceiptLocks;
import org.justonce.payment.Arrival;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReferenceLinks;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.receipt.ReversalAssignment;
import org.justonce.payment.reversal.PaymentReversal;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.Database;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundStore;
import org.justonce.sql.StoredInstant;

/** The steps that book a requested refund's result, whoever tells it. Transaction: the caller's. */
@NodeSingleton
public record RefundResults(
    OrderStore orders,
    ReceiptLocks locks,
    ReceiptBookkeeper bookkeeper,
    PaymentReversalStore reversals,
    RefundStore refunds,
    OrderHistory history,
    Database database) {

  @Inject
  public RefundResults {}

  /**
   * Finds a reported refund that may be the result of this request: it has the same receipt and
   * amount, and belongs to no other request. Unless it carries one of our ids, as after a database
   * restore, it must not be older than the request or be of another order.
   */
  Optional<PaymentReversal> findReportWithoutRequest(Refund refund, Receipt receipt) {
    Predicate<Reversal> isOfOtherOrder =
        other ->
            Stream.concat(Stream.of(other.namedOrderId()), other.bookedOnOrders().keySet().stream())
                .anyMatch(orderId -> receipt.namesOtherAllocation(orderId, refund.id()));
    Predicate<Reversal> isOlder = other -> other.reportedAt().isBefore(refund.requestedAt());
    return receipt.reversals().stream()
        .filter(other -> other.isRefund() && other.amountMinor() == refund.amountMinor())
        .filter(other -> !receipt.isRequested(other.reference()))
        .filter(other -> other.refundId() != null || !isOlder.or(isOfOtherOrder).test(other))
        .findFirst()
        .map(other -> reversals.get(other.id()));
  }

  void fail(Refund refund, LockedReceipt receipt, String failureCode, Arrival arrival) {
    Instant now = StoredInstant.now();
    refund.end(RefundStatus.FAILED, failureCode, now);
    Order order = orders.lock(refund.orderId()).orElse(null);
    if (order != null) {
      history.noted(order.id(), refund.toHistoryNote("refund-failed", arrival), now);
      orders.appendReversalEvent(order, refund.toFact(Change.REFUND_FAILED, failureCode), 0, now);
    }
    assignReportsAndBook(refund, receipt);
  }

  /** Books the refund's result on its receipt, as the provider's report of it would. */
  void bookResult(Refund refund, LockedReceipt receipt, PaymentReversalFact result) {
    Instant now = StoredInstant.now();
    String reversalId = receipt.reversals().tryAdd(result, now).orElse(null);
    if (reversalId == null) {
      // A concurrent webhook has just booked this refund, on the receipt of another payment.
      assignReportsAndBook(refund, receipt);
      return;
    }
    refund.applyResult(result, now);
    bookAdded(refund, receipt, new Report(reversalId, result, Arrival.byNobody()));
  }

  /** Books the reversal that was just added as this refund's result. */
  void bookAdded(Refund refund, LockedReceipt receipt, Report report) {
    refund.copyTo(receipt);
    Receipt assigned =
        ReversalAssignment.assignReported(receipt.current(), report.reversalId(), Optional.empty());
    bookkeeper.book(receipt, assignWaitingReports(refund, assigned), report);
  }

  void assignReportsAndBook(Refund refund, LockedReceipt receipt) {
    refund.copyTo(receipt);
    bookkeeper.book(receipt, assignWaitingReports(refund, receipt.current()), Arrival.byNobody());
  }

  /**
   * A reported refund without our id stays unassigned while it may be the result of this request.
   * The request now has the provider's id or has ended, so such reports can be assigned.
   */
  private static Receipt assignWaitingReports(Refund refund, Receipt receipt) {
    return ReversalAssignment.assign(
        receipt,
        other ->
            other.isRefund()
                && other.unassignedMinor() == refund.amountMinor()
                && !other.reportedAt().isBefore(refund.requestedAt()));
  }

  /**
   * Whether the provider's id, which may be null, cannot be this refund's. Either another request
   * has it, or the refund that was reported under it does not match. A match needs the same amount,
   * and the same receipt or order.
   */
  boolean belongsToOtherRefund(
      Refund refund, LockedReceipt receipt, String refundRef, Optional<PaymentReversal> reported) {
    Predicate<PaymentReversal> isSameMoney =
        other ->
            other.amountMinor() == refund.amountMinor()
                && (receipt.current().reversal(other.id()).isPresent()
                    || (refund.orderId() != null && other.isBookedOn(refund.orderId())));
    Optional<Refund> owner =
        Optional.ofNullable(refundRef).flatMap(ref -> refunds.find(refund.provider(), ref));
    return !owner.orElse(refund).id().equals(refund.id())
        || !reported.stream().allMatch(isSameMoney);
  }

  Refund load(String id) {
    database.connect();
    return refunds.find(id).orElseThrow();
  }

  /**
   * Locks the refund's order and receipt, and reloads the refund. A return of goods without money
   * has no receipt, and gets null.
   */
  LockedReceipt lock(Refund refund) {
    LockedReceipt receipt = locks.lock(paymentIdOf(refund), refund.orderId()).orElse(null);
    refunds.refresh(refund);
    return receipt;
  }

  String paymentIdOf(Refund refund) {
    return refund.paymentId() == null
        ? ReferenceLinks.paymentIdOf(database, refund.provider(), refund.providerRef()).orElse("")
        : refund.paymentId();
  }
}
