package org.justonce.order.money;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Optional;
import org.justonce.order.PaymentStore;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.journal.JournalBacklog;
import org.justonce.order.journal.SourceTable;
import org.justonce.order.receipt.ReceiptStore;
import org.justonce.order.value.Arrival;
import org.justonce.platform.Database;

/**
 * Enters the money that release 1.1.0 or earlier wrote into the journal, and changes no amount.
 * Nodes may run it concurrently. Transaction: a new one for each call.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class JournalCatchUp {

  private PaymentStore payments;
  private ReceiptLocks locks;
  private JournalBacklog backlog;

  /** For the container. */
  public JournalCatchUp() {}

  @Inject
  public JournalCatchUp(PaymentStore payments, ReceiptLocks locks, Database database) {
    this.payments = payments;
    this.locks = locks;
    this.backlog = new JournalBacklog(database);
  }

  /** See {@link JournalBacklog#find}. */
  public List<String> find(SourceTable table, String afterId, int limit) {
    return backlog.find(table, afterId, limit);
  }

  public List<String> findDeletedRefunds() {
    return backlog.findDeletedRefunds();
  }

  /** See {@link JournalBacklog#recordPlainPayments}. */
  public List<String> recordPlainPayments(List<String> paymentIds) {
    locks.lock(List.of(), List.of());
    return backlog.recordPlainPayments(paymentIds);
  }

  public void recordPayment(String paymentId) {
    locks.lock(paymentId, null);
    payments.journal().recordReceipt(paymentId, Arrival.byNobody());
  }

  public void recordReversal(String reversalId) {
    ReceiptStore receipts = payments.receipts();
    Optional<String> paymentId =
        receipts
            .paymentOfReversal(reversalId)
            .filter(id -> receipts.of(id).reversal(reversalId).isPresent());
    locks.lock(paymentId.stream().toList(), List.of());
    paymentId.ifPresentOrElse(
        id -> payments.journal().recordReceipt(id, Arrival.byNobody()),
        () -> payments.journal().recordUnlinkedReversal(reversalId, Arrival.byNobody()));
  }

  public void recordDeletedRefund(String refundId) {
    backlog.recordDeletedRefund(refundId);
  }
}
