package org.justonce.order;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.justonce.order.value.Adjustment;
import org.justonce.order.value.OrderDetails;
import org.justonce.order.value.PaymentFact;

/**
 * An order's total and its paid, refunded and disputed amounts, in minor units of its currency.
 * Callers must check the order's status before they change the balance.
 */
@Embeddable
public class Balance {

  private String currency;

  @Column(name = "total_minor")
  private long totalMinor;

  @Column(name = "partial_payments")
  private int partialPayments; // 1 if the order may be paid in parts, otherwise 0

  /** Null if nothing or exactly the total is paid; the order's status tells which. */
  @Column(name = "paid_minor")
  private Long paidMinor;

  @Column(name = "refunded_minor")
  private long refundedMinor;

  @Column(name = "disputed_minor")
  private long disputedMinor;

  /** For JPA. */
  protected Balance() {}

  /** Creates a new order's balance; throws {@link ArithmeticException} if the total overflows. */
  Balance(String currency, List<OrderLine> lines, OrderDetails details) {
    this.currency = currency;
    this.totalMinor = total(lines, details.adjustments());
    this.partialPayments = details.partialPayments() ? 1 : 0;
  }

  /** Reads the balance from an order's row. */
  Balance(ResultSet row) throws SQLException {
    currency = row.getString("currency");
    totalMinor = row.getLong("total_minor");
    partialPayments = row.getInt("partial_payments");
    paidMinor = row.getObject("paid_minor", Long.class);
    refundedMinor = row.getLong("refunded_minor");
    disputedMinor = row.getLong("disputed_minor");
  }

  private static long total(List<OrderLine> lines, List<Adjustment> adjustments) {
    long total = 0;
    for (OrderLine line : lines) {
      total = Math.addExact(total, Math.multiplyExact(line.unitPriceMinor(), line.quantity()));
    }
    for (Adjustment adjustment : adjustments) {
      total = Math.addExact(total, adjustment.amountMinor());
    }
    return total;
  }

  /** Whether the payment has this currency and is the amount due or an allowed part of it. */
  boolean accepts(PaymentFact payment) {
    return payment.currency().equals(currency)
        && (allowsPartialPayments()
            ? payment.amountMinor() <= dueMinor()
            : payment.amountMinor() == dueMinor());
  }

  /** Whether the currency matches, but the amount differs from the amount due. */
  boolean hasAmountMismatch(PaymentFact payment) {
    return payment.currency().equals(currency) && payment.amountMinor() != dueMinor();
  }

  /** Adds a payment that passed {@link #accepts}, and returns whether the total is now paid. */
  boolean addPayment(PaymentFact payment) {
    long paid = paidMinor(false) + payment.amountMinor();
    paidMinor = paid == totalMinor ? null : paid;
    return paidMinor == null;
  }

  /** Adds a final payment of any amount, whose difference from the amount due is accepted. */
  void addFinalPayment(PaymentFact payment) {
    paidMinor = paidMinor(false) + payment.amountMinor();
  }

  /** Resets the paid amount. The caller must detach the payment rows from the order. */
  void clearPayments() {
    paidMinor = null;
  }

  void setReversals(long refunded, long disputed) {
    refundedMinor = refunded;
    disputedMinor = disputed;
  }

  String currency() {
    return currency;
  }

  long totalMinor() {
    return totalMinor;
  }

  boolean allowsPartialPayments() {
    return partialPayments == 1;
  }

  /** The amount paid. {@code isPaid} says whether the order's status is paid. */
  long paidMinor(boolean isPaid) {
    return paidMinor != null ? paidMinor : isPaid ? totalMinor : 0;
  }

  /** The amount still due; valid only while the order is unpaid. */
  long dueMinor() {
    return totalMinor - paidMinor(false);
  }

  /** The amount refunded, which may exceed the amount paid. */
  long refundedMinor() {
    return refundedMinor;
  }

  /** The amount in open or lost disputes. */
  long disputedMinor() {
    return disputedMinor;
  }
}
