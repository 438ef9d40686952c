package org.justonce.provider.stripe;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Objects;
import java.util.Optional;
import org.justonce.order.value.PaymentReversalFact.Change;

/**
 * A Stripe dispute, with the amount actually withdrawn. That differs from the disputed amount when
 * a part was refunded before, or is won back.
 *
 * <p>Source: Stripe, API reference, the dispute's {@code balance_transactions}.
 *
 * @param amount in Stripe's units of the dispute's currency, without fees
 */
record StripeDispute(Change change, long amount) {

  /** Parses a dispute; empty when it has no amount, or an unknown status. */
  static Optional<StripeDispute> read(JsonObject dispute) {
    Change change =
        switch (dispute.getString("status", "")) {
          case "warning_needs_response", "warning_under_review", "warning_closed" -> Change.INQUIRY;
          case "needs_response", "under_review" -> Change.DISPUTED;
          case "lost" -> Change.DISPUTE_LOST;
          case "won" -> Change.DISPUTE_WON;
          // A prevented dispute was blocked, or resolved by a refund, or resolved by a withdrawal.
          case "prevented" ->
              balanceTransactions(dispute).isEmpty() ? Change.DISPUTE_WON : Change.DISPUTE_LOST;
          default -> null;
        };
    return change != null && dispute.get("amount") instanceof JsonNumber amount
        ? Optional.of(new StripeDispute(change, amount.longValue()).withNetWithdrawal(dispute))
        : Optional.empty();
  }

  /**
   * Milliseconds to add to an event's time, to order the events of one second. Otherwise the
   * withdrawal of a prevented dispute would count as older than its verdict, and be ignored.
   */
  static int tieBreakMs(JsonObject dispute) {
    return dispute.getString("status", "").equals("prevented")
        ? balanceTransactions(dispute).size()
        : 0;
  }

  private static JsonArray balanceTransactions(JsonObject dispute) {
    return dispute.get("balance_transactions") instanceof JsonArray all
        ? all
        : JsonValue.EMPTY_JSON_ARRAY;
  }

  private StripeDispute withNetWithdrawal(JsonObject dispute) {
    long withdrawn = 0;
    long reinstated = 0;
    boolean isConverted = false;
    for (JsonValue item : balanceTransactions(dispute)) {
      if (item instanceof JsonObject entry && entry.get("amount") instanceof JsonNumber sum) {
        withdrawn += Math.max(0, -sum.longValue());
        reinstated += Math.max(0, sum.longValue());
        isConverted |= !Objects.equals(entry.get("currency"), dispute.get("currency"));
      }
    }
    boolean isWon = change == Change.DISPUTE_WON;
    // The money of a won dispute may return after the verdict, and at another exchange rate.
    if (withdrawn == 0 || (isWon && (reinstated == 0 || isConverted))) {
      return this;
    }
    long netWithdrawn =
        isConverted
            ? Math.round((double) amount * (withdrawn - reinstated) / withdrawn)
            : withdrawn - reinstated;
    if (netWithdrawn > 0) {
      return new StripeDispute(isWon ? Change.DISPUTE_LOST : change, netWithdrawn);
    }
    return change == Change.DISPUTE_LOST ? new StripeDispute(Change.DISPUTE_WON, amount) : this;
  }
}
