package org.justonce.payment.receipt;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/**
 * Stores how much a refund or dispute takes from each part of its receipt. Transaction: the
 * caller's, which has locked the receipt.
 */
record ReversalShares(Database database) {

  /**
   * Stores the reversal's shares, and returns the reversal as it is stored. If a single part bears
   * all of it, its own row names that part and its order. Otherwise it is divided: its row names
   * the receipt, and {@code reversal_share} the parts.
   */
  Reversal save(Receipt receipt, Reversal reversal) {
    Optional<ReceiptPart> onlyPart =
        receipt.parts().stream()
            .filter(part -> reversal.shareOf(part) == reversal.amountMinor())
            .findFirst();
    // A failed refund or a won dispute without shares stays on the first row, if that holds no
    // money, as after a split.
    boolean concernsNoPart =
        !reversal.takesMoney()
            && reversal.shares().isEmpty()
            && receipt.part(receipt.id()).isEmpty();
    boolean isDivided =
        onlyPart.isEmpty() && !concernsNoPart && !receipt.partsIn(reversal.currency()).isEmpty();
    String paymentId = onlyPart.map(ReceiptPart::id).orElse(receipt.id());
    List<SqlChange> changes = new ArrayList<>();
    changes.add(
        SqlChange.of(
            """
        UPDATE money_back SET payment_id = ?, order_id = ?, unassigned_minor = ?,
          provider_ref = CASE WHEN provider = ? THEN CAST(? AS VARCHAR(255)) ELSE provider_ref END WHERE id = ?""",
            paymentId,
            onlyPart.map(ReceiptPart::orderId).orElse(null),
            isDivided ? reversal.unassignedMinor() : null,
            receipt.provider(),
            onlyPart
                .map(ReceiptPart::bookedRef)
                .orElseGet(() -> referenceOfDivided(receipt, reversal)),
            reversal.id()));
    changes.add(
        SqlChange.of(
            "UPDATE money_back SET linked_as = " + LegacyLinks.LINKED_AS + " WHERE id = ?",
            reversal.id()));
    if (reversal.isDivided()) {
      changes.add(SqlChange.of("DELETE FROM reversal_share WHERE reversal_id = ?", reversal.id()));
    }
    database.executeTogether(changes);
    for (ReceiptPart part : receipt.parts()) {
      if (isDivided && reversal.shareOf(part) > 0) {
        database.execute(
            "INSERT INTO reversal_share (reversal_id, payment_id, order_id, amount_minor) VALUES (?, ?, ?, ?)",
            reversal.id(),
            part.id(),
            part.orderId(),
            reversal.shareOf(part));
      }
    }
    return reversal.withSharesAndFlags(
        isDivided ? reversal.shares() : Map.of(paymentId, reversal.amountMinor()),
        receipt.sharesByOrder(reversal),
        isDivided,
        true);
  }

  /**
   * A divided reversal shows the reference of its first unallocated part, or else the receipt's.
   */
  private static String referenceOfDivided(Receipt receipt, Reversal reversal) {
    return receipt.parts().stream()
        .filter(part -> part.orderId() == null && reversal.shareOf(part) > 0)
        .map(ReceiptPart::bookedRef)
        .findFirst()
        .orElse(receipt.providerRef());
  }
}
