package org.justonce.order.query;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptors;
import java.util.List;
import java.util.Optional;
import org.justonce.node.OutageInterceptor;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.OrderReceipts;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;

/** Looks up payments of any tenant for operators. Transaction: required; takes no locks. */
@Stateless
@Interceptors(OutageInterceptor.class)
public class PaymentQueries {

  private PaymentStore payments;
  private ReceiptStore receipts;
  private Database database;

  /** For the container. */
  public PaymentQueries() {}

  @Inject
  public PaymentQueries(PaymentStore payments, ReceiptStore receipts, Database database) {
    this.payments = payments;
    this.receipts = receipts;
    this.database = database;
  }

  /** Returns the payment's receipt; empty if the payment is unknown or unreadable. */
  public Optional<Receipt> receiptOf(String paymentId) {
    database.connect();
    return payments
        .find(paymentId)
        .filter(Payment::isReadable)
        .map(any -> receipts.read(paymentId));
  }

  /** Returns the receipt of a refund or dispute; empty if either is unknown. */
  public Optional<Receipt> receiptOfReversal(String reversalId) {
    return receipts.paymentOfReversal(reversalId).flatMap(this::receiptOf);
  }

  /** Returns the payments that pay an order, each with its receipt. */
  public List<OrderReceipts.Allocation> allocationsOf(String orderId) {
    database.connect();
    return receipts.ofOrder(orderId).allocations();
  }

  /** Returns the payment with the provider's raw event, as far as the caller may see them. */
  public Optional<PaymentView> find(String paymentId) {
    database.connect();
    return payments.find(paymentId).map(PaymentView::withEvent).map(this::asVisible);
  }

  /** Removes from a payment of the caller's tenant what it tells about other tenants. */
  public PaymentView asVisible(PaymentView payment) {
    return TenantMask.ofCaller(database).apply(payment);
  }

  /**
   * Returns the payments that have paid the order or were meant for it, oldest first. It leaves out
   * those that pay an order that the caller may not see.
   */
  public List<PaymentView> ofOrder(String orderId, int limit) {
    database.connect();
    List<Payment> all = payments.ofOrder(orderId, limit);
    List<String> others =
        TenantMask.ofCaller(database).otherOrdersAmong(all.stream().map(Payment::orderId));
    return all.stream()
        .filter(payment -> others.stream().noneMatch(id -> id.equals(payment.orderId())))
        .map(PaymentView::of)
        .toList();
  }

  /** The id that a payment has, or will have once it is recorded without an order. */
  public String idOf(PaymentFact fact) {
    return receipts.paymentIdOf(fact).orElseGet(fact::derivedId);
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
