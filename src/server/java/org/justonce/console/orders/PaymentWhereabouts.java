package org.justonce.console.orders;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.justonce.admin.ReceiptView;
import org.justonce.admin.VisibleReceipts;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.OrderNames;
import org.justonce.order.query.PaymentList;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.ReceiptPart;

/** Says what became of a payment that does not pay the order for which it arrived. */
@Dependent
public record PaymentWhereabouts(
    PaymentList payments, VisibleReceipts receipts, OrderNames orderNames) {

  @Inject
  public PaymentWhereabouts {}

  /**
   * Returns a predicate such as "was sent back"; empty if the order has all the money after all.
   */
  Optional<String> describe(PaymentView payment, String orderId) {
    return switch (payment.status()) {
      case APPLIED -> Optional.of(appliedTo(payment.orderId(), orderId));
      case UNAPPLIED -> Optional.of("is unapplied");
      case REFUNDED -> Optional.of("was sent back");
      case DISMISSED ->
          switch (payments.dismissalOf(payment.id())) {
            case SPLIT -> describeParts(payment, orderId).map("was split: "::concat);
            case MERGED ->
                describeParts(payment, orderId)
                    .map("was merged with another record of the same money: "::concat);
            case DISMISSED ->
                Optional.of("was dismissed, because no money of its own was behind it");
          };
    };
  }

  private Optional<String> describeParts(PaymentView payment, String orderId) {
    ReceiptView receipt =
        receipts
            .ofPayment(Objects.requireNonNullElse(payment.resolution().settledAs(), payment.id()))
            .orElseThrow();
    if (receipt.whole().parts().stream().allMatch(part -> orderId.equals(part.relatedOrderId()))) {
      return Optional.empty();
    }
    List<String> phrases = new ArrayList<>();
    for (ReceiptPart part : receipt.parts()) {
      boolean isSentBack =
          part.use() == ReceiptPart.Use.MARKED_REFUNDED || receipt.whole().isReturned(part);
      String unappliedPhrase = isSentBack ? "was sent back" : "is unapplied";
      phrases.add(
          Amounts.format(part.amountMinor(), part.currency())
              + " "
              + (part.orderId() == null ? unappliedPhrase : appliedTo(part.orderId(), orderId)));
    }
    if (!receipt.isComplete()) {
      phrases.add(
          (phrases.isEmpty() ? "it " : "the rest ") + elsewhere(receipt.isAppliedElsewhere()));
    }
    return Optional.of(String.join(", ", phrases));
  }

  /** Returns all that an operator may learn of money outside their tenant. */
  static String elsewhere(boolean isApplied) {
    return isApplied ? "was applied elsewhere" : "is handled elsewhere";
  }

  private String appliedTo(String paidOrderId, String orderId) {
    return "was applied to "
        + (paidOrderId.equals(orderId) ? "this order" : "order " + orderNames.of(paidOrderId));
  }
}
