package org.justonce.provider.stripe;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Objects;
import java.util.Optional;
import org.justonce.order.value.PaymentReversalFact;

/**
 * A dispute at Stripe, by the money that it has moved. That differs from its amount when a part was
 * refunded before, or is won back.
 *
 * <p>Source: Stripe, API reference, the dispute's {@code balance_transactions}.
 *
 * @param amount in Stripe's units of the dispute's currency, without fees
 */
record StripeDispute(PaymentReversalFact.Change change, long amount) {

  /** Empty when it has no amount, or a status that is not known here. */
  static Optional<StripeDispute> read(JsonObject dispute) {
    PaymentReversalFact.Change change =
        switch (dispute.getString("status", "")) {
          case "warning_needs_response", "warning_under_review", "warning_closed" ->
              PaymentReversalFact.Change.INQUIRY;
          case "needs_response", "under_review" -> PaymentReversalFact.Change.DISPUTED;
          case "lost" -> PaymentReversalFact.Change.DISPUTE_LOST;
          case "won" -> PaymentReversalFact.Change.DISPUTE_WON;
          // it was blocked, or resolved by a refund, or by a withdrawal of its own
          case "prevented" ->
              movements(dispute).isEmpty()
                  ? PaymentReversalFact.Change.DISPUTE_WON
                  : PaymentReversalFact.Change.DISPUTE_LOST;
          default -> null;
        };
    return change != null && dispute.get("amount") instanceof JsonNumber amount
        ? Optional.of(new StripeDispute(change, amount.longValue()).asMoved(dispute))
        : Optional.empty();
  }

  /**
   * Orders the events of one second, in milliseconds. Without it the books would take the
   * withdrawal of a prevented dispute for older than its verdict.
   */
  static int rank(JsonObject dispute) {
    return dispute.getString("status", "").equals("prevented") ? movements(dispute).size() : 0;
  }

  private static JsonArray movements(JsonObject dispute) {
    return dispute.get("balance_transactions") instanceof JsonArray all
        ? all
        : JsonValue.EMPTY_JSON_ARRAY;
  }

  private StripeDispute asMoved(JsonObject dispute) {
    long withdrawn = 0;
    long reinstated = 0;
    boolean isConverted = false;
    for (JsonValue item : movements(dispute)) {
      if (item instanceof JsonObject moved && moved.get("amount") instanceof JsonNumber sum) {
        withdrawn += Math.max(0, -sum.longValue());
        reinstated += Math.max(0, sum.longValue());
        isConverted |= !Objects.equals(moved.get("currency"), dispute.get("currency"));
      }
    }
    boolean isWon = change == PaymentReversalFact.Change.DISPUTE_WON;
    // the money of a won dispute may return after the verdict, and at another exchange rate
    if (withdrawn == 0 || (isWon && (reinstated == 0 || isConverted))) {
      return this;
    }
    long gone =
        isConverted
            ? Math.round((double) amount * (withdrawn - reinstated) / withdrawn)
            : withdrawn - reinstated;
    if (gone > 0) {
      return new StripeDispute(isWon ? PaymentReversalFact.Change.DISPUTE_LOST : change, gone);
    }
    return change == PaymentReversalFact.Change.DISPUTE_LOST
        ? new StripeDispute(PaymentReversalFact.Change.DISPUTE_WON, amount)
        : this;
  }
}
