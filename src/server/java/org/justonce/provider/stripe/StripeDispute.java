package org.justonce.provider.stripe;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;

/**
 * A Stripe dispute, with the amount actually withdrawn. That differs from the disputed amount when
 * a part was refunded before, or is won back.
 *
 * <p>Source: Stripe, API reference, the dispute's {@code balance_transactions}.
 *
 * @param amount in Stripe's units of the dispute's currency, without fees
 * @param reason null for none
 */
record StripeDispute(Change change, long amount, String reason) {

  /** Parses a dispute; empty when it has no amount, or an unknown status. */
  static Optional<StripeDispute> read(JsonObject dispute) {
    boolean hasMoved = !balanceTransactions(dispute).isEmpty();
    Change change =
        switch (dispute.getString("status", "")) {
          case "warning_needs_response", "warning_under_review" ->
              hasMoved ? Change.DISPUTED : Change.INQUIRY;
          case "warning_closed" -> hasMoved ? Change.DISPUTE_LOST : Change.INQUIRY;
          case "needs_response", "under_review", "appeal_needs_response", "appeal_under_review" ->
              Change.DISPUTED;
          case "lost" -> Change.DISPUTE_LOST;
          case "won" -> Change.DISPUTE_WON;
          // A prevented dispute was blocked, or resolved by a refund, or resolved by a withdrawal.
          case "prevented" -> hasMoved ? Change.DISPUTE_LOST : Change.DISPUTE_WON;
          default -> null;
        };
    String reason = StripeFields.text(dispute, "reason");
    return change != null && dispute.get("amount") instanceof JsonNumber amount
        ? Optional.of(
            new StripeDispute(change, amount.longValue(), reason).withNetWithdrawal(dispute))
        : Optional.empty();
  }

  /**
   * Milliseconds to add to an event's time, to order the events of one second. Otherwise a
   * prevented dispute's withdrawal, or a second withdrawal, would count as older than the event
   * before it.
   */
  static int tieBreakMs(JsonObject dispute) {
    int count = balanceTransactions(dispute).size();
    return count > 2 || dispute.getString("status", "").equals("prevented") ? count : 0;
  }

  /** The newest withdrawal or reinstatement. */
  static Optional<JsonObject> lastTransaction(JsonObject dispute) {
    return balanceTransactions(dispute).stream()
        .flatMap(item -> item instanceof JsonObject entry ? Stream.of(entry) : Stream.empty())
        .filter(entry -> StripeFields.instant(entry, "created") != null)
        .max(Comparator.comparing(entry -> StripeFields.instant(entry, "created")));
  }

  static boolean isReinstatement(JsonObject transaction) {
    return transaction.get("amount") instanceof JsonNumber sum && sum.longValue() > 0;
  }

  private static JsonArray balanceTransactions(JsonObject dispute) {
    return dispute.get("balance_transactions") instanceof JsonArray all
        ? all
        : JsonValue.EMPTY_JSON_ARRAY;
  }

  private StripeDispute withNetWithdrawal(JsonObject dispute) {
    double largestWithdrawal = 0;
    double net = 0;
    double roundingError = 0;
    int unreturnedWithdrawals = 0;
    boolean isConverted = false;
    for (JsonValue item : balanceTransactions(dispute)) {
      if (item instanceof JsonObject entry && entry.get("amount") instanceof JsonNumber sum) {
        double rate =
            entry.get("exchange_rate") instanceof JsonNumber given ? given.doubleValue() : 1;
        largestWithdrawal = Math.max(largestWithdrawal, -sum.longValue() / rate);
        net -= sum.longValue() / rate;
        roundingError += 0.5 / rate;
        unreturnedWithdrawals -= Long.signum(sum.longValue());
        isConverted |= !Objects.equals(entry.get("currency"), dispute.get("currency"));
      }
    }
    boolean isWon = change == Change.DISPUTE_WON;
    // The money of a won dispute may return after the verdict, and at another exchange rate.
    if (largestWithdrawal == 0 || (isWon && (unreturnedWithdrawals > 0 || isConverted))) {
      return this;
    }
    if (isConverted) {
      double share = net < largestWithdrawal - roundingError ? net / largestWithdrawal : 1;
      net = net <= roundingError ? 0 : amount * share;
    }
    return Math.round(net) > 0
        ? new StripeDispute(isWon ? Change.DISPUTE_LOST : change, Math.round(net), reason)
        : new StripeDispute(
            Change.DISPUTE_WON,
            amount,
            change == Change.DISPUTED ? PaymentReversalFact.REINSTATED : reason);
  }
}
