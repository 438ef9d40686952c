package org.justonce.order;

import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.hold.AuthorizationSnapshot;
import org.justonce.payment.hold.PaymentAuthorization;
import org.justonce.payment.reversal.PaymentReversalFact;

/**
 * The content of an entry in an order's history, such as a refund, dispute or capture.
 *
 * @param type the entry's type in the API, up to 32 characters
 * @param providerRef the provider's id of the transaction, up to 255 characters; null for none
 * @param amountMinor in minor units of the currency, negative for a shortfall; null for none
 * @param currency null for none
 * @param reason a code, up to 64 characters; null for none
 * @param arrival the channel and the actor that reported the change
 */
public record HistoryNote(
    String type,
    String provider,
    String providerRef,
    Long amountMinor,
    String currency,
    String reason,
    Arrival arrival) {

  public HistoryNote(
      String type, String provider, String providerRef, String reason, Arrival arrival) {
    this(type, provider, providerRef, null, null, reason, arrival);
  }

  /** The entry for a provider's report of a refund or dispute. */
  public static HistoryNote of(PaymentReversalFact report, Arrival arrival) {
    PaymentFact money = report.payment();
    return new HistoryNote(
        report.change().code(),
        money.provider(),
        report.reference(),
        money.amountMinor(),
        money.currency(),
        report.details().reason(),
        arrival);
  }

  /** An entry about a hold, with the amount of its capture, or else the amount held. */
  static HistoryNote of(PaymentAuthorization hold, String type, String reason, Arrival arrival) {
    AuthorizationSnapshot state = hold.snapshot();
    PaymentFact held = state.hold().payment();
    long amountMinor = state.captureMinor() > 0 ? state.captureMinor() : held.amountMinor();
    return new HistoryNote(
        type, held.provider(), held.providerRef(), amountMinor, held.currency(), reason, arrival);
  }

  /** An entry about an amount that concerns a payment. */
  public static HistoryNote of(
      String type, PaymentFact payment, long amountMinor, Arrival arrival) {
    return new HistoryNote(
        type,
        payment.provider(),
        payment.providerRef(),
        amountMinor,
        payment.currency(),
        null,
        arrival);
  }

  /** An entry about an amount that concerns the whole order. The reason may be null. */
  static HistoryNote of(
      String type, Order order, long amountMinor, String reason, Arrival arrival) {
    return new HistoryNote(type, null, null, amountMinor, order.currency(), reason, arrival);
  }
}
