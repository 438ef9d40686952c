package org.justonce.payment.receipt;

import java.time.Instant;
import java.util.Objects;
import org.justonce.payment.AmountRule;
import org.justonce.payment.reversal.PaymentReversalFact.State;

/**
 * An order's money, in minor units. A refunded payment still counts as paid, but money that was
 * lost in a dispute, refunded before the order was paid, or gone before an operator applied its
 * payment, is outstanding again.
 *
 * @param paidMinor the sum of the order's allocations
 * @param refundedMinor may exceed the amount paid
 * @param disputedMinor the amount in open and lost disputes
 * @param lostMinor the part of the allocations that is outstanding again
 * @param writtenOffMinor the debt that was given up; it shrinks when money arrives after all
 */
public record OrderBalance(
    long totalMinor,
    long paidMinor,
    long refundedMinor,
    long disputedMinor,
    long lostMinor,
    long writtenOffMinor) {

  /** {@link #paidMinor} as SQL over {@code customer_order}. */
  public static final String PAID_SQL =
      "COALESCE(paid_minor, CASE WHEN status = 'PAID' THEN total_minor ELSE 0 END)";

  /** {@link #netMinor} as SQL. */
  public static final String NET_SQL = PAID_SQL + " - refunded_minor - disputed_minor";

  /** {@link #outstandingMinor} of an unpaid order, as SQL over {@code customer_order}. */
  public static final String DUE_SQL = "(total_minor - COALESCE(paid_minor, 0) + lost_minor)";

  /** {@link #outstandingMinor} of a paid order, as SQL; negative if the order is overpaid. */
  public static final String OWED_SQL =
      """
      (total_minor - COALESCE(paid_minor, total_minor) + lost_minor
        - COALESCE(written_off_minor, CASE WHEN paid_minor < total_minor THEN total_minor - paid_minor ELSE 0 END))""";

  /** Selects the paid orders that are owed money. Its first condition matches a partial index. */
  public static final String IS_OWED_SQL =
      "(lost_minor > 0 OR written_off_minor IS NOT NULL) AND status = 'PAID' AND "
          + OWED_SQL
          + " > 0";

  public OrderBalance {
    writtenOffMinor = Math.max(0, Math.min(writtenOffMinor, totalMinor - paidMinor + lostMinor));
  }

  /** Interprets an order's columns, in which null stands for the amount that its status implies. */
  public static OrderBalance ofColumns(
      boolean isPaid,
      long total,
      Long paid,
      long refunded,
      long disputed,
      long lost,
      Long writtenOff) {
    long paidMinor = Objects.requireNonNullElse(paid, isPaid ? total : 0);
    long givenUpMinor = Objects.requireNonNullElse(writtenOff, isPaid ? total - paidMinor : 0);
    return new OrderBalance(total, paidMinor, refunded, disputed, lost, givenUpMinor);
  }

  /** What the customer still has to pay. */
  public long outstandingMinor() {
    return collectibleMinor() - writtenOffMinor;
  }

  /** The most that the order can take without being overpaid: its debt and its write-off. */
  public long collectibleMinor() {
    return Math.max(0, totalMinor - paidMinor + lostMinor);
  }

  /** What is left of the payments after refunds and disputes; negative if more has gone back. */
  public long netMinor() {
    return paidMinor - refundedMinor - disputedMinor;
  }

  /** By how much a payment exceeds what is outstanding; negative if it falls short. */
  public long excessOf(long paymentMinor) {
    return paymentMinor - outstandingMinor();
  }

  /** The amount that is written off when a payment is applied under this rule. */
  public long writeOffFor(long paymentMinor, AmountRule rule) {
    return rule == AmountRule.ACCEPT_DIFFERENCE ? Math.max(0, -excessOf(paymentMinor)) : 0;
  }

  /** Adds to the amounts paid and written off. Either may be negative. */
  public OrderBalance plus(long paymentMinor, long writeOffMinor) {
    long paid = Math.addExact(paidMinor, paymentMinor);
    long writtenOff = writtenOffMinor + writeOffMinor;
    return new OrderBalance(totalMinor, paid, refundedMinor, disputedMinor, lostMinor, writtenOff);
  }

  /** Adds the part of a payment that has gone back already. It leaves the debt as it is. */
  public OrderBalance plusReturned(long minor) {
    long paid = Math.addExact(paidMinor, minor);
    long lost = lostMinor + minor;
    return new OrderBalance(totalMinor, paid, refundedMinor, disputedMinor, lost, writtenOffMinor);
  }

  /** Replaces the refunded, disputed and lost amounts by those of the order's receipts. */
  public OrderBalance withReversals(OrderReceipts receipts, Instant dueAgainUntil) {
    long refunded = receipts.reversedMinor(State.DONE);
    long disputed = receipts.reversedMinor(State.OPEN) + receipts.reversedMinor(State.LOST);
    long lost = receipts.lostMinor(totalMinor, dueAgainUntil);
    return new OrderBalance(totalMinor, paidMinor, refunded, disputed, lost, writtenOffMinor);
  }
}
