package org.justonce.correction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.justonce.business.AmountFormat;
import org.justonce.business.Refusal;
import org.justonce.payment.AmountRule;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.ReversalAssignment;

/**
 * Decides which shares of a split bear the payment's refunds and disputes. The remainder does if it
 * is large enough. Otherwise, so do the shares whose rule says what becomes of a shortfall.
 *
 * @param receipt the receipt before the split
 * @param part the payment that is split
 * @param shares their sum does not exceed the part
 */
record SplitReversals(Receipt receipt, ReceiptPart part, List<PaymentShare> shares) {

  /** Stands for the remainder where a share has its order's id. */
  static final String REMAINDER = "";

  long remainderMinor() {
    return part.amountMinor() - shares.stream().mapToLong(PaymentShare::amountMinor).sum();
  }

  /** How much of the share has gone back. */
  long returnedMinor(PaymentShare share) {
    return assign(UnaryOperator.identity()).returnedMinor(share.orderId());
  }

  /** Why the shares cannot include the money that has gone back; empty if it has its place. */
  Optional<Refusal> rejection() {
    long leftMinor = receipt.refundableMinor(part);
    if (part.amountMinor() - remainderMinor() <= leftMinor) {
      return Optional.empty();
    }
    Receipt assigned = assign(UnaryOperator.identity());
    long placedMinor =
        assigned.parts().stream().mapToLong(each -> assigned.returnedMinor(each.id())).sum();
    return placedMinor == receipt.returnedMinor(part.id())
            && shares.stream().anyMatch(SplitReversals::mayFallShort)
        ? Optional.empty()
        : Optional.of(
            PaymentProblem.conflict(
                "Some of the payment is refunded or disputed, and %s are left. Split no more than that, or apply just the share that lacks the money as a partial payment, or accept its difference."
                    .formatted(AmountFormat.of(leftMinor, part.currency()))));
  }

  /** Assigns the reversals. The function gives a share's id for its order's id. */
  Receipt assign(UnaryOperator<String> idOf) {
    List<ReceiptPart> bearers = new ArrayList<>();
    if (remainderMinor() < receipt.returnedMinor(part.id())) {
      shares.stream()
          .filter(SplitReversals::mayFallShort)
          .map(
              share ->
                  part.share(idOf.apply(share.orderId()), share.orderId(), share.amountMinor()))
          .forEach(bearers::add);
    }
    if (remainderMinor() > 0) {
      bearers.add(part.share(idOf.apply(REMAINDER), null, remainderMinor()));
    }
    return ReversalAssignment.assignToShares(receipt, part.id(), bearers);
  }

  private static boolean mayFallShort(PaymentShare share) {
    return share.rule() != AmountRule.MUST_FIT;
  }
}
