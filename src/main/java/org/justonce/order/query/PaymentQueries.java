package org.justonce.order.query;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.justonce.order.Payment;
import org.justonce.order.PaymentReversalStore;
import org.justonce.order.PaymentStore;
import org.justonce.order.PaymentView;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;

/** Looks up payments of any tenant for operators. Transaction: required; takes no locks. */
@Stateless
public class PaymentQueries {

  private PaymentStore payments;
  private PaymentReversalStore reversals;
  private Database database;

  /** For the container. */
  public PaymentQueries() {}

  @Inject
  public PaymentQueries(PaymentStore payments, PaymentReversalStore reversals, Database database) {

    this.payments = payments;
    this.reversals = reversals;
    this.database = database;
  }

  /** Returns the refunded or disputed amount of a payment; 0 if it is missing or has no amount. */
  public long reversedMinor(String paymentId) {
    database.connect();
    return payments
        .find(paymentId)
        .filter(Payment::isReadable)
        .map(reversals::reversedMinor)
        .orElse(0L);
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

  /** Returns the smaller payments into which an operator split a payment. */
  public List<PaymentView> sharesOf(String paymentId) {
    database.connect();
    return payments.find(paymentId).map(payments::splitInto).orElse(List.of()).stream()
        .map(PaymentView::of)
        .toList();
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
