package org.justonce.correction;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.business.AmountFormat;
import org.justonce.business.Refusal;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;

/**
 * Says whether the rest of a receipt allows an operator to dismiss one payment as no money. If a
 * provider's report has contradicted a record, only one of the two can go, and what stays must
 * cover the report.
 */
final class DismissalRule {

  private DismissalRule() {}

  /** Why the payment cannot be dismissed; empty if it can. */
  static Optional<Refusal> rejectionOf(LockedReceipt locked, Payment dismissed) {
    Receipt receipt = locked.current();
    if (receipt.isOnlyPartAndRefunded(dismissed.id())) {
      return Optional.of(
          PaymentProblem.conflict(
              "The payment has a refund, which would no longer count. Merge it with the right payment, or record it again with the right amount."));
    }
    List<ReceiptPart> others =
        receipt.partsIn(dismissed.currency()).stream()
            .filter(part -> !part.id().equals(dismissed.id()))
            .toList();
    long restMinor = sum(others.stream());
    long recordedMinor = sum(others.stream().filter(part -> locked.row(part.id()).isUnconfirmed()));
    return locked.rows().stream()
        .filter(row -> row.channel().isFromProvider())
        .findFirst()
        .filter(report -> locked.rows().getFirst().isUnconfirmed())
        .filter(report -> report.currency().equals(dismissed.currency()))
        .filter(
            report ->
                report.id().equals(dismissed.id())
                    ? recordedMinor != report.amountMinor()
                    : restMinor < report.amountMinor())
        .map(
            report ->
                PaymentProblem.conflict(
                    "The provider has reported %s under this reference, and the books would then have another amount."
                        .formatted(AmountFormat.of(report.amountMinor(), report.currency()))));
  }

  private static long sum(Stream<ReceiptPart> parts) {
    return parts.mapToLong(ReceiptPart::amountMinor).reduce(0, Math::addExact);
  }
}
