package org.justonce.payment.receipt;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.node.json.Nfc;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/**
 * Finds the rows that are linked by provider reference instead of by id. Release 1.1.0 wrote only
 * such links. A refund or dispute that arrives before its payment still has one, until the payment
 * is booked.
 *
 * <p>A payment row of 1.1.0 derives from another in two ways. A share or further report has the
 * other's reference in {@code shared_ref}. A copy that replaces the other is named in the other's
 * {@code settled_as}.
 */
public final class ReferenceLinks {

  /** A fingerprint of a {@code money_back} row, which linking stores in {@code linked_as}. */
  private static final String LINKED_AS =
      "state || COALESCE(order_id, '') || CAST(amount_minor AS CHAR(20))";

  /** Selects the rows that have changed since their last linking. It matches a partial index. */
  public static final String IS_UNLINKED = "NULLIF(" + LINKED_AS + ", linked_as) IS NOT NULL";

  private ReferenceLinks() {}

  static SqlChange markAsLinked(String id) {
    return SqlChange.of("UPDATE money_back SET linked_as = " + LINKED_AS + " WHERE id = ?", id);
  }

  /**
   * Returns the two SQL conditions that join a refund or dispute to its payment: by id, and by
   * reference if the row has no id. Use each in a query of its own, because an OR keeps the
   * database from using its indexes.
   */
  public static List<String> joins(String paymentAlias, String reversalAlias) {
    return List.of(
        "%s.id = %s.payment_id".formatted(paymentAlias, reversalAlias),
        // COALESCE keeps the database off the index of payment_id, which may hold only nulls.
        "COALESCE(%s.payment_id, '') = '' AND %s"
            .formatted(reversalAlias, hasSameReference(paymentAlias, reversalAlias)));
  }

  /** Returns SQL for a value of a reversal's payment, whose alias is {@code pay}. */
  public static String ofPayment(String value, String reversalAlias) {
    return joins("pay", reversalAlias).stream()
        .map(join -> "(SELECT %s FROM payment pay WHERE %s)".formatted(value, join))
        .collect(Collectors.joining(", ", "COALESCE(", ")"));
  }

  public static String hasSameReference(String paymentAlias, String reversalAlias) {
    return "%1$s.provider = %2$s.provider AND %1$s.provider_ref = %2$s.provider_ref"
        .formatted(paymentAlias, reversalAlias);
  }

  /** The id of the payment row with this provider and reference. */
  public static Optional<String> paymentIdOf(Database database, String provider, String reference) {
    return byReference(new ReceiptRows(database), "provider_ref", provider, reference).stream()
        .map(Payment::id)
        .findFirst();
  }

  /** The row from which an unlinked row was derived; empty for a receipt's first row. */
  static List<Payment> originOf(ReceiptRows rows, Payment row) {
    return row.hasGeneratedRef()
        ? byReference(rows, "provider_ref", row.provider(), row.reportedRef())
        : rows.where("settled_as = ? AND provider_ref IS NOT NULL", row.id());
  }

  /** The unlinked rows that were derived from a row, directly or not. */
  static List<Payment> derivedFrom(ReceiptRows rows, Payment origin) {
    List<Payment> children = new ArrayList<>();
    if (origin.isReadable() && !origin.hasGeneratedRef()) {
      children.addAll(
          byReference(
              rows, "receipt_id IS NULL AND shared_ref", origin.provider(), origin.providerRef()));
    }
    if (origin.isReadable() && origin.settledAsId() != null) {
      children.addAll(rows.where("id = ? AND receipt_id IS NULL", origin.settledAsId()));
    }
    return children.stream()
        .flatMap(child -> Stream.concat(Stream.of(child), derivedFrom(rows, child).stream()))
        .toList();
  }

  private static List<Payment> byReference(
      ReceiptRows rows, String conditionStart, String provider, String reference) {
    List<String> forms = Nfc.storedForms(reference);
    return rows.where(
        conditionStart + " IN (?, ?) AND provider = ?",
        forms.get(0),
        forms.get(forms.size() - 1),
        provider);
  }
}
