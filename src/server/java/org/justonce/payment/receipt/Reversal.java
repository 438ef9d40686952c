package org.justonce.payment.receipt;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.State;
import org.justonce.payment.reversal.RefundStatus;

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
 * @param isDivided whether no single part bears all of it, so that the table {@code reversal_share}
 *     has its shares
 * @param isSaved whether the database has these shares, for this state and amount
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
    boolean isDivided,
    boolean isSaved) {

  /** Refunds are DONE or FAILED. Disputes are OPEN, WON or LOST. */
  public boolean isRefund() {
    return state == State.DONE || state == State.FAILED;
  }

  /** Whether the money is gone; false for a failed refund and a won dispute. */
  public boolean takesMoney() {
    return state != State.FAILED && state != State.WON;
  }

  /** The money that is gone, but is not taken from any part yet. */
  public long unassignedMinor() {
    return takesMoney() ? amountMinor - assignedMinor() : 0;
  }

  public long assignedMinor() {
    return Receipt.sum(shares.values(), Long::longValue);
  }

  /**
   * Whether this can be dropped as a copy of another provider's reversal with the same id. Either
   * the two agree in amount and state, or this has another amount and takes no money.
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

  /**
   * Whether, as loaded, release 1.1.0 has changed its state after a rollback, but not its shares.
   */
  public boolean isChangedByOldRelease() {
    return isDivided && !isSaved;
  }

  ReportedRefund asRefund() {
    RefundStatus status = takesMoney() ? RefundStatus.DONE : RefundStatus.FAILED;
    return new ReportedRefund(reference, refundId, amountMinor, status);
  }

  public long shareOf(ReceiptPart part) {
    return shares.getOrDefault(part.id(), 0L);
  }

  public Reversal withShares(Map<String, Long> newShares) {
    return withSharesAndFlags(
        newShares, bookedOnOrders, isDivided, isSaved && newShares.equals(shares));
  }

  Reversal withSharesAndFlags(
      Map<String, Long> byPart, Map<String, Long> byOrder, boolean divided, boolean saved) {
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
        byPart,
        byOrder,
        divided,
        saved);
  }

  /** Drops the shares of dismissed rows, and all shares if they exceed the reversal's amount. */
  Reversal withOnlyValidShares(List<ReceiptPart> parts) {
    Map<String, Long> kept = new HashMap<>(assignedMinor() <= amountMinor ? shares : Map.of());
    kept.keySet()
        .retainAll(
            parts.stream()
                .filter(part -> part.currency().equals(currency))
                .map(ReceiptPart::id)
                .toList());
    return withShares(kept);
  }

  /** Describes a reversal that was just inserted for a receipt, and is not booked yet. */
  static Reversal reported(String id, PaymentReversalFact report, String receiptId, Instant at) {
    PaymentFact money = report.payment();
    State state = report.change().state();
    return new Reversal(
        id,
        state,
        state.isUndecided(report.details().reason()),
        money.provider(),
        report.reference(),
        report.refundId(),
        report.namedOrderId(),
        money.amountMinor(),
        money.currency(),
        at,
        Map.of(receiptId, money.amountMinor()),
        Map.of(),
        false,
        false);
  }

  /**
   * Returns a copy with the state, reference and amount of a later report. An undivided reversal's
   * only share follows the amount.
   */
  Reversal updatedBy(PaymentReversalFact report) {
    State newState = report.change().state();
    long newMinor = report.payment().amountMinor();
    UnaryOperator<Map<String, Long>> resized =
        amounts ->
            isDivided
                ? amounts
                : amounts.keySet().stream().collect(Collectors.toMap(key -> key, key -> newMinor));
    return new Reversal(
        id,
        newState,
        newState.isUndecided(report.details().reason()),
        provider,
        report.reference(),
        refundId,
        namedOrderId,
        newMinor,
        currency,
        reportedAt,
        resized.apply(shares),
        resized.apply(bookedOnOrders),
        isDivided,
        isSaved && newState == state && newMinor == amountMinor);
  }
}
