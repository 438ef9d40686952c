package org.justonce.refund.booking;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderStore;
import org.justonce.payment.Arrival;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.OrderReceipts;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptRows;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.receipt.Refundable;
import org.justonce.payment.reversal.PaymentReversal;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundRequest;
import org.justonce.refund.RefundStore;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/**
 * Decides whether a refund may be sent, and records its result. A refund is retried until the
 * provider responds, or is left to an operator once the provider may have expired its idempotency
 * key.
 *
 * <p>Transaction: a new one for each call.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class RefundOutcomeService {

  private static final Log LOG = Log.of(RefundOutcomeService.class);

  private OrderStore orders;
  private ReceiptStore receipts;
  private PaymentReversalStore reversals;
  private RefundStore refunds;
  private RefundResults results;
  private Database database;

  /** For the container. */
  public RefundOutcomeService() {}

  @Inject
  public RefundOutcomeService(
      OrderStore orders,
      ReceiptStore receipts,
      PaymentReversalStore reversals,
      RefundStore refunds,
      RefundResults results,
      Database database) {
    this.orders = orders;
    this.receipts = receipts;
    this.reversals = reversals;
    this.refunds = refunds;
    this.results = results;
    this.database = database;
  }

  /**
   * Decides under the order's lock whether to send the refund now. A refund that now exceeds the
   * refundable amount fails, or is left to an operator if the provider may already have made it.
   */
  public boolean tryBeginAttempt(String id) {
    Refund refund = results.load(id);
    LockedReceipt receipt = results.lock(refund);
    if (!refund.isToBeSent()) {
      return false;
    }
    if (refund.amountMinor() <= refundableMinorIgnoring(refund, receipt.current())) {
      refund.recordFirstAttempt(StoredInstant.now());
      return true;
    }
    if (refund.wasSent()
        || results.findReportWithoutRequest(refund, receipt.current()).isPresent()) {
      LOG.warn("Refund " + id + " needs an operator: less is left of its payment");
      refund.leaveToOperator();
    } else {
      results.fail(refund, receipt, OrderProblem.REFUND_TOO_HIGH.code(), Arrival.byNobody());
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
        .map(refund -> refund.toProviderRequest(rows.firstRowOf(results.paymentIdOf(refund))));
  }

  /**
   * Whether the provider has a refund of ours, of the same amount, that a database restore lost.
   */
  public boolean mayDuplicateLostRefund(RefundRequest request) {
    Refund refund = results.load(request.id());
    return receipts.read(results.paymentIdOf(refund)).reportedRefunds().stream()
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
    Refund refund = results.load(request.id());
    LockedReceipt receipt = results.lock(refund);
    if (!refund.isPending()) {
      return;
    }
    Optional<PaymentReversal> reversal = reversals.find(refund.provider(), reference);
    if (results.belongsToOtherRefund(refund, receipt, reference, reversal)) {
      LOG.warn("Refund " + refund.id() + " got another refund's id: " + reference);
      refund.leaveToOperator();
      orders.flush();
      return;
    }
    refund.recordRefundRef(reference);
    orders.flush();
    reversal.ifPresent(reported -> refund.applyResult(reported.toFact(), StoredInstant.now()));
    if (reversal.isEmpty() && status != RefundStatus.PENDING) {
      results.bookResult(
          refund, receipt, refund.toFact(Change.ofRefundStatus(status), failureCode));
    } else {
      results.assignReportsAndBook(refund, receipt);
    }
  }

  /** Fails a refund with the provider's code (up to 64 characters). */
  public void recordRejection(RefundRequest request, String failureCode) {
    Refund refund = results.load(request.id());
    LockedReceipt receipt = results.lock(refund);
    if (refund.isPending()) {
      results.fail(refund, receipt, failureCode, Arrival.byNobody());
    }
  }
}
