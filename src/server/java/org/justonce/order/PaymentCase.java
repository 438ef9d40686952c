package org.justonce.order;

import org.justonce.payment.AmountRule;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.Payment;

/** How a reported payment relates to its order. {@link OrderSettlement} has each result. */
enum PaymentCase {
  /** The payment is not recorded yet, and the order takes it. */
  NEW_AND_FITTING,
  /** The payment is recorded but pays no order, and this order takes it over. */
  UNAPPLIED_AND_FITTING,
  /**
   * An operator enters an unapplied payment of which some is refunded or disputed, and has not said
   * what becomes of that amount.
   */
  UNAPPLIED_AND_REVERSED,
  /** The payment is applied to this order already. */
  REPEATED,
  /** A payment with this reference is applied to this order, but has another amount or currency. */
  REPEATED_WITH_OTHER_AMOUNT,
  /** The order is paid already, by a payment with another reference. */
  PAID_BY_ANOTHER_REFERENCE,
  /**
   * The reference belongs to another order's payment, to an unapplied one, or to this order's at
   * another provider.
   */
  REFERENCE_USED_ELSEWHERE,
  /** The order is cancelled or expired. */
  WRONG_STATE,
  /** The amount or the currency is not what the order is due. */
  WRONG_AMOUNT,
  /** The provider's account belongs to other tenants than the order's. */
  WRONG_PROVIDER,
  /** A shop or an operator reports money that the provider only holds, or has released. */
  ONLY_HELD;

  /** The case of a payment whose provider and reference are recorded already. */
  static PaymentCase ofRecorded(Order order, PaymentFact fact, Payment recorded) {
    if (!recorded.isAppliedTo(order.id())) {
      return REFERENCE_USED_ELSEWHERE;
    }
    return recorded.hasAmountOf(fact) ? REPEATED : REPEATED_WITH_OTHER_AMOUNT;
  }

  /**
   * The case of a new payment, by the order's state and balance. Only an operator may add money to
   * a paid order.
   */
  static PaymentCase ofNew(Order order, PaymentFact fact, AmountRule rule, Door channel) {
    Receivable receivable = order.receivable();
    if (!order.isWaiting()
        && !(channel == Door.OPERATOR && receivable.isOpenFor(fact.amountMinor()))) {
      return order.status() == OrderStatus.PAID ? PAID_BY_ANOTHER_REFERENCE : WRONG_STATE;
    }
    return receivable.fits(fact.amountMinor(), rule) && fact.currency().equals(order.currency())
        ? NEW_AND_FITTING
        : WRONG_AMOUNT;
  }
}
