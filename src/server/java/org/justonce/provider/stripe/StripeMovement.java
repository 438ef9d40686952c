package org.justonce.provider.stripe;

import static org.justonce.provider.stripe.StripeFields.instant;
import static org.justonce.provider.stripe.StripeFields.text;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.justonce.business.BusinessTime;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.provider.MovementTime;
import org.justonce.provider.ProviderHttp;
import org.justonce.sql.StoredInstant;

/**
 * Finds when money moved at Stripe, whose reports go by the time of each balance transaction. That
 * can be days before the event: a bank debit has its transaction when it is submitted, and its
 * event when it succeeds.
 *
 * <p>Only a dispute contains its transactions. Any other transaction was made between its object's
 * creation and the event, so it is looked up only if those two fall on different business days.
 *
 * <p>Source: Stripe, "Changes to Balance Transaction behavior for debit payment methods".
 *
 * @param subject the payment intent, session, refund or dispute that the event is about
 * @param eventTime null if the subject comes from a lookup
 */
record StripeMovement(JsonObject subject, Instant eventTime) {

  private static final String TRANSACTION_PREFIX = "txn_";

  MovementTime ofPayment(String intentId) {
    return estimate(eventTime, intentId);
  }

  MovementTime ofRefund(Change change) {
    return switch (change) {
      case REFUNDED -> estimate(createdOrEventTime(), text(subject, "balance_transaction"));
      case REFUND_FAILED -> estimate(eventTime, text(subject, "failure_balance_transaction"));
      default -> MovementTime.at(eventTime);
    };
  }

  /** A dispute's opening and its verdict may each be reported before their transaction exists. */
  MovementTime ofDispute(Change change) {
    boolean isWon = change == Change.DISPUTE_WON;
    return MovementTime.at(
        StripeDispute.lastTransaction(subject)
            .filter(transaction -> !isWon || StripeDispute.isReinstatement(transaction))
            .map(transaction -> instant(transaction, "created"))
            .orElse(change == Change.DISPUTED ? createdOrEventTime() : eventTime));
  }

  private Instant createdOrEventTime() {
    Instant created = instant(subject, "created");
    return created == null ? eventTime : created;
  }

  private MovementTime estimate(Instant time, String lookupRef) {
    Instant earliest = instant(subject, "created");
    Instant latest = Objects.requireNonNullElseGet(eventTime, StoredInstant::now);
    if (earliest == null
        || !StoredInstant.isStorable(earliest)
        || !StoredInstant.isStorable(latest)) {
      return MovementTime.at(time);
    }
    return BusinessTime.dayOf(earliest).equals(BusinessTime.dayOf(latest))
        ? MovementTime.at(time == null ? earliest : time)
        : new MovementTime(time, lookupRef);
  }

  /** Reads the time of a balance transaction, given its id or that of its payment intent. */
  static Optional<Instant> lookUp(StripeReader stripe, String id)
      throws IOException, TimeoutException, InterruptedException {
    String transaction = id.startsWith(TRANSACTION_PREFIX) ? id : transactionOf(stripe, id);
    return transaction == null
        ? Optional.empty()
        : Optional.ofNullable(instant(get(stripe, "balance_transactions", transaction), "created"));
  }

  private static String transactionOf(StripeReader stripe, String intentId)
      throws IOException, TimeoutException, InterruptedException {
    String charge = text(get(stripe, "payment_intents", intentId), "latest_charge");
    return charge == null ? null : text(get(stripe, "charges", charge), "balance_transaction");
  }

  private static JsonObject get(StripeReader stripe, String collection, String id)
      throws IOException, TimeoutException, InterruptedException {
    return stripe.get("/v1/" + collection + "/" + ProviderHttp.urlEncode(id));
  }
}
