package org.justonce.order.money;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.justonce.application.TenantScope;
import org.justonce.application.json.Nfc;
import org.justonce.order.Order;
import org.justonce.order.OrderHistory;
import org.justonce.order.OrderStore;
import org.justonce.order.Payment;
import org.justonce.order.PaymentReversal;
import org.justonce.order.PaymentReversalStore;
import org.justonce.order.PaymentStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.Plan;
import org.justonce.order.receipt.LegacyLinks;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.Reversal;
import org.justonce.order.receipt.ReversalAssignment;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.RefundRequest;
import org.justonce.order.value.RefundStatus;
import org.justonce.order.value.Refundable;
import org.justonce.order.value.Refusal;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.Log;
import org.justonce.platform.StoredInstant;

/**
 * Decides whether a refund may be sent, and records its result. A refund is retried until the
 * provider responds, or is left to an operator once the provider may have expired its idempotency
 * key.
 */
@ApplicationScoped
public class RefundOutcomeService {

  private static final Log LOG = Log.of(RefundOutcomeService.class);

  private OrderStore orders;
  private PaymentStore payments;
  private ReceiptLocks locks;
  private ReceiptBookkeeper bookkeeper;
  private PaymentReversalStore reversalStore;
  private PaymentReversalService reversals;
  private RefundStore refunds;
  private OrderHistory history;
  private Database database;

  /** For the container. */
  public RefundOutcomeService() {}

  @Inject
  public RefundOutcomeService(
      OrderStore orders,
      PaymentStore payments,
      ReceiptLocks locks,
      ReceiptBookkeeper bookkeeper,
      PaymentReversalStore reversalStore,
      PaymentReversalService reversals,
      RefundStore refunds,
      OrderHistory history,
      Database database) {
    this.orders = orders;
    this.payments = payments;
    this.locks = locks;
    this.bookkeeper = bookkeeper;
    this.reversalStore = reversalStore;
    this.reversals = reversals;
    this.refunds = refunds;
    this.history = history;
    this.database = database;
  }

  /**
   * Decides under the order's lock whether to send the refund now. A refund that now exceeds the
   * refundable amount fails, or is left to an operator if the provider may already have made it.
   * Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public boolean tryBeginAttempt(String id) {
    Refund refund = lock(id);
    if (!refund.isToBeSent()) {
      return false;
    }
    if (refund.amountMinor() <= refundableMinorWithout(refund)) {
      refund.recordFirstAttempt(StoredInstant.now());
      return true;
    }
    if (refund.wasSent() || findUnlinked(refund).isPresent()) {
      LOG.warn("Refund " + id + " needs an operator: less is left of its payment");
      refund.leaveToOperator();
    } else {
      fail(refund, OrderProblem.REFUND_TOO_HIGH.code(), Arrival.byNobody());
    }
    return false;
  }

  private long refundableMinorWithout(Refund refund) {
    Receipt receipt = receiptOf(refund);
    String partId = receipt.request(refund.id()).orElseThrow().partId();
    return refund.orderId() == null
        ? receipt.part(partId).map(receipt.withoutRequest(refund.id())::refundableMinor).orElse(0L)
        : payments
            .receipts()
            .ofOrder(refund.orderId(), receipt)
            .withoutRequest(refund.id())
            .refundables(partId)
            .stream()
            .mapToLong(Refundable::refundableMinor)
            .sum();
  }

  /**
   * Finds a reported refund of the same receipt and amount that is linked to no request. It must be
   * newer than this request, or carry one of our refund ids, as after a database restore.
   */
  private Optional<PaymentReversal> findUnlinked(Refund refund) {
    Receipt receipt = receiptOf(refund);
    return receipt.reversals().stream()
        .filter(
            other ->
                other.isRefund()
                    && other.amountMinor() == refund.amountMinor()
                    && !receipt.isRequested(other.reference()))
        .filter(
            other ->
                other.refundId() != null
                    || Stream.concat(
                            Stream.of(other.namedOrderId()),
                            other.bookedOnOrders().keySet().stream())
                        .noneMatch(orderId -> receipt.namesOtherAllocation(orderId, refund.id())))
        .filter(
            other -> other.refundId() != null || !other.reportedAt().isBefore(refund.requestedAt()))
        .findFirst()
        .map(other -> reversalStore.get(other.id()));
  }

