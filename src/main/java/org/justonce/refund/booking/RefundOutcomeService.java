package org.justonce.refund.booking;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.justonce.application.Refusal;
import org.justonce.application.json.Nfc;
import org.justonce.order.Order;
import org.justonce.order.OrderHistory;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptBookkeeper.Report;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.Plan;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.OrderReceipts;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptRows;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.receipt.ReferenceLinks;
import org.justonce.payment.receipt.Refundable;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.receipt.ReversalAssignment;
import org.justonce.payment.reversal.PaymentReversal;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.Log;
import org.justonce.platform.StoredInstant;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundRequest;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundStore;

/**
 * Decides whether a refund may be sent, and records its result. A refund is retried until the
 * provider responds, or is left to an operator once the provider may have expired its idempotency
 * key.
 *
 * <p>Transaction: a new one for each call, except for {@link #planResolution}.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class RefundOutcomeService {

  private static final Log LOG = Log.of(RefundOutcomeService.class);

  private OrderStore orders;
  private ReceiptStore receipts;
  private ReceiptLocks locks;
  private ReceiptBookkeeper bookkeeper;
  private PaymentReversalStore reversals;
  private RefundStore refunds;
  private OrderHistory history;
  private Database database;

  /** For the container. */
  public RefundOutcomeService() {}

  @Inject
  public RefundOutcomeService(
      OrderStore orders,
      ReceiptStore receipts,
      ReceiptLocks locks,
      ReceiptBookkeeper bookkeeper,
      PaymentReversalStore reversals,
      RefundStore refunds,
      OrderHistory history,
      Database database) {
    this.orders = orders;
    this.receipts = receipts;
    this.locks = locks;
    this.bookkeeper = bookkeeper;
    this.reversals = reversals;
    this.refunds = refunds;
    this.history = history;
    this.database = database;
  }

  /**
   * Decides under the order's lock whether to send the refund now. A refund that now exceeds the
   * refundable amount fails, or is left to an operator if the provider may already have made it.
   */
  public boolean tryBeginAttempt(String id) {
    Refund refund = load(id);
    LockedReceipt receipt = lock(refund);
    if (!refund.isToBeSent()) {
      return false;
    }
    if (refund.amountMinor() <= refundableMinorIgnoring(refund, receipt.current())) {
      refund.recordFirstAttempt(StoredInstant.now());
      return true;
    }
    if (refund.wasSent() || findReportWithoutRequest(refund, receipt.current()).isPresent()) {
      LOG.warn("Refund " + id + " needs an operator: less is left of its payment");
      refund.leaveToOperator();
    } else {
      fail(refund, receipt, OrderProblem.REFUND_TOO_HIGH.code(), Arrival.byNobody());
    }
    return false;
  }

  private long refundableMinorIgnoring(Refund refund, Receipt receipt) {
    String partId = receipt.request(refund.id()).orElseThrow().partId();
    if (refund.orderId() == null) {
      return receipt
          .part(partId)
          .map(receipt.withoutRequest(refund.id())::refundableMinor)
          .orElse(0L);
    }
    OrderReceipts ofOrder = receipts.ofOrder(refund.orderId(), receipt).withoutRequest(refund.id());
    return ofOrder.refundables(partId).stream().mapToLong(Refundable::refundableMinor).sum();
  }

  /**
   * Finds a reported refund that may be the result of this request: it has the same receipt and
   * amount, and belongs to no other request. Unless it carries one of our ids, as after a database
   * restore, it must not be older than the request or be of another order.
   */
  private Optional<PaymentReversal> findReportWithoutRequest(Refund refund, Receipt receipt) {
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

  /** Records that the refund's status was looked up. */
  public void markChecked(String id) {
    refunds.markChecked(id);
  }

  /** The refund with this id, unless it has ended. */
  public Optional<RefundRequest> findPending(String id) {
    database.connect();
    ReceiptRows rows = new ReceiptRows(database);
    return refunds
        .find(id)
        .filter(Refund::isPending)
        .map(refund -> refund.toProviderRequest(rows.firstRowOf(paymentIdOf(refund))));
  }

  /**
   * Whether the provider has a refund of ours, of the same amount, that a database restore lost.
   */
  public boolean mayDuplicateLostRefund(RefundRequest request) {
    Refund refund = load(request.id());
    return receipts.read(paymentIdOf(refund)).reportedRefunds().stream()
        .filter(
            other ->
                Identifiers.isWellFormed(other.refundId())
                    && refunds.find(other.refundId()).isEmpty())
        .filter(other -> refunds.find(request.provider(), other.refundRef()).isEmpty())
        .anyMatch(refund::mayDuplicate);
  }

  /** Leaves the refund to an operator, who asks the provider. */
  public void leaveToOperator(String id) {
    refunds.leaveToOperator(id);
  }

  /**
   * Records the provider's response, unless an event has already reported a result. If the response
   * has the id of a different refund, this refund is left to an operator.
   *
   * @param reference the provider's id of the refund
   * @param failureCode the provider's code, up to 64 characters; null for none
   */
  public void recordResponse(
      RefundRequest request, String reference, RefundStatus status, String failureCode) {
    Refund refund = load(request.id());
    LockedReceipt receipt = lock(refund);
    if (!refund.isPending()) {
      return;
    }
    Optional<PaymentReversal> reversal = reversals.find(refund.provider(), reference);
    if (belongsToOtherRefund(refund, receipt, reference, reversal)) {
      LOG.warn("Refund " + refund.id() + " got another refund's id: " + reference);
      refund.leaveToOperator();
      orders.flush();
      return;
    }
    refund.recordRefundRef(reference);
    orders.flush();
    reversal.ifPresent(reported -> refund.applyResult(reported.toFact(), StoredInstant.now()));
    if (reversal.isEmpty() && status != RefundStatus.PENDING) {
      bookResult(
          refund,
          receipt,
          refund.toFact(Change.ofRefundStatus(status), failureCode),
          Arrival.byNobody());
    } else {
      assignReportsAndBook(refund, receipt);
    }
  }

  /** Fails a refund with the provider's code (up to 64 characters). */
  public void recordRejection(RefundRequest request, String failureCode) {
    Refund refund = load(request.id());
    LockedReceipt receipt = lock(refund);
    if (refund.isPending()) {
      fail(refund, receipt, failureCode, Arrival.byNobody());
    }
  }

  private void fail(Refund refund, LockedReceipt receipt, String failureCode, Arrival arrival) {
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
  private void bookResult(
      Refund refund, LockedReceipt receipt, PaymentReversalFact result, Arrival arrival) {
    Instant now = StoredInstant.now();
    String reversalId = receipt.tryAddReversal(result, now).orElse(null);
    if (reversalId == null) {
      // A concurrent webhook has just booked this refund, on the receipt of another payment.
      assignReportsAndBook(refund, receipt);
      return;
    }
    refund.applyResult(result, now);
    refund.copyTo(receipt);
    Receipt assigned =
        ReversalAssignment.assignReported(receipt.current(), reversalId, Optional.empty());
    bookkeeper.book(
        receipt, assignWaitingReports(refund, assigned), new Report(reversalId, result, arrival));
  }

  private void assignReportsAndBook(Refund refund, LockedReceipt receipt) {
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
   * Plans ending a refund by an operator's decision, when the provider cannot be called, or nobody
   * knows whether it has made the refund.
   *
   * <p>Rejected: 404 {@code refund-not-found}; 409 {@code refund-state-conflict} while the refund
   * is being sent, or if it has the opposite result. Transaction: mandatory.
   *
   * @param isRefunded whether the customer has the money back
   * @param reference the provider's id of the refund; null for none
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public Plan<RefundResult> planResolution(
      String id, boolean isRefunded, String reference, Decision decision) {
    database.connect();
    if (refunds.find(id).isEmpty()) {
      return RefundResult.rejected(
          new Refusal(OrderProblem.REFUND_NOT_FOUND, "No refund has the id '" + id + "'."));
    }
    Refund refund = load(id);
    LockedReceipt receipt = lock(refund);
    if (refund.is(isRefunded ? RefundStatus.DONE : RefundStatus.FAILED)) {
      return Plan.repeated(() -> new RefundResult.Repeated(refund));
    }
    if (!refund.isPending() || refund.isToBeSent()) {
      return RefundResult.rejected(refund.stateConflict());
    }
    String refundRef = reference == null ? refund.refundRef() : Nfc.normalize(reference);
    Optional<PaymentReversal> reported =
        refundRef == null
            ? findReportWithoutRequest(refund, receipt.current())
            : reversals.find(refund.provider(), refundRef);
    boolean hasFailed = reported.filter(other -> other.reversedMinor() == 0).isPresent();
    if (isRefunded && (hasFailed || belongsToOtherRefund(refund, receipt, refundRef, reported))) {
      return RefundResult.rejected(
          new Refusal(
              OrderProblem.REFUND_STATE_CONFLICT,
              "The provider's reference belongs to another refund, or to one that failed."));
    }
    return Plan.of(
        riskOf(refund, receipt),
        () -> {
          refund.recordDecision(decision);
          if (isRefunded) {
            String knownRef = Objects.requireNonNullElse(refundRef, refund.id());
            refund.recordRefundRef(reported.map(PaymentReversal::reference).orElse(knownRef));
            complete(refund, receipt, reported.isPresent(), Arrival.byOperator(decision));
          } else {
            fail(refund, receipt, Refund.FAILED_BY_OPERATOR, Arrival.byOperator(decision));
          }
          return new RefundResult.Accepted(refund);
        });
  }

  private MoneyAtRisk riskOf(Refund refund, LockedReceipt receipt) {
    return orders
        .lock(refund.orderId())
        .map(
            order ->
                MoneyAtRisk.ofRefund(order.effectOf(-refund.amountMinor(), 0), refund.currency()))
        .orElseGet(
            () -> orders.riskOfOutflow(receipt.row(paymentIdOf(refund)), refund.amountMinor()));
  }

  /** Completes a refund, and books it unless the provider has reported it. */
  private void complete(Refund refund, LockedReceipt receipt, boolean isReported, Arrival arrival) {
    refund.end(RefundStatus.DONE, null, StoredInstant.now());
    if (!isReported) {
      bookResult(refund, receipt, refund.toFact(Change.REFUNDED, null), arrival);
      return;
    }
    if (refund.orderId() != null) {
      history.noted(refund.orderId(), refund.toHistoryNote("refunded", arrival));
    }
    assignReportsAndBook(refund, receipt);
  }

  /**
   * Whether the provider's id, which may be null, cannot be this refund's. Either another request
   * has it, or the refund that was reported under it does not match. A match needs the same amount,
   * and the same receipt or order.
   */
  private boolean belongsToOtherRefund(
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

  private Refund load(String id) {
    database.connect();
    return refunds.find(id).orElseThrow();
  }

  /**
   * Locks the refund's order and receipt, and reloads the refund. A return of goods without money
   * has no receipt, and gets null.
   */
  private LockedReceipt lock(Refund refund) {
    LockedReceipt receipt = locks.lock(paymentIdOf(refund), refund.orderId()).orElse(null);
    refunds.refresh(refund);
    return receipt;
  }

  private String paymentIdOf(Refund refund) {
    return refund.paymentId() == null
        ? ReferenceLinks.paymentIdOf(database, refund.provider(), refund.providerRef()).orElse("")
        : refund.paymentId();
  }
}
