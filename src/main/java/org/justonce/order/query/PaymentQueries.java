package org.justonce.order.query;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.justonce.order.Payment;
import org.justonce.order.PaymentStore;
import org.justonce.order.PaymentView;
import org.justonce.order.receipt.Receipt;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;

/** Looks up payments of any tenant for operators. Transaction: required; takes no locks. */
@Stateless
public class PaymentQueries {

  private PaymentStore payments;
  private Database database;

  /** For the container. */
  public PaymentQueries() {}

  @Inject
  public PaymentQueries(PaymentStore payments, Database database) {
    this.payments = payments;
    this.database = database;
  }

  /** Returns the payment's receipt; empty if the payment is unknown or unreadable. */
  public Optional<Receipt> receiptOf(String paymentId) {
    database.connect();
    return payments
        .find(paymentId)
        .filter(Payment::isReadable)
        .map(any -> payments.receipts().of(paymentId));
  }

  /** Returns the receipt of a refund or dispute; empty if either is unknown. */
  public Optional<Receipt> receiptOfReversal(String reversalId) {
    return payments.receipts().paymentOfReversal(reversalId).flatMap(this::receiptOf);
  }

  /** Returns the payment together with the provider's raw event. */
  public Optional<PaymentView> find(String paymentId) {
    database.connect();
    return payments.find(paymentId).map(PaymentView::withEvent);
  }

  /** Returns the payments that have paid the order or were meant for it, oldest first. */
  public List<PaymentView> ofOrder(String orderId, int limit) {
    database.connect();
    return payments.ofOrder(orderId, limit).stream().map(PaymentView::of).toList();
  }

  public Optional<String> providerOf(String paymentId) {
    return Identifiers.isWellFormed(paymentId)
        ? database
            .read("SELECT provider FROM payment WHERE id = ?", row -> row.getString(1), paymentId)
            .stream()
            .findFirst()
        : Optional.empty();
  }
}
