package org.justonce.refund;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import jakarta.transaction.Transactional;
import org.justonce.it.archive.campaign.KillPoint;
import org.justonce.order.OrderStore;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.Database;
import org.justonce.refund.booking.RefundOutcomeService;
import org.justonce.refund.booking.RefundResults;

/** Adds points to {@link RefundOutcomeService} at which a crash test can kill the server. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@ApplicationScoped
public class RefundKillPoints extends RefundOutcomeService {

  /** For the container. */
  public RefundKillPoints() {}

  @Inject
  RefundKillPoints(
      OrderStore orders,
      ReceiptStore receipts,
      PaymentReversalStore reversalStore,
      RefundStore refunds,
      RefundResults results,
      Database database) {
    super(orders, receipts, reversalStore, refunds, results, database);
  }

  @Override
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public boolean tryBeginAttempt(String id) {
    KillPoint.REFUND_CLAIMED.pass();
    return super.tryBeginAttempt(id);
  }

  @Override
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void recordResponse(
      RefundRequest request, String reference, RefundStatus status, String failure) {
    KillPoint.REFUND_MADE.pass();
    super.recordResponse(request, reference, status, failure);
    KillPoint.REFUND_RECORDING.pass();
  }
}
