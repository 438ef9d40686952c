package org.justonce.order.receipt;

import java.time.Instant;
import java.util.Map;
import org.justonce.order.value.PaymentReversalFact.State;

/**
 * A refund or dispute of a receipt, and how it is divided among the receipt's parts.
 *
 * @param isUndecided whether it is a dispute that awaits its verdict, even if its money is back
 * @param provider who has reported it; after a merge, that may not be the receipt's provider
 * @param reference the provider's id of the refund or dispute
 * @param refundId our id of the refund, if the provider's report has it
 * @param namedOrderId the order that the provider's report names; null for none
 * @param shares the amounts by the id of their part; their sum may fall short of the amount
 * @param bookedOnOrders the amounts that orders' balances include so far, by order id
 * @param hasNewState whether a divided reversal's orders have yet to hear of its state
 * @param isSaved whether the stored links are up to date with state and shares
 */
public record Reversal(
    String id,
    State state,
    boolean isUndecided,
    String provider,
    String reference,
    String refundId,
    String namedOrderId,
    long amountMinor,
    String currency,
    Instant reportedAt,
    Map<String, Long> shares,
    Map<String, Long> bookedOnOrders,
    boolean hasNewState,
    boolean isSaved) {

  public boolean isRefund() {
    return state == State.DONE || state == State.FAILED;
  }

  /** Whether the money is gone; false for a failed refund and a won dispute. */
  public boolean takesMoney() {
    return state != State.FAILED && state != State.WON;
  }

  /** The money that is gone, but lies on no part. */
  public long unassignedMinor() {
    return takesMoney() ? amountMinor - assignedMinor() : 0;
  }

  public long assignedMinor() {
    return Receipt.sum(shares.values(), Long::longValue);
  }

  /**
   * Whether this repeats another provider's refund or dispute, or was a report of it with a wrong
   * amount that has been taken back.
   */
  public boolean isCopyOf(Reversal other) {
    return mayBeCopyOf(other)
        && reference.equals(other.reference)
        && (amountMinor == other.amountMinor ? state == other.state : !takesMoney());
  }

  /** Whether another provider has reported a reversal of this kind with this id, or this amount. */
  public boolean mayBeCopyOf(Reversal other) {
    return !provider.equals(other.provider)
        && isRefund() == other.isRefund()
        && (reference.equals(other.reference)
            || (amountMinor == other.amountMinor && takesMoney() && other.takesMoney()));
  }

  public long shareOf(ReceiptPart part) {
    return shares.getOrDefault(part.id(), 0L);
  }

  public Reversal withShares(Map<String, Long> newShares) {
    return new Reversal(
        id,
        state,
        isUndecided,
        provider,
        reference,
        refundId,
        namedOrderId,
        amountMinor,
        currency,
        reportedAt,
        newShares,
        bookedOnOrders,
        hasNewState,
        isSaved && newShares.equals(shares));
  }
}
