package org.justonce.order.receipt;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.justonce.order.receipt.ReceiptPart.Use;
import org.justonce.order.value.Decision;
import org.justonce.order.value.OrderProblem;
import org.justonce.platform.Database;

/**
 * A payment row as a receipt needs it.
 *
 * @param receiptId null in a receipt's first row, and in rows that release 1.1.0 wrote
 * @param storedRef unique among the provider's rows; null if the report was unreadable
 * @param sharedRef the provider's reference, if another row has it as its {@code storedRef}
 * @param settledAs the id of the row that holds this row's money; null for none
 * @param use null if the row holds no money
 */
record PaymentRow(
    String id,
    String receiptId,
    String provider,
    String storedRef,
    String sharedRef,
    String settledAs,
    Use use,
    String orderId,
    String claimedOrderId,
    long amountMinor,
    String currency,
    Claim claim) {

  private static final String SELECT =
      """
      SELECT id, receipt_id, provider, provider_ref, shared_ref, settled_as, order_id, claimed_order_id, amount_minor,
        currency, claim, status, reason, resolved_by, recorded_at FROM payment WHERE %s ORDER BY recorded_at, id""";

  static List<PaymentRow> where(Database database, String condition, Object... values) {
    return database.readWithoutWaiting(SELECT.formatted(condition), PaymentRow::read, values);
  }

  private static PaymentRow read(ResultSet row) throws SQLException {
    return new PaymentRow(
        row.getString("id"),
        row.getString("receipt_id"),
        row.getString("provider"),
        row.getString("provider_ref"),
        row.getString("shared_ref"),
        row.getString("settled_as"),
        useOf(row),
        row.getString("order_id"),
        row.getString("claimed_order_id"),
        row.getLong("amount_minor"),
        row.getString("currency"),
        Optional.ofNullable(row.getString("claim")).map(Claim::valueOf).orElse(null));
  }

  private static Use useOf(ResultSet row) throws SQLException {
    boolean isFurtherReport =
        row.getString("shared_ref") != null
            && OrderProblem.PAYMENT_REFERENCE_USED.code().equals(row.getString("reason"));
    return switch (row.getString("status")) {
      case "APPLIED" -> Use.ALLOCATED;
      case "UNAPPLIED" -> isFurtherReport ? Use.POSSIBLE_DUPLICATE : Use.UNALLOCATED;
      case "REFUNDED" ->
          (Decision.PROVIDER_PREFIX + row.getString("provider"))
                  .equals(row.getString("resolved_by"))
              ? Use.UNALLOCATED
              : Use.MARKED_REFUNDED;
      default -> null;
    };
  }

  ReceiptPart asPartOf(PaymentRow first, Claim currentClaim) {
    return new ReceiptPart(
        id,
        use,
        LegacyLinks.bookedRef(this, first),
        orderId,
        claimedOrderId,
        amountMinor,
        currency,
        currentClaim);
  }
}
