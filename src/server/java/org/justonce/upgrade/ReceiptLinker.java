package org.justonce.upgrade;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.ReferenceLinks;
import org.justonce.payment.receipt.RequestedRefund;
import org.justonce.payment.receipt.ReversalAssignment;
import org.justonce.platform.Database;

/**
 * Fills in {@code receipt_id} and {@code payment_id} where a row has only its provider's reference.
 * Release 1.1.0 wrote such rows, and a refund or dispute that races its payment still does.
 * Transaction: a new one for each call.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class ReceiptLinker {

  /** The payment with the reference of the row b. A join instead could read all payments. */
  private static final String PAYMENT_ID =
      "(SELECT p.id FROM payment p WHERE " + ReferenceLinks.hasSameReference("p", "b") + ")";

  private static final List<String> UNLINKED =
      List.of(
          // These are the shares of a split, and further reports under a known reference.
          "SELECT id FROM payment WHERE shared_ref IS NOT NULL AND receipt_id IS NULL",
          // These are copies, made because their order had the reference from another provider.
          "SELECT e.settled_as FROM payment e WHERE e.settled_as IS NOT NULL AND e.provider_ref IS NOT NULL AND (SELECT s.receipt_id FROM payment s WHERE s.id = e.settled_as) IS NULL",
          // Without the sort order, PostgreSQL scans the table instead of the partial index.
          paymentsOfRows("money_back", ReferenceLinks.IS_UNLINKED) + " ORDER BY b.id",
          paymentsOfRows("refund", "payment_id IS NULL AND amount_minor > 0"));

  private ReceiptLocks locks;
  private ReceiptBookkeeper bookkeeper;
  private Database database;

  /** For the container. */
  public ReceiptLinker() {}

  @Inject
  public ReceiptLinker(ReceiptLocks locks, ReceiptBookkeeper bookkeeper, Database database) {
    this.locks = locks;
    this.bookkeeper = bookkeeper;
    this.database = database;
  }

  private static String paymentsOfRows(String table, String condition) {
    return "SELECT %1$s FROM %2$s b WHERE %3$s AND %1$s IS NOT NULL"
        .formatted(PAYMENT_ID, table, condition);
  }

  /** Finds payments whose receipts have unlinked rows, up to the limit for each kind of row. */
  public List<String> findUnlinked(int limit) {
    String firstRows = " FETCH FIRST " + limit + " ROWS ONLY";
    Set<String> ids = new LinkedHashSet<>();
    for (String sql : UNLINKED) {
      ids.addAll(database.readWithoutWaiting(sql + firstRows, row -> row.getString(1)));
    }
    return List.copyOf(ids);
  }

  /**
   * Links the payment's receipt. A refund or dispute whose part is unclear is left to an operator.
   */
  public void link(String paymentId) {
    LockedReceipt receipt = locks.lock(paymentId);
    receipt.linkRows();
    dismissRepeats(receipt);
    for (RequestedRefund request : receipt.current().requests()) {
      database.execute(
          "UPDATE refund SET payment_id = ? WHERE id = ?", request.partId(), request.id());
    }
    bookkeeper.book(
        receipt, ReversalAssignment.assignUnlinked(receipt.current()), Arrival.byNobody());
  }

  /**
   * After a rollback, release 1.1.0 did not recognise the repeated report of a payment that had
   * left its order, and stored it as further money.
   */
  private static void dismissRepeats(LockedReceipt receipt) {
    Payment first = receipt.payment(receipt.id());
    for (ReceiptPart part : receipt.current().parts()) {
      if (first.formerOrderId() != null
          && part.use() == ReceiptPart.Use.POSSIBLE_DUPLICATE
          && first.isRepeatedBy(receipt.row(part.id()).factFor(part.intendedOrderId()))) {
        Decision decision = Decision.byProvider(first.provider(), "It repeats the first report.");
        receipt.end(receipt.payment(part.id()), ResolutionAction.DISMISS, decision);
      }
    }
  }
}
