package org.justonce.order.query;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.accounting.journal.Journal;
import org.justonce.business.TenantScope;
import org.justonce.order.HistoryView;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.ReceiptRows;
import org.justonce.payment.receipt.ReferenceLinks;
import org.justonce.platform.Database;
import org.justonce.security.ApiClient;
import org.justonce.security.CurrentCaller;
import org.justonce.sql.Identifiers;
import org.justonce.sql.ListQuery;

/**
 * Withholds what a tenant's own payment tells about another tenant, after money was split, moved or
 * merged between the two. That is the other order's id, and the provider's event and the operator's
 * reason, which may name that order and its share. Transaction: the caller's.
 */
record TenantMask(Database database, TenantScope tenant) {

  private static final String WITHHELD =
      "Not shown, because the money also concerns another tenant.";

  static TenantMask ofCaller(Database database) {
    return new TenantMask(
        database, CurrentCaller.find().map(ApiClient::scope).orElse(TenantScope.ALL));
  }

  PaymentView apply(PaymentView payment) {
    boolean isUntouched =
        payment.resolution() == null
            && payment.splitFrom() == null
            && payment.formerOrderId() == null;
    List<String> others = tenant.isAll() || isUntouched ? List.of() : otherOrdersOf(payment.id());
    return others.isEmpty() ? payment : payment.withholding(others, WITHHELD);
  }

  HistoryView apply(HistoryView entry) {
    return tenant.isAll() || entry.note() == null || entry.providerRef() == null
        ? entry
        : ReferenceLinks.paymentIdOf(database, entry.provider(), entry.providerRef())
            .or(() -> paymentOfReversal(entry))
            .filter(id -> !otherOrdersOf(id).isEmpty())
            .map(shared -> entry.withNote(WITHHELD))
            .orElse(entry);
  }

  /** An entry about a refund or dispute has the provider's id of that, and not of its payment. */
  private Optional<String> paymentOfReversal(HistoryView entry) {
    return new ListQuery("SELECT payment_id FROM money_back")
        .and("provider = ? AND kind IN ('REFUND', 'DISPUTE')", entry.provider())
        .and("back_ref = ? AND payment_id IS NOT NULL", entry.providerRef())
        .firstRow(database, row -> row.getString(1));
  }

  /**
   * Returns the other tenants' orders that a row of the payment's receipt pays, has left or names.
   */
  private List<String> otherOrdersOf(String paymentId) {
    List<Payment> rows = new ReceiptRows(database).of(paymentId);
    Stream<String> presentIds =
        rows.stream()
            .flatMap(row -> Stream.of(row.orderId(), row.intendedOrderId(), row.namedOrderId()));
    // Once a payment pays another order, only the journal remembers the order that it has left.
    return otherOrdersAmong(
        Stream.concat(
            presentIds, new Journal(database).orderIdsOf(rows.stream().map(Payment::id).toList())));
  }

  /** Returns those of the ids that are orders of other tenants. An id may be null or unknown. */
  List<String> otherOrdersAmong(Stream<String> orderIds) {
    List<String> ids = orderIds.filter(Identifiers::isWellFormed).distinct().toList();
    return tenant.isAll() || ids.isEmpty()
        ? List.of()
        : new ListQuery("SELECT id FROM customer_order")
            .and("id IN (?)", ids)
            .and("tenant <> ?", tenant.singleTenant())
            .rows(database, row -> row.getString(1), ids.size());
  }
}
