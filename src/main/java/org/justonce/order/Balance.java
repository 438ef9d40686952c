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
 * What an order costs, and what has become of its money: in minor units of its currency. It knows
 * nothing of the order's state; who changes it has asked for that.
 */
@Embeddable
public class Balance {

  private String currency;

  @Column(name = "total_minor")
  private long totalMinor;

  @Column(name = "partial_payments")
  private int partialPayments;

  /** Null for nothing, or for the total once the order is paid. */
  @Column(name = "paid_minor")
  private Long paidMinor;

  @Column(name = "refunded_minor")
  private long refundedMinor;

  @Column(name = "disputed_minor")
  private long disputedMinor;

  /** For JPA. */
  protected Balance() {}

  /**
   * Of an order that is placed.
   *
   * @throws ArithmeticException when the total does not fit a {@code long}
   */
  Balance(String currency, List<OrderLine> lines, OrderDetails details) {
    this.currency = currency;
    this.totalMinor = total(lines, details.adjustments());
    this.partialPayments = details.partialPayments() ? 1 : 0;
  }

  /** As the row of its order has it. */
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

  /** Whether the payment is in the currency and, without parts, exactly what is due. */
  boolean fits(PaymentFact fact) {
    return fact.currency().equals(currency)
        && (takesParts() ? fact.amountMinor() <= dueMinor() : fact.amountMinor() == dueMinor());
  }

  /** Whether the payment is in the currency, but not what is due. */
  boolean differsFrom(PaymentFact fact) {
    return fact.currency().equals(currency) && fact.amountMinor() != dueMinor();
  }

  /** Adds a payment that fits; whether nothing more is due. */
  boolean take(PaymentFact fact) {
    long paid = paidMinor(false) + fact.amountMinor();
    paidMinor = paid == totalMinor ? null : paid;
    return paidMinor == null;
  }

  /** Adds a payment of any amount, after which nothing more is asked for. */
  void accept(PaymentFact fact) {
    paidMinor = paidMinor(false) + fact.amountMinor();
  }

  /** Forgets the payments, which are the caller's to give back. */
  void giveUp() {
    paidMinor = null;
  }

  /** Takes how much of the money is missing. */
  void miss(long refunded, long disputed) {
    refundedMinor = refunded;
    disputedMinor = disputed;
  }

  String currency() {
    return currency;
  }

  long totalMinor() {
    return totalMinor;
  }

  /** Whether payments of any amount add up. */
  boolean takesParts() {
    return partialPayments == 1;
  }

  /** What was paid of an order that is paid, or is not. */
  long paidMinor(boolean isPaid) {
    return paidMinor != null ? paidMinor : isPaid ? totalMinor : 0;
  }

  /** What is still to be paid while the order waits. */
  long dueMinor() {
    return totalMinor - paidMinor(false);
  }

  /** What was given back, whatever was paid. */
  long refundedMinor() {
    return refundedMinor;
  }

  /** What customers' banks want back or have got back. */
  long disputedMinor() {
    return disputedMinor;
  }
}
