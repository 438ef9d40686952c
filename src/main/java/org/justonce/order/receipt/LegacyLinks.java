package org.justonce.order.receipt;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.justonce.application.json.Nfc;
import org.justonce.platform.Database;

/**
 * Reads the links of release 1.1.0, which joins rows by reference: a further row of the receipt
 * {@code R} is stored as {@code R#share-2} or {@code provider:R}. Nodes of that release may write
 * beside this one, so rows without ids can appear at any time, and all rows keep these references.
 */
public final class LegacyLinks {

  /** The value of {@code money_back.linked_as} in a row whose links are up to date. */
  static final String LINKED_AS =
      "state || COALESCE(order_id, '') || CAST(amount_minor AS CHAR(20))";

  /** Selects the other rows of {@code money_back}. It matches a partial index. */
  static final String IS_UNLINKED = "NULLIF(" + LINKED_AS + ", linked_as) IS NOT NULL";

  /** A lookup for each row, because a join could read all payments. */
  private static final String PAYMENT_OF_ROW =
      "(SELECT p.id FROM payment p WHERE " + joins("p", "b") + ")";

  private LegacyLinks() {}

  /** Returns SQL that joins a refund or dispute to its payment row, whichever release wrote it. */
  public static String joins(String paymentAlias, String reversalAlias) {
    return "%1$s.provider = %2$s.provider AND %1$s.provider_ref = %2$s.provider_ref"
        .formatted(paymentAlias, reversalAlias);
  }

  /** The reference under which release 1.1.0 looks for the refunds and disputes of a row. */
  static String bookedRef(PaymentRow row, PaymentRow first) {
    return row.sharedRef() != null && row.provider().equals(first.provider())
        ? row.storedRef()
        : first.storedRef();
  }

  /** The reference of a divided reversal. Release 1.1.0 deducts it from that row first. */
  static String dividedRef(Receipt receipt, Reversal reversal) {
    return receipt.parts().stream()
        .filter(part -> part.orderId() == null && reversal.shareOf(part) > 0)
        .map(ReceiptPart::bookedRef)
        .findFirst()
        .orElse(receipt.providerRef());
  }

  /** The id of the payment row that an unlinked refund names. */
  public static Optional<String> paymentIdOf(Database database, String provider, String bookedRef) {
    return byReference(database, "provider_ref", provider, bookedRef).stream()
        .map(PaymentRow::id)
        .findFirst();
  }

  /** The row from which an unlinked row was derived; empty for a receipt's first row. */
  static List<PaymentRow> originOf(Database database, PaymentRow row) {
    return row.sharedRef() == null
        ? PaymentRow.where(database, "settled_as = ? AND provider_ref IS NOT NULL", row.id())
        : byReference(database, "provider_ref", row.provider(), row.sharedRef());
  }

  /** The unlinked rows that were derived from a row, directly or not. */
  static List<PaymentRow> derivedFrom(Database database, PaymentRow origin) {
    if (origin.storedRef() == null) {
      return List.of();
    }
    List<PaymentRow> children = new ArrayList<>();
    if (origin.sharedRef() == null) {
      children.addAll(
          byReference(
              database,
              "receipt_id IS NULL AND shared_ref",
              origin.provider(),
              origin.storedRef()));
    }
    if (origin.settledAs() != null) {
      children.addAll(
          PaymentRow.where(database, "id = ? AND receipt_id IS NULL", origin.settledAs()));
    }
    return children.stream()
        .flatMap(child -> Stream.concat(Stream.of(child), derivedFrom(database, child).stream()))
        .toList();
  }

  private static List<PaymentRow> byReference(
      Database database, String column, String provider, String reference) {
    List<String> forms = Nfc.storedForms(reference);
    return PaymentRow.where(
        database,
        column + " IN (?, ?) AND provider = ?",
        forms.get(0),
        forms.get(forms.size() - 1),
        provider);
  }

  /** Maps each reference of a receipt's rows to the id of the row that holds its money. */
  static Map<String, String> idsByReference(List<PaymentRow> rows) {
    Map<String, String> ids = new TreeMap<>();
    for (PaymentRow row : rows) {
      if (row.provider().equals(rows.get(0).provider())) {
        Nfc.storedForms(row.storedRef())
            .forEach(form -> ids.put(form, Objects.requireNonNullElse(row.settledAs(), row.id())));
      }
    }
    return ids;
  }

  /** Finds payments whose receipts have unlinked rows, up to the limit for each kind of row. */
  public static List<String> findUnlinked(Database database, int limit) {
    String paymentsOfRows = "SELECT %1$s FROM %2$s b WHERE %3$s AND %1$s IS NOT NULL";
    return Stream.of(
            "SELECT id FROM payment WHERE shared_ref IS NOT NULL AND receipt_id IS NULL",
            "SELECT e.settled_as FROM payment e WHERE e.settled_as IS NOT NULL AND e.provider_ref IS NOT NULL AND (SELECT s.receipt_id FROM payment s WHERE s.id = e.settled_as) IS NULL",
            // Without the sort order, PostgreSQL scans the table instead of the partial index.
            paymentsOfRows.formatted(PAYMENT_OF_ROW, "money_back", IS_UNLINKED) + " ORDER BY b.id",
            paymentsOfRows.formatted(
                PAYMENT_OF_ROW, "refund", "payment_id IS NULL AND amount_minor > 0"))
        .flatMap(
            sql ->
                database
                    .readWithoutWaiting(
                        sql + " FETCH FIRST " + limit + " ROWS ONLY", row -> row.getString(1))
                    .stream())
        .distinct()
        .toList();
  }
}
