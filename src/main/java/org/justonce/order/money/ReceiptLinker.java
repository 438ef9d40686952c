package org.justonce.order.money;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import org.justonce.order.PaymentStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.receipt.LegacyLinks;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.ReversalAssignment;
import org.justonce.order.value.Arrival;
import org.justonce.platform.Database;

/**
 * Links the rows that release 1.1.0 or earlier wrote by id. Transaction: a new one for each call.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class ReceiptLinker {
  private PaymentStore payments;
  private ReceiptLocks locks;
  private ReceiptBookkeeper bookkeeper;
  private Database database;

  /** For the container. */
  public ReceiptLinker() {}

  @Inject
  public ReceiptLinker(
      PaymentStore payments, ReceiptLocks locks, ReceiptBookkeeper bookkeeper, Database database) {
    this.payments = payments;
    this.locks = locks;
    this.bookkeeper = bookkeeper;
    this.database = database;
  }

  /** Returns the ids of some payments whose receipts have unlinked rows. */
  public List<String> findUnlinked(int limit) {
    return LegacyLinks.findUnlinked(database, limit);
  }

  /** Links the payment's receipt. A refund or dispute that is unclear is left to an operator. */
  public void link(String paymentId) {
    locks.lock(paymentId, null);
    Receipt receipt = payments.receipts().of(paymentId);
    payments.receipts().link(paymentId, receipt.id());
    payments.shared().dismissRepeats(receipt);
    bookkeeper.book(
        ReversalAssignment.assignUnlinked(payments.receipts().of(paymentId)), Arrival.byNobody());
  }
}
