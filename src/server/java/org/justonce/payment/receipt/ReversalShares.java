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
   * all of it, its row in {@code money_back} names that part and its order. Otherwise it is
   * "divided": that row names the receipt and the unassigned rest, and {@code reversal_share} has
   * any shares.
   */
  Reversal save(Receipt receipt, Reversal reversal) {
    Optional<ReceiptPart> onlyPart =
        receipt.parts().stream()
            .filter(part -> reversal.shareOf(part) == reversal.amountMinor())
            .findFirst();
    // A refund that failed, or a dispute that was won, before a split has nothing to divide.
    boolean needsNoShares =
        !reversal.takesMoney()
            && reversal.shares().isEmpty()
            && receipt.part(receipt.id()).isEmpty();
    boolean isDivided =
        onlyPart.isEmpty() && !needsNoShares && !receipt.partsIn(reversal.currency()).isEmpty();
    String paymentId = onlyPart.map(ReceiptPart::id).orElse(receipt.id());
    String shownReference = onlyPart.map(ReceiptPart::bookedRef).orElse(receipt.providerRef());
    List<SqlChange> changes = new ArrayList<>();
    // The API shows the part's reference. A merged receipt's other provider keeps its own.
    changes.add(
        SqlChange.of(
            """
        UPDATE money_back SET payment_id = ?, order_id = ?, unassigned_minor = ?,
          provider_ref = CASE WHEN provider = ? THEN CAST(? AS VARCHAR(255)) ELSE provider_ref END WHERE id = ?""",
            paymentId,
            onlyPart.map(ReceiptPart::orderId).orElse(null),
            isDivided ? reversal.unassignedMinor() : null,
            receipt.provider(),
            shownReference,
            reversal.id()));
    changes.add(ReferenceLinks.markAsLinked(reversal.id()));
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
}
