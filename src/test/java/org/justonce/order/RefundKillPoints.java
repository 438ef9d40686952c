package org.justonce.order;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import jakarta.transaction.Transactional;
import org.justonce.it.archive.campaign.KillPoint;
import org.justonce.order.money.PaymentReversalService;
import org.justonce.order.money.RefundOutcomeService;
import org.justonce.order.money.RefundStore;
import org.justonce.order.value.RefundRequest;
import org.justonce.order.value.RefundStatus;
import org.justonce.platform.Database;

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
      PaymentStore payments,
      ReceiptLocks locks,
      ReceiptBookkeeper bookkeeper,
      PaymentReversalStore reversalStore,
      PaymentReversalService reversals,
      RefundStore refunds,
      OrderHistory history,
      Database database) {
    super(
        orders, payments, locks, bookkeeper, reversalStore, reversals, refunds, history, database);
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
