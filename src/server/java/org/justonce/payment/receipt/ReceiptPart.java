package org.justonce.payment.receipt;

import java.time.Instant;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.PaymentProblem;

/**
 * An amount of a receipt that is allocated to one order, or to none. Each part is a payment row.
 *
 * @param bookedRef the reference that its refunds, disputes and events show
 * @param orderId the order that it pays; null unless it is allocated
 * @param intendedOrderId the order that it was meant for, or that it has left; null for none
 * @param confirmation null unless a shop or an operator reported the money
 * @param appliedAt when the part came to its order; meaningless without an order
 * @param dueAgainUntil the refunds and disputes that were reported until then had taken their money
 *     before an operator applied the part, and so have never paid its order; null for none
 */
public record ReceiptPart(
    String id,
    Use use,
    String bookedRef,
    String orderId,
    String intendedOrderId,
    long amountMinor,
    String currency,
    PaymentConfirmation confirmation,
    Instant appliedAt,
    Instant dueAgainUntil) {

  /** What the money is used for. */
  public enum Use {
    ALLOCATED,
    UNALLOCATED,
    /** A further report under the receipt's reference, on which no operator has decided. */
    POSSIBLE_DUPLICATE,
    /** An operator has noted that the money was sent back. */
    MARKED_REFUNDED
  }

  /** Describes a row that holds money, in the receipt that begins with the first row. */
  static ReceiptPart of(Payment row, Payment first, PaymentConfirmation confirmation) {
    boolean hasOwnReference = row.hasGeneratedRef() && row.provider().equals(first.provider());
    return new ReceiptPart(
        row.id(),
        useOf(row),
        (hasOwnReference ? row : first).providerRef(),
        row.orderId(),
        row.intendedOrderId(),
        row.amountMinor(),
        row.currency(),
        confirmation,
        row.appliedAt(),
        row.dueAgainUntil());
  }

  /** Describes a share of this part that a split is going to make. Its order may be null. */
  public ReceiptPart share(String shareId, String shareOrderId, long shareMinor) {
    return new ReceiptPart(
        shareId,
        shareOrderId == null ? Use.UNALLOCATED : Use.ALLOCATED,
        bookedRef,
        shareOrderId,
        intendedOrderId,
        shareMinor,
        currency,
        confirmation,
        appliedAt,
        null);
  }

  /** Whether the reversal had taken its share before an operator applied this part. */
  boolean cameShortOf(Reversal reversal) {
    return dueAgainUntil != null && !reversal.reportedAt().isAfter(dueAgainUntil);
  }

  private static Use useOf(Payment row) {
    if (row.status() == Payment.Status.REFUNDED) {
      return (Decision.PROVIDER_PREFIX + row.provider()).equals(row.resolvedBy())
          ? Use.UNALLOCATED
          : Use.MARKED_REFUNDED;
    }
    if (row.status() == Payment.Status.APPLIED) {
      return Use.ALLOCATED;
    }
    return row.hasGeneratedRef()
            && PaymentProblem.PAYMENT_REFERENCE_USED.code().equals(row.reason())
        ? Use.POSSIBLE_DUPLICATE
        : Use.UNALLOCATED;
  }

  /** The order that the part pays or waits for; null for none. */
  public String relatedOrderId() {
    return orderId == null ? intendedOrderId : orderId;
  }
}
