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
import org.justonce.platform.SqlQuery;

/** Payments that have the reference of another one. All methods join the caller's transaction. */
record SharedReferences(PaymentLedger payments, Database database) {

  /**
   * Records a fact whose reference is taken as a further share of it, unless it is recorded.
   *
   * @param kept the fact as it is to be stored
   */
  void recordShare(PaymentFact fact, PaymentFact kept, Arrival arrival, Instant now) {
    for (int number = 2; !has(fact); number++) {
      PaymentFact share = kept.asShare(number);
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
   * Records an unapplied share of a payment that is split. It has the payment's time, so that the
   * sums of that day stay as they were.
   *
   * @param from the number from which a free one is sought
   * @return its id
   */
  String carve(Payment whole, int from, String orderId, long amountMinor, String reason) {
    String id = Identifiers.next();
    int number = from;
    while (!database.insertIfAbsent(
        """
        INSERT INTO payment (id, provider, provider_ref, shared_ref, split_id, status, claimed_order_id, amount_minor,
          currency, reason, door, recorded_at, tenant)
        VALUES (?, ?, ?, ?, ?, 'UNAPPLIED', ?, ?, ?, ?, 'OPERATOR', ?, ?)""",
        id,
        whole.provider(),
        PaymentFact.shareOf(whole.reportedRef(), number),
        whole.reportedRef(),
        whole.id(),
        orderId,
        amountMinor,
        whole.currency(),
        reason,
        Timestamp.from(whole.recordedAt()),
        whole.tenant())) {
      number++;
    }
    return id;
  }

  /** The further payments that came under a reference, the first ones first. */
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

  /** Whether this very money is recorded, under its reference or as a share of it. */
  boolean has(PaymentFact fact) {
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

  /** Whether another provider has this payment of Stripe, whose ids are unique across accounts. */
  boolean isCopy(Payment payment) {
    return payment.providerRef().startsWith("pi_")
        && !database
            .read(
                new SqlQuery<>(
                    "SELECT 1 FROM payment WHERE provider_ref = ? AND provider <> ? AND status IN ('APPLIED', 'REFUNDED')"
                        + database.withoutWaiting(),
                    row -> true),
                payment.providerRef(),
                payment.provider())
            .isEmpty();
  }
}