  /** Records that the refund's status was looked up. Transaction: a new one. */
  public void markChecked(String id) {
    refunds.markChecked(id);
  }

  /** The refund with this id, unless it has ended. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public Optional<RefundRequest> findPending(String id) {
    database.connect();
    return refunds
        .find(id)
        .filter(Refund::isPending)
        .map(refund -> refund.toProviderRequest(receiptOf(refund).providerRef()));
  }

  /**
   * Whether the provider has a refund of ours, of the same amount, that a database restore lost.
   * Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public boolean mayDuplicateLostRefund(RefundRequest request) {
    database.connect();
    Refund refund = refunds.find(request.id()).orElseThrow();
    return receiptOf(refund).reportedRefunds().stream()
        .filter(
            other ->
                Identifiers.isWellFormed(other.refundId())
                    && refunds.find(other.refundId()).isEmpty())
        .filter(other -> refunds.find(request.provider(), other.refundRef()).isEmpty())
        .anyMatch(refund::mayDuplicate);
  }

  /** When the payment behind this refund was first recorded. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public Instant paymentRecordedAt(RefundRequest request) {
    database.connect();
    return database
        .read(
            "SELECT recorded_at FROM payment WHERE id = ?",
            row -> StoredInstant.of(row.getTimestamp(1)),
            receiptOf(refunds.find(request.id()).orElseThrow()).id())
        .get(0);
  }

  /** Leaves the refund to an operator, who asks the provider. Transaction: a new one. */
  public void leaveToOperator(String id) {
    refunds.leaveToOperator(id);
  }

  /**
   * Records the provider's response, unless an event has already reported a result. If the response
   * has the id of a different refund, this refund is left to an operator. Transaction: a new one.
   *
   * @param reference the provider's id of the refund
   * @param failureCode the provider's code, up to 64 characters; null for none
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void recordResponse(
      RefundRequest request, String reference, RefundStatus status, String failureCode) {
    Refund refund = lock(request.id());
    if (!refund.isPending()) {
      return;
    }
    Optional<PaymentReversal> reversal = reversalStore.find(refund.provider(), reference);
    if (belongsToOtherRefund(refund, reference)
        || reversal.filter(other -> !hasMoneyOf(refund, other)).isPresent()) {
      LOG.warn(
          "The provider calls refund " + refund.id() + " as it calls another one: " + reference);
      refund.leaveToOperator();
      orders.flush();
      return;
    }
    refund.recordRefundRef(reference);
    orders.flush();
    if (reversal.isPresent()) {
      refund.applyResult(reversal.get().toFact(), StoredInstant.now());
    } else if (status != RefundStatus.PENDING) {
      reversals.record(
          refund.toFact(PaymentReversalFact.Change.ofRefundStatus(status), failureCode),
          Arrival.byNobody());
    }
    assignReportsThatWaitedFor(refund);
  }

  /** Fails a refund with the provider's code (up to 64 characters). Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void recordRejection(RefundRequest request, String failureCode) {
    Refund refund = lock(request.id());
    if (refund.isPending()) {
      fail(refund, failureCode, Arrival.byNobody());
    }
  }

  private void fail(Refund refund, String failureCode, Arrival arrival) {
    Instant now = StoredInstant.now();
    Optional<Order> found = orders.lock(TenantScope.ALL, refund.orderId());
    refund.end(RefundStatus.FAILED, failureCode, now);
    found.ifPresent(
        order -> {
          history.noted(order.id(), refund.toHistoryNote("refund-failed", arrival), now);
          orders.appendReversalEvent(
              order, refund.toFact(PaymentReversalFact.Change.REFUND_FAILED, failureCode), 0, now);
        });
    assignReportsThatWaitedFor(refund);
  }

  /**
   * Assigns the reports without ids that could have been of this refund, whose result is now known.
   */
  private void assignReportsThatWaitedFor(Refund refund) {
    Predicate<Reversal> hasWaited =
        other ->
            other.isRefund()
                && other.unassignedMinor() == refund.amountMinor()
                && !other.reportedAt().isBefore(refund.requestedAt());
    bookkeeper.book(ReversalAssignment.assign(receiptOf(refund), hasWaited), Arrival.byNobody());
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
    Refund refund = lock(id);
    if (refund.is(isRefunded ? RefundStatus.DONE : RefundStatus.FAILED)) {
      return Plan.repeated(() -> new RefundResult.Repeated(refund));
    }
    if (!refund.isPending() || refund.isToBeSent()) {
      return RefundResult.rejected(refund.stateConflict());
    }
    String refundRef = reference == null ? refund.refundRef() : Nfc.normalize(reference);
    Optional<PaymentReversal> reported =
        refundRef == null ? findUnlinked(refund) : reversalStore.find(refund.provider(), refundRef);
    if (isRefunded
        && ((refundRef != null && belongsToOtherRefund(refund, refundRef))
            || reported
                .filter(other -> other.reversedMinor() == 0 || !hasMoneyOf(refund, other))
                .isPresent())) {
      return RefundResult.rejected(
          new Refusal(
              OrderProblem.REFUND_STATE_CONFLICT,
              "The provider's reference belongs to another refund, or to one that failed."));
    }
    return Plan.of(
        riskOf(refund),
        () -> {
          refund.recordDecision(decision);
          if (isRefunded) {
            refund.recordRefundRef(
                reported
                    .map(PaymentReversal::reference)
                    .orElse(refundRef == null ? refund.id() : refundRef));
            complete(refund, reported.isPresent(), Arrival.byOperator(decision));
          } else {
            fail(refund, Refund.FAILED_BY_OPERATOR, Arrival.byOperator(decision));
          }
          return new RefundResult.Accepted(refund);
        });
  }

