package org.justonce.order;

import org.justonce.payment.AmountRule;
import org.justonce.payment.receipt.OrderBalance;

/**
 * An order's balance and terms, which decide what payments it takes. Amounts are in minor units.
 */
public record Receivable(
    OrderStatus status, OrderBalance balance, boolean partialPayments, boolean manualCapture) {

  /** Whether the order has ended with a write-off. Other cancelled orders have no money. */
  public boolean isUncollectable() {
    return status == OrderStatus.CANCELLED && balance.paidMinor() + balance.writtenOffMinor() > 0;
  }

  /** Whether the order awaits payment, is owed money, or has written off at least this amount. */
  public boolean isOpenFor(long paymentMinor) {
    return (status == OrderStatus.PAID || isUncollectable())
        ? balance.outstandingMinor() > 0 || Math.max(1, paymentMinor) <= balance.collectibleMinor()
        : status == OrderStatus.INVENTORY_RESERVED;
  }

  /** Whether an order that is open for the payment takes its amount under this rule. */
  public boolean fits(long paymentMinor, AmountRule rule) {
    boolean takesParts =
        status != OrderStatus.INVENTORY_RESERVED
            || partialPayments
            || (rule == AmountRule.PART_PAYMENT && !manualCapture);
    return rule == AmountRule.ACCEPT_DIFFERENCE
        || (takesParts
            ? paymentMinor <= balance.collectibleMinor()
            : balance.excessOf(paymentMinor) == 0);
  }
}
