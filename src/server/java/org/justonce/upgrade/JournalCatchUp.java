package org.justonce.upgrade;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.justonce.accounting.journal.Journal;
import org.justonce.order.ReceiptLocks;
import org.justonce.payment.Arrival;
import org.justonce.payment.JournalMarks;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/**
 * Journals the money that release 1.1.0 or earlier has recorded, and changes no amount. Nodes may
 * run it concurrently. Transaction: a new one for each call.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class JournalCatchUp {

  /** The payments that pay one order in full, and are the only row of their receipt. */
  private static final String PLAIN_PAYMENTS =
      """
      SELECT p.*, o.tenant AS order_tenant, o.reference FROM (%s WHERE id IN (%s)) p
      JOIN customer_order o ON o.id = p.order_id
      WHERE p.receipt_id IS NULL AND p.shared_ref IS NULL AND o.status = 'PAID'
        AND o.paid_minor IS NULL AND o.written_off_minor IS NULL AND o.total_minor = p.amount_minor
        AND (SELECT MAX(e.id) FROM payment e WHERE e.settled_as = p.id) IS NULL ORDER BY p.id""";

  private record PlainPayment(String id, SqlChange entry) {}

  private ReceiptStore receipts;
  private ReceiptLocks locks;
  private Database database;
  private Journal journal;

  /** For the container. */
  public JournalCatchUp() {}

  @Inject
  public JournalCatchUp(ReceiptStore receipts, ReceiptLocks locks, Database database) {
    this.receipts = receipts;
    this.locks = locks;
    this.database = database;
    this.journal = new Journal(database);
  }

  /** Returns the next ids of rows that the journal lacks. At first, {@code afterId} is null. */
  public List<String> find(JournalMarks table, String afterId, int limit) {
    return table.findUnjournaled(database, afterId, limit);
  }

  /**
   * Records those of the payments that are plain and new to the journal, and returns the others.
   * This takes three statements, where loading each receipt would take hours in a large shop.
   */
  public List<String> recordPlainPayments(List<String> paymentIds) {
    locks.lock(List.of(), List.of()); // Derby needs the table of orders to be locked first.
    String sql =
        PLAIN_PAYMENTS.formatted(PaymentView.SELECT, Journal.placeholders(paymentIds.size()));
    List<PlainPayment> plain =
        database.readWithoutWaiting(sql, JournalCatchUp::plainPayment, paymentIds.toArray());
    // A command that changes one of these payments meanwhile journals it, and sets its mark.
    List<String> plainIds = plain.stream().map(PlainPayment::id).toList();
    Set<String> markedIds =
        Set.copyOf(JournalMarks.PAYMENT.mark(database, plainIds, "journaled_as IS NULL"));
    journal.append(
        plain.stream()
            .filter(each -> markedIds.contains(each.id()))
            .map(PlainPayment::entry)
            .toList());
    return paymentIds.stream().filter(id -> !markedIds.contains(id)).toList();
  }

  private static PlainPayment plainPayment(ResultSet row) throws SQLException {
    Payment payment = Payment.copyOf(row);
    Arrival arrival = new Arrival(payment.channel(), null, null);
    String tenant = row.getString("order_tenant");
    return new PlainPayment(
        payment.id(), Journal.paymentEntry(payment, tenant, row.getString("reference"), arrival));
  }

  public void recordPayment(String paymentId) {
    journal.recordReceipt(locks.lock(paymentId), Arrival.byNobody());
  }

  public void recordReversal(String reversalId) {
    locks
        .lock(receipts.paymentOfReversal(reversalId).stream().toList(), List.of())
        .values()
        .stream()
        .filter(receipt -> receipt.current().reversal(reversalId).isPresent())
        .findFirst()
        .ifPresentOrElse(
            receipt -> journal.recordReceipt(receipt, Arrival.byNobody()),
            () -> journal.recordUnlinkedReversal(reversalId, Arrival.byNobody()));
  }
}
