package org.justonce.order;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.justonce.order.command.Adjustment;
import org.justonce.order.command.OrderDetails;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.payment.receipt.OrderReceipts;

/** The columns in which an order stores its {@link OrderBalance}. */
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

  @Column(name = "lost_minor")
  private long lostMinor;

  /** The time of the last refund from before the order was paid; null for none. */
  @Column(name = "due_again_until")
  private Instant dueAgainUntil;

  /** Null if the write-off is what a paid order's payments lack of its total. */
  @Column(name = "written_off_minor")
  private Long writtenOffMinor;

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
    lostMinor = row.getLong("lost_minor");
    writtenOffMinor = row.getObject("written_off_minor", Long.class);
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

  OrderBalance amounts(boolean isPaid) {
    return OrderBalance.ofColumns(
        isPaid, totalMinor, paidMinor, refundedMinor, disputedMinor, lostMinor, writtenOffMinor);
  }

  /** Returns the amounts with the receipts' reversals. An open order's refunds are due again. */
  OrderBalance withReversals(OrderReceipts receipts, OrderStatus status) {
    if (status == OrderStatus.INVENTORY_RESERVED) {
      dueAgainUntil = receipts.lastRefundAt().orElse(null);
    }
    return amounts(status == OrderStatus.PAID).withReversals(receipts, dueAgainUntil);
  }

  void store(OrderBalance amounts, boolean isPaid) {
    long impliedWriteOffMinor = isPaid ? Math.max(0, totalMinor - amounts.paidMinor()) : 0;
    paidMinor = amounts.paidMinor() == (isPaid ? totalMinor : 0) ? null : amounts.paidMinor();
    writtenOffMinor =
        amounts.writtenOffMinor() == impliedWriteOffMinor ? null : amounts.writtenOffMinor();
    refundedMinor = amounts.refundedMinor();
    disputedMinor = amounts.disputedMinor();
    lostMinor = amounts.lostMinor();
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
}
