package org.justonce.payment.receipt;

import java.util.ArrayList;
import java.util.List;
import org.justonce.platform.Database;

/**
 * Finds the payment rows of a receipt, as copies that JPA does not manage. It waits for no lock.
 */
public record ReceiptRows(Database database) {

  /** Returns the receipt's first row, and then its others; empty if the payment is unknown. */
  public List<Payment> of(String paymentId) {
    List<Payment> rows = new ArrayList<>();
    for (Payment row : where("id = ?", paymentId)) {
      Payment first = firstRowOf(row);
      rows.add(first);
      rows.addAll(where("receipt_id = ?", first.id()));
      rows.addAll(ReferenceLinks.derivedFrom(this, first));
      // Those queries miss a row that release 1.1.0 has linked to another row than the first.
      if (rows.stream().noneMatch(other -> other.id().equals(paymentId))) {
        rows.add(row);
      }
    }
    return rows;
  }

  /** Returns the row that has the receipt's id, provider and reference. The payment must exist. */
  public Payment firstRowOf(String paymentId) {
    return firstRowOf(where("id = ?", paymentId).get(0));
  }

  private Payment firstRowOf(Payment row) {
    List<Payment> origin =
        row.receiptId() == null
            ? ReferenceLinks.originOf(this, row)
            : where("id = ?", row.receiptId());
    return origin.isEmpty() ? row : firstRowOf(origin.get(0));
  }

  List<Payment> where(String condition, Object... values) {
    return database.readWithoutWaiting(
        PaymentView.SELECT + " WHERE " + condition + " ORDER BY recorded_at, id",
        Payment::copyOf,
        values);
  }
}
