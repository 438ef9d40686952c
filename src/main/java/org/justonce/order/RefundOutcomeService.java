package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.application.json.Nfc;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.RefundRequest;
import org.justonce.order.value.RefundStatus;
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
  private PaymentReversalStore reversalStore;
  private PaymentReversalService reversals;
  private RefundStore refunds;
  private RefundableAmounts refundables;
  private OrderHistory history;
  private Database database;

  /** For the container. */
  public RefundOutcomeService() {}

  @Inject
  RefundOutcomeService(
      OrderStore orders,
      PaymentStore payments,
      PaymentReversalStore reversalStore,
      PaymentReversalService reversals,
      RefundStore refunds,
      RefundableAmounts refundables,
      OrderHistory history,
      Database database) {
    this.orders = orders;
    this.payments = payments;
    this.reversalStore = reversalStore;
    this.reversals = reversals;
    this.refunds = refunds;
    this.refundables = refundables;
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
    Optional<Order> order = orders.lock(TenantScope.ALL, refund.orderId());
    if (refund.amountMinor() <= refundables.refundableMinorFor(refund, order)) {
      refund.recordFirstAttempt(StoredInstant.now());
      return true;
    }
    if (refund.wasSent() || reversalStore.findUnlinked(refund).isPresent()) {
      LOG.warn("Refund " + id + " needs an operator: less is left of its payment");
      refund.leaveToOperator();
    } else {
      fail(refund, OrderProblem.REFUND_TOO_HIGH.code(), Arrival.byNobody());
    }
    return false;
  }

  /** Records that the refund's status was looked up. Transaction: a new one. */
  public void markChecked(String id) {
    refunds.markChecked(id);
  }

  /** The refund with this id, unless it has ended. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public Optional<RefundRequest> findPending(String id) {
    database.connect();
    return refunds.find(id).filter(Refund::isPending).map(this::toProviderRequest);
  }

  private RefundRequest toProviderRequest(Refund refund) {
    return refund.toProviderRequest(
        payments
            .find(refund.provider(), refund.providerRef())
            .map(Payment::reportedRef)
            .orElse(refund.providerRef()));
  }

  /**
   * Whether the provider has a refund of ours, of the same amount, that a database restore lost.
   * Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public boolean mayDuplicateLostRefund(RefundRequest request) {
    return refunds.reportedRefunds(request.provider(), request.providerRef()).stream()
        .filter(
            other ->
                Identifiers.isWellFormed(other.refundId())
                    && refunds.find(other.refundId()).isEmpty())
        .filter(other -> refunds.find(request.provider(), other.refundRef()).isEmpty())
        .anyMatch(lost -> refunds.find(request.id()).orElseThrow().mayDuplicate(lost));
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
        || reversal.filter(other -> !other.hasOrderAndAmountOf(refund)).isPresent()) {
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
          orders.appendEventOnce(
              order,
              OrderEvent.ofReversal(
                  order,
                  refund.toFact(PaymentReversalFact.Change.REFUND_FAILED, failureCode),
                  0,
                  now));
        });
    orders.flush();
  }

  /**
   * Ends a refund by an operator's decision, when the provider cannot be called, or nobody knows
   * whether it has made the refund.
   *
   * <p>Rejected: 404 {@code refund-not-found}; 409 {@code refund-state-conflict} while the refund
   * is being sent, or if it has the opposite result. Transaction: required.
   *
   * @param isRefunded whether the customer has the money back
   * @param reference the provider's id of the refund; null for none
   */
  @Transactional
  public RefundResult resolveManually(
      String id, boolean isRefunded, String reference, Decision decision) {
    database.connect();
    Optional<Refund> found = refunds.find(id);
    if (found.isEmpty()) {
      return new RefundResult.Refused(
          new Refusal(OrderProblem.REFUND_NOT_FOUND, "No refund has the id '" + id + "'."));
    }
    Refund refund = lock(found.get().id());
    RefundStatus targetStatus = isRefunded ? RefundStatus.DONE : RefundStatus.FAILED;
    if (refund.is(targetStatus)) {
      return new RefundResult.Repeated(refund);
    }
    if (!refund.isPending() || refund.isToBeSent()) {
      return new RefundResult.Refused(refund.stateConflict());
    }
    if (!isRefunded) {
      refund.recordDecision(decision);
      fail(refund, Refund.FAILED_BY_OPERATOR, Arrival.byOperator(decision));
      return new RefundResult.Accepted(refund);
    }
    return tryRecordRefund(refund, Nfc.normalize(reference), decision)
        ? new RefundResult.Accepted(refund)
        : new RefundResult.Refused(
            new Refusal(
                OrderProblem.REFUND_STATE_CONFLICT,
                "The provider's reference belongs to another refund, or to one that failed."));
  }

  /**
   * Completes a refund. Links it to a refund that the provider reported, or else books it.
   *
   * @param reference the provider's id of the refund; null if it is already stored or is unknown
   * @return false when the id belongs to a different or failed refund, and nothing was changed
   */
  private boolean tryRecordRefund(Refund refund, String reference, Decision decision) {
    String refundRef = reference == null ? refund.refundRef() : reference;
    Optional<PaymentReversal> reversal =
        refundRef == null
            ? reversalStore.findUnlinked(refund)
            : reversalStore.find(refund.provider(), refundRef);
    if ((refundRef != null && belongsToOtherRefund(refund, refundRef))
        || reversal.filter(other -> !other.isCompletionOf(refund)).isPresent()) {
      return false;
    }
    Arrival arrival = Arrival.byOperator(decision);
    refund.recordDecision(decision);
    refund.recordRefundRef(
        reversal
            .map(PaymentReversal::reference)
            .orElse(refundRef == null ? refund.id() : refundRef));
    orders.flush();
    if (reversal.isPresent()) {
      Instant now = StoredInstant.now();
      refund.end(RefundStatus.DONE, null, now);
      if (refund.orderId() != null) {
        history.noted(refund.orderId(), refund.toHistoryNote("refunded", arrival), now);
      }
      orders.flush();
      return true;
    }
    reversals.record(refund.toFact(PaymentReversalFact.Change.REFUNDED, null), arrival);
    return refund.is(RefundStatus.DONE);
  }

  private boolean belongsToOtherRefund(Refund refund, String refundRef) {
    return refunds
        .find(refund.provider(), refundRef)
        .filter(other -> !other.id().equals(refund.id()))
        .isPresent();
  }

  /** Locks the refund's order, or else its payment and the payment's order; reloads the refund. */
  Refund lock(String id) {
    database.connect();
    Refund refund = refunds.find(id).orElseThrow();
    orders.lock(TenantScope.ALL, refund.orderId());
    if (refund.orderId() == null) {
      Optional<Payment> payment = payments.find(refund.provider(), refund.providerRef());
      orders.lock(TenantScope.ALL, payment.map(Payment::claimedOrderId).orElse(null));
      payment.ifPresent(found -> payments.lock(found.id()));
    }
    refunds.refresh(refund);
    return refund;
  }
}
