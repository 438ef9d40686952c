package org.justonce.correction;

import java.util.List;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.Reversal;

/**
 * Two payments that an operator says are the same money, and the rules for merging them. One is
 * kept, with its order. The other is the duplicate. The usual cases are:
 *
 * <ul>
 *   <li>A shop has reported the payment under a wrong reference, and then the provider under the
 *       right one. This is a "confirmation", and only here may the amounts differ.
 *   <li>Two providers have reported it, such as a card gateway and the bank.
 *   <li>One provider has reported it twice with different details. Both rows are in one receipt.
 *   <li>One was split, and the other has the whole amount of its shares.
 * </ul>
 */
record PaymentPair(Payment kept, Receipt keptReceipt, Payment duplicate, Receipt duplicateReceipt) {

  /**
   * Keeps a payment that was split; else a shop's payment rather than a provider's report; and else
   * one that pays an order.
   */
  static PaymentPair of(Payment first, Receipt ofFirst, Payment second, Receipt ofSecond) {
    boolean keepsFirst =
        first.lacksProviderReport() == second.lacksProviderReport()
            ? first.orderId() != null && second.orderId() == null
            : first.lacksProviderReport();
    return first.isSplit() || (keepsFirst && !second.isSplit())
        ? new PaymentPair(first, ofFirst, second, ofSecond)
        : new PaymentPair(second, ofSecond, first, ofFirst);
  }

  boolean isOneReceipt() {
    return keptReceipt.id().equals(duplicateReceipt.id());
  }

  boolean isConfirmation() {
    return kept.lacksProviderReport() && !duplicate.lacksProviderReport();
  }

  /** The duplicate's refunds and disputes that the kept payment's provider has reported too. */
  List<Reversal> copiedReversals() {
    return duplicateReceipt.reversals().stream()
        .filter(copy -> !isOneReceipt() && duplicateReceipt.requestOf(copy).isEmpty())
        .filter(copy -> keptReceipt.reversals().stream().anyMatch(copy::isCopyOf))
        .toList();
  }

  /** Why the two cannot be merged now; empty if they can. Each row must hold money, or be split. */
  Optional<Refusal> rejection() {
    if (kept.isSplit() && !isWholeOfSplit()) {
      return conflict(
          "A payment that was split can be merged only with one payment of its whole amount.");
    }
    if (!isConfirmation() && (!kept.amountMinor().equals(duplicate.amountMinor()) || areParts())) {
      return conflict("These payments differ in amount, or are parts of one transfer.");
    }
    ReceiptPart.Use use = duplicateReceipt.part(duplicate.id()).orElseThrow().use();
    // The operator has matched only the kept payment, and not the other parts of its receipt.
    boolean hasOtherParts = !isOneReceipt() && !kept.isSplit() && keptReceipt.parts().size() > 1;
    if (hasOtherParts || use == ReceiptPart.Use.MARKED_REFUNDED) {
      return conflict("One of the payments has other parts, or is marked as refunded.");
    }
    if (!isOneReceipt() && hasDoubtfulReversal()) {
      return conflict(
          "Both providers have reported a refund or dispute that may be the same, and could count twice.");
    }
    return duplicateReceipt.refusalToUse(duplicate.id()).or(this::refusalToUseKept);
  }

  private boolean isWholeOfSplit() {
    return !isOneReceipt()
        && duplicate.holdsMoney()
        && duplicateReceipt.parts().size() == 1
        && duplicate.amountMinor().equals(kept.amountMinor())
        && duplicate.amountMinor() == keptReceipt.amountMinor();
  }

  /** Within one receipt, a split's share or a shop's payment is money of its own. */
  private boolean areParts() {
    return isOneReceipt() && (duplicate.splitFrom() != null || duplicate.confirmation() != null);
  }

  private boolean hasDoubtfulReversal() {
    return duplicateReceipt.reversals().stream()
        .filter(reversal -> !copiedReversals().contains(reversal))
        .anyMatch(reversal -> keptReceipt.reversals().stream().anyMatch(reversal::mayBeCopyOf));
  }

  /** A refund that is pending under a wrong reference can only succeed after the confirmation. */
  private Optional<Refusal> refusalToUseKept() {
    if (isConfirmation() && keptReceipt.provider().equals(duplicateReceipt.provider())) {
      return keptReceipt.refusalWhileUnassigned();
    }
    return isOneReceipt() ? Optional.empty() : keptReceipt.refusalToUse(kept.id());
  }

  private static Optional<Refusal> conflict(String detail) {
    return Optional.of(PaymentProblem.conflict(detail));
  }
}
