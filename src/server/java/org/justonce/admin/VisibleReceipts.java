package org.justonce.admin;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.justonce.inquiry.Ownership;
import org.justonce.order.query.PaymentQueries;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.security.CurrentCaller;

/** Reads receipts as the current operator may see them. */
@Dependent
public record VisibleReceipts(PaymentQueries payments, Ownership ownership) {

  @Inject
  public VisibleReceipts {}

  /** Returns the payment's receipt; empty if the payment is unknown or unreadable. */
  public Optional<ReceiptView> ofPayment(String paymentId) {
    return payments.receiptOf(paymentId).map(this::view);
  }

  private ReceiptView view(Receipt receipt) {
    List<String> partIds = receipt.parts().stream().map(ReceiptPart::id).toList();
    return new ReceiptView(
        receipt,
        ownership.ownPayments(CurrentCaller.scope(), partIds),
        ownership.ownsReceipt(CurrentCaller.scope(), receipt.id()));
  }
}