  private MoneyAtRisk riskOf(Refund refund) {
    Payment payment = payments.find(paymentIdOf(refund)).orElseThrow();
    return orders
        .lock(TenantScope.ALL, refund.orderId())
        .map(
            order ->
                MoneyAtRisk.ofRefund(order.effectOf(-refund.amountMinor(), 0), refund.currency()))
        .orElseGet(
            () ->
                UnappliedPayments.outflowRisk(
                    payment,
                    orders.lock(TenantScope.ALL, payment.claimedOrderId()),
                    refund.amountMinor()));
  }

  /** Completes a refund, and books it unless the provider has reported it. */
  private void complete(Refund refund, boolean isReported, Arrival arrival) {
    refund.end(RefundStatus.DONE, null, StoredInstant.now());
    orders.flush();
    if (!isReported) {
      reversals.record(refund.toFact(PaymentReversalFact.Change.REFUNDED, null), arrival);
    } else if (refund.orderId() != null) {
      history.noted(
          refund.orderId(), refund.toHistoryNote("refunded", arrival), StoredInstant.now());
    }
    assignReportsThatWaitedFor(refund);
  }

  /** Whether a reported refund has this request's amount, and its receipt or order. */
  private boolean hasMoneyOf(Refund refund, PaymentReversal reported) {
    return reported.amountMinor() == refund.amountMinor()
        && (receiptOf(refund).reversal(reported.id()).isPresent()
            || (refund.orderId() != null && reported.isBookedOn(refund.orderId())));
  }

  private boolean belongsToOtherRefund(Refund refund, String refundRef) {
    return refunds
        .find(refund.provider(), refundRef)
        .filter(other -> !other.id().equals(refund.id()))
        .isPresent();
  }

  /** Locks the refund's order and receipt, and reloads the refund. */
  private Refund lock(String id) {
    database.connect();
    Refund refund = refunds.find(id).orElseThrow();
    locks.lock(paymentIdOf(refund), refund.orderId());
    refunds.refresh(refund);
    return refund;
  }

  private Receipt receiptOf(Refund refund) {
    return payments.receipts().of(paymentIdOf(refund));
  }

  private String paymentIdOf(Refund refund) {
    return refund.paymentId() == null
        ? LegacyLinks.paymentIdOf(database, refund.provider(), refund.providerRef()).orElse("")
        : refund.paymentId();
  }
}
