package org.justonce.order;

import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.container.NodeSingleton;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.Payment;
import org.justonce.platform.SqlChange;
import org.justonce.sql.LayersUnit;
import org.justonce.sql.StoredInstant;

/**
 * Writes the trail of an order: one insert for each thing that happens, in the transaction in which
 * it happens. That an order was placed stands in the order itself.
 */
@NodeSingleton
public record OrderHistory(@LayersUnit EntityManager entityManager) {

  @Inject
  public OrderHistory {}

  public void attempted(String orderId, PaymentFact fact, Arrival arrival, PaymentResult result) {
    AttemptOutcome outcome = AttemptOutcome.of(result, arrival.door());
    attempted(orderId, fact, arrival, outcome, reason(result), StoredInstant.now());
  }

  public void attempted(
      String orderId,
      PaymentFact fact,
      Arrival arrival,
      AttemptOutcome outcome,
      String reason,
      Instant now) {
    entityManager.persist(
        attempt(orderId, arrival, now).withFact(fact).withOutcome(outcome, reason));
  }

  /** The statement that notes a fact as applied, for a caller that runs it together with others. */
  SqlChange applying(String orderId, PaymentFact fact, Arrival arrival, Instant now) {
    return attempt(orderId, arrival, now)
        .withFact(fact)
        .withOutcome(AttemptOutcome.APPLIED, null)
        .insert();
  }

  /** An attempt of which nothing but the provider is known for sure. */
  public void attemptedUnreadably(String orderId, String provider, Arrival arrival, Instant now) {
    entityManager.persist(
        attempt(orderId, arrival, now)
            .withProvider(provider)
            .withOutcome(AttemptOutcome.UNAPPLIED, Payment.UNREADABLE_DATA));
  }

  void replayed(String orderId, Optional<PaymentFact> fact, Arrival arrival, Instant now) {
    HistoryEntry entry = attempt(orderId, arrival, now).withOutcome(AttemptOutcome.REPLAYED, null);
    fact.ifPresent(entry::withFact);
    entityManager.persist(entry);
  }

  private static HistoryEntry attempt(String orderId, Arrival arrival, Instant now) {
    return new HistoryEntry(orderId, HistoryEntry.Type.PAYMENT_ATTEMPT, arrival, now);
  }

  private static String reason(PaymentResult result) {
    return switch (result) {
      case PaymentResult.Applied _ -> null;
      case PaymentResult.AlreadyPaid paid -> paid.difference().map(OrderHistory::code).orElse(null);
      case PaymentResult.Refused refused -> code(refused.refusal());
    };
  }

  private static String code(Refusal refusal) {
    return refusal.problem().code();
  }

  /** What an operator has decided about a payment, which is resolved by now. */
  public void resolved(Order order, Payment payment, Decision decision, Instant now) {
    HistoryEntry entry =
        new HistoryEntry(
                order.id(), HistoryEntry.Type.RESOLUTION, Arrival.byOperator(decision), now)
            .withOutcome(AttemptOutcome.of(payment.status()), payment.reason());
    entityManager.persist(
        payment.isReadable()
            ? entry.withFact(payment.factFor(order.id()))
            : entry.withProvider(payment.provider()));
  }

  public void noted(String orderId, HistoryNote note, Instant now) {
    entityManager.persist(new OrderNote(orderId, note, now));
  }

  public void noted(String orderId, HistoryNote note) {
    noted(orderId, note, StoredInstant.now());
  }

  /** Notes a correction of one of the order's payments. */
  void noted(Order order, String type, Payment payment, long amountMinor, Arrival arrival) {
    noted(order.id(), HistoryNote.of(type, payment.factFor(order.id()), amountMinor, arrival));
  }

  /** Whether the same was noted before, however it came to be known. */
  public boolean has(String orderId, HistoryNote note) {
    return !entityManager
        .createQuery(
            """
            SELECT n.id FROM OrderNote n
            WHERE n.orderId = :order AND n.type = :type AND n.provider = :provider
            AND n.providerRef = :reference""",
            String.class)
        .setParameter("order", orderId)
        .setParameter("type", note.type())
        .setParameter("provider", note.provider())
        .setParameter("reference", note.providerRef())
        .getResultList()
        .isEmpty();
  }

  void cancelled(String orderId, Arrival arrival, Instant now) {
    entityManager.persist(new HistoryEntry(orderId, HistoryEntry.Type.CANCELLED, arrival, now));
  }

  void expired(String orderId, Instant now) {
    entityManager.persist(
        new HistoryEntry(orderId, HistoryEntry.Type.EXPIRED, Arrival.byNobody(), now));
  }
}
