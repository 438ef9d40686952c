package org.justonce.refund.booking;

import java.util.List;
import java.util.function.Predicate;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.receipt.ReversalAssignment;

/** The result of applying a provider's report of a refund or dispute. */
public enum PaymentReversalResult {
  /** The report was recorded, now or earlier. */
  RECORDED,
  /**
   * The order or payment is unknown, or the currency differs. If the payment arrives later, the
   * reversal counts from then on.
   */
  UNMATCHED,
  /**
   * Either the amount differs from that of the known refund, and the report was not booked; or it
   * was booked, and more has now been reversed than was paid.
   */
  AMOUNT_MISMATCH,

  /** The report was recorded, but is the provider's second refund for one refund request. */
  DUPLICATE_REFUND;

  /** The result for a reversal that is booked on a receipt, which is given before and after. */
  static PaymentReversalResult ofBooked(Reversal reversal, Receipt before, Receipt after) {
    List<ReceiptPart> parts =
        after.parts().stream().filter(part -> reversal.shareOf(part) > 0).toList();
    if (after.partsIn(reversal.currency()).isEmpty()) {
      return recordedIf(after.onlyOrderId().isPresent());
    }
    if (reversal.unassignedMinor() > 0) {
      return recordedIf(ReversalAssignment.awaitsResponse(after, reversal));
    }
    if (after.sharesByOrder(reversal).isEmpty()) {
      // No order gets an event, so an operator reviews it. That is not needed if it completes the
      // refund of an unapplied payment, or makes a payment unapplied again.
      Predicate<ReceiptPart> isMarked = part -> part.use() == ReceiptPart.Use.MARKED_REFUNDED;
      Predicate<ReceiptPart> waitsAgain =
          part -> reversal.isRefund() && before.isReturned(part) && !isMarked.test(part);
      boolean isDone = reversal.isRefund() && reversal.takesMoney();
      return recordedIf(
          parts.stream().allMatch(isDone ? isMarked.or(after::isReturned) : waitsAgain));
    }
    // A dispute may exceed the payment, but a refund should not.
    boolean exceeds =
        parts.stream().anyMatch(part -> after.reversedMinor(part) > part.amountMinor());
    return reversal.isRefund() && exceeds ? AMOUNT_MISMATCH : RECORDED;
  }

  static PaymentReversalResult recordedIf(boolean isRecorded) {
    return isRecorded ? RECORDED : UNMATCHED;
  }
}
