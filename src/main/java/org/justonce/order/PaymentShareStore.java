package org.justonce.order;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Door;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;

/**
 * Stores shares: payments that have the same provider reference as an earlier payment, because it
 * was split or was reported with another order or amount. Transaction: the caller's.
 */
record PaymentShareStore(PaymentStore payments, Database database) {

  /**
   * Records a payment whose reference is in use as a new share, unless it is already recorded.
   *
   * @param toStore the same payment, but without its order id if that order is another tenant's
   */
  void recordShare(PaymentFact fact, PaymentFact toStore, Arrival arrival, Instant now) {
    for (int number = 2; !isRecorded(fact); number++) {
      PaymentFact share = toStore.asShare(number);
      if (payments.recordUnapplied(share, arrival, now, OrderProblem.PAYMENT_REFERENCE_USED)) {
        database.execute(
            "UPDATE payment SET shared_ref = ? WHERE provider = ? AND provider_ref = ?",
            fact.providerRef(),
            share.provider(),
            share.providerRef());
        return;
      }
    }
  }

  /**
   * Records a share of a split payment, not yet applied to its order. The share has the original
   * payment's timestamp, so that the daily report does not change.
   *
   * @param firstNumber the first number to try; shares count from 2, after the original payment
   * @return the share's id
   */
  String addSplitShare(
      Payment original, int firstNumber, String orderId, long amountMinor, String reason) {
    String id = Identifiers.next();
    int number = firstNumber;
    while (!database.insertIfAbsent(
        """
        INSERT INTO payment (id, provider, provider_ref, shared_ref, split_id, status, claimed_order_id, amount_minor,
          currency, reason, door, recorded_at, tenant)
        VALUES (?, ?, ?, ?, ?, 'UNAPPLIED', ?, ?, ?, ?, 'OPERATOR', ?, ?)""",
        id,
        original.provider(),
        PaymentFact.shareOf(original.reportedRef(), number),
        original.reportedRef(),
        original.id(),
        orderId,
        amountMinor,
        original.currency(),
        reason,
        Timestamp.from(original.recordedAt()),
        original.tenant())) {
      number++;
    }
    return id;
  }

  /** The shares of a reference, oldest first, without the original payment. */
  List<Payment> sharesOf(String provider, String providerRef) {
    List<Payment> shares = new ArrayList<>();
    for (int number = 2; ; number++) {
      Optional<Payment> next = payments.find(provider, PaymentFact.shareOf(providerRef, number));
      if (next.isEmpty()) {
        return shares;
      }
      next.filter(Payment::isShare).ifPresent(shares::add);
    }
  }

  /** Whether this exact payment is recorded, under its reference or as a share. */
  boolean isRecorded(PaymentFact fact) {
    return payments
        .find(fact)
        .filter(
            first ->
                first.isRepeatedBy(fact)
                    || sharesOf(fact.provider(), fact.providerRef()).stream()
                        .anyMatch(
                            share -> share.door() != Door.OPERATOR && share.isRepeatedBy(fact)))
        .isPresent();
  }

  /** Whether another provider has booked this Stripe payment. Stripe's ids are globally unique. */
  boolean isBookedAtOtherProvider(Payment payment) {
    return payment.providerRef().startsWith("pi_")
        && !database
            .readWithoutWaiting(
                "SELECT 1 FROM payment WHERE provider_ref = ? AND provider <> ? AND status IN ('APPLIED', 'REFUNDED')",
                row -> true,
                payment.providerRef(),
                payment.provider())
            .isEmpty();
  }
}
