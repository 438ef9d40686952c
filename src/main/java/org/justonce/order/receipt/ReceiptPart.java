package org.justonce.order.receipt;

/**
 * An amount of a receipt that is allocated to one order, or to none. Each part is a payment row.
 *
 * @param bookedRef the reference that its refunds, disputes and events show
 * @param orderId the order that it pays; null unless it is allocated
 * @param claimedOrderId the order that it was meant for, or that it has left; null for none
 * @param claim null unless a shop or an operator reported it
 */
public record ReceiptPart(
    String id,
    Use use,
    String bookedRef,
    String orderId,
    String claimedOrderId,
    long amountMinor,
    String currency,
    Claim claim) {

  /** What the money is used for. */
  public enum Use {
    ALLOCATED,
    UNALLOCATED,
    /** A further report under the receipt's reference, on which no operator has decided. */
    POSSIBLE_DUPLICATE,
    /** An operator has noted that the money was sent back. */
    MARKED_REFUNDED
  }

  /** The order that the part pays or waits for; null for none. */
  public String relatedOrderId() {
    return orderId == null ? claimedOrderId : orderId;
  }
}
