package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.application.json.Nfc;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.HistoryNote;
import org.justonce.order.value.PaymentOutcome;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.PaymentReversalFact.Kind;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.Outcome;

/**
 * Stores reversals: refunds and disputes. A reversal belongs to the order that its payment has
 * settled. While the payment is unknown it belongs to the order that the provider names, and while
 * the payment is unapplied (accepted by no order) it belongs to no order. All methods join the
 * caller's transaction, which has locked the order.
 */
@ApplicationScoped
public class PaymentReversalStore {

  /** The prefix of the actor's name when a provider, not an operator, resolved a payment. */
  public static final String PROVIDER_ACTOR_PREFIX = "payment provider ";

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private PaymentStore payments;
  @Inject private OrderStore orders;
  @Inject private OrderHistory history;
  @Inject private Event<Outcome> outcomes;
  @Inject private Database database;

  /** For the container. */
  PaymentReversalStore() {}

  PaymentReversalStore(
      EntityManager entityManager,
      PaymentStore payments,
      OrderStore orders,
      OrderHistory history,
      Event<Outcome> outcomes,
      Database database) {
    this.entityManager = entityManager;
    this.payments = payments;
    this.orders = orders;
    this.history = history;
    this.outcomes = outcomes;
    this.database = database;
  }

  Optional<PaymentReversal> find(PaymentReversalFact fact) {
    return find(fact.payment().provider(), fact.change().kind(), fact.reference());
  }

  /** Finds a refund by the provider's id of it. */
  Optional<PaymentReversal> find(String provider, String refundRef) {
    return find(provider, Kind.REFUND, refundRef);
  }

  private Optional<PaymentReversal> find(String provider, Kind kind, String reference) {
    return entityManager
        .createQuery(
            """
            SELECT b FROM PaymentReversal b
            WHERE b.provider = :provider AND b.kind = :kind AND b.reference IN :references""",
            PaymentReversal.class)
        .setParameter("provider", provider)
        .setParameter("kind", kind)
        .setParameter("references", Nfc.storedForms(reference))
        .getResultStream()
        .findFirst();
  }

  /** Finds an operator-recorded refund of this payment and amount that lacks the provider's id. */
  Optional<PaymentReversal> findWithoutProviderId(PaymentReversalFact fact) {
    return entityManager
        .createQuery(
            """
            SELECT b FROM PaymentReversal b, Refund r
            WHERE r.id = b.reference AND b.provider = :provider AND b.providerRef IN :payments
            AND b.amountMinor = :amount""",
            PaymentReversal.class)
        .setParameter("provider", fact.payment().provider())
        .setParameter("payments", Nfc.storedForms(fact.payment().providerRef()))
        .setParameter("amount", fact.payment().amountMinor())
        .getResultStream()
        .findFirst();
  }

  /**
   * Finds a reported refund of the same payment and amount that is linked to no request. It must be
   * newer than this request, or carry one of our refund ids, as after a database restore.
   */
  Optional<PaymentReversal> findUnlinked(Refund refund) {
    PaymentReversalFact fact = refund.toFact(PaymentReversalFact.Change.REFUNDED, null);
    return entityManager
        .createQuery(
            """
            SELECT b FROM PaymentReversal b
            WHERE b.kind = :refund AND b.provider = :provider AND b.providerRef IN :payments
            AND b.amountMinor = :amount AND (b.reportedAt >= :since OR b.refundId IS NOT NULL) AND NOT EXISTS (
              SELECT r FROM Refund r WHERE r.provider = b.provider AND r.refundRef = b.reference)""",
            PaymentReversal.class)
        .setParameter("refund", Kind.REFUND)
        .setParameter("provider", fact.payment().provider())
        .setParameter("payments", Nfc.storedForms(fact.payment().providerRef()))
        .setParameter("amount", fact.payment().amountMinor())
        .setParameter("since", refund.requestedAt())
        .getResultStream()
        .findFirst();
  }

  /** Inserts a reversal, whose order may be null; false if a concurrent transaction was first. */
  boolean tryAdd(PaymentReversalFact fact, Order order, Instant now) {
    return database.insertIfAbsent(
        """
        INSERT INTO money_back (id, order_id, kind, provider, back_ref, provider_ref, amount_minor,
          currency, state, told_at, refund_id, provider_time, due_by, reason)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""",
        Identifiers.next(),
        order == null ? null : order.id(),
        fact.change().kind().name(),
        fact.payment().provider(),
        fact.reference(),
        fact.payment().providerRef(),
        fact.payment().amountMinor(),
        fact.payment().currency(),
        fact.change().state().name(),
        Timestamp.from(now),
        fact.refundId(),
        timestamp(fact.details().occurredAt()),
        timestamp(fact.details().dueBy()),
        fact.details().reason());
  }

  private static Timestamp timestamp(Instant time) {
    return time == null ? null : Timestamp.from(time);
  }

  List<PaymentReversal> ofPayment(String provider, String providerRef) {
    return entityManager
        .createQuery(
            "SELECT b FROM PaymentReversal b WHERE b.provider = :provider AND b.providerRef IN :references",
            PaymentReversal.class)
        .setParameter("provider", provider)
        .setParameter("references", Nfc.storedForms(providerRef))
        .getResultList();
  }

  List<PaymentReversal> ofOrder(Order order) {
    return entityManager
        .createQuery(
            "SELECT b FROM PaymentReversal b WHERE b.orderId = :order", PaymentReversal.class)
        .setParameter("order", order.id())
        .getResultList();
  }

  /** Recomputes the order's refunded and disputed amounts. */
  void updateBalance(Order order) {
    updateBalance(order, ofOrder(order));
  }

  /** Recomputes the balance, including a new payment's reversals that have no order yet. */
  void updateBalanceWith(Order order, Payment payment) {
    updateBalance(
        order,
        Stream.concat(ofOrder(order).stream(), reversalsWithoutOrder(payment).stream()).toList());
  }

  private List<PaymentReversal> reversalsWithoutOrder(Payment payment) {
    return ofPayment(payment.provider(), payment.providerRef()).stream()
        .filter(
            reversal -> reversal.belongsTo(null) && reversal.currency().equals(payment.currency()))
        .toList();
  }

  private static void updateBalance(Order order, List<PaymentReversal> all) {
    order.balance().setReversals(sum(all, Kind.REFUND), sum(all, Kind.DISPUTE));
  }

  private static long sum(List<PaymentReversal> all, Kind kind) {
    return all.stream()
        .filter(reversal -> reversal.is(kind))
        .mapToLong(PaymentReversal::reversedMinor)
        .sum();
  }

  /** Assigns to an order the reversals that were reported before its payment was applied. */
  void attachToOrder(Order order, Payment payment, Instant now) {
    List<PaymentReversal> reversals = reversalsWithoutOrder(payment);
    reversals.forEach(reversal -> reversal.moveTo(order));
    if (!reversals.isEmpty()) {
      updateBalance(order);
      reversals.forEach(
          reversal ->
              orders.appendEventOnce(
                  order,
                  OrderEvent.ofReversal(
                      order, reversal.toFact(), reversal.earlierOccurrences(), now)));
      reversals.stream()
          .map(reversal -> reversal.toFact().toHistoryNote(Arrival.byNobody()))
          .filter(note -> !history.has(order.id(), note))
          .forEach(note -> history.noted(order.id(), note, now));
    }
  }

  /** Whether refunds and disputes together exceed the payment's amount. */
  boolean isOverReversed(Payment payment) {
    return reversedMinor(payment) > payment.amountMinor();
  }

  /** The amount of the payment that is refunded or disputed. */
  public long reversedMinor(Payment payment) {
    return ofPayment(payment.provider(), payment.providerRef()).stream()
        .mapToLong(PaymentReversal::reversedMinor)
        .sum();
  }

  /** Detaches a payment's reversals from the order, if any; resolves a fully refunded payment. */
  void detachFromOrder(Order order, Payment payment, Instant now) {
    List<PaymentReversal> reversals = ofPayment(payment.provider(), payment.providerRef());
    if (reversals.isEmpty()) {
      return;
    }
    if (order != null) {
      reversals.stream()
          .filter(reversal -> reversal.belongsTo(order))
          .forEach(reversal -> reversal.moveTo(null));
      updateBalance(order);
    }
    resolveIfRefunded(payment, now);
  }

  /**
   * Makes the partial payments of an order unapplied before it is cancelled or expires. An operator
   * must refund them, unless the provider has already reported a full refund.
   */
  void unapplyPayments(Order order, String reason, Arrival arrival, Instant now) {
    long paid = order.paidMinor();
    if (paid == 0) {
      return;
    }
    payments.release(order.id(), reason);
    for (PaymentReversal reversal : ofOrder(order)) {
      Optional<Payment> payment = payments.find(reversal.provider(), reversal.providerRef());
      if (payment.isPresent()) {
        entityManager.refresh(payment.get());
        detachFromOrder(order, payment.get(), now);
      }
    }
    history.noted(
        order.id(),
        new HistoryNote("payments-released", null, null, paid, order.currency(), reason, arrival),
        now);
    outcomes.fire(PaymentOutcome.UNAPPLIED);
  }

  /**
   * Resolves an unapplied payment once the provider has refunded all of it.
   *
   * @return whether the payment is resolved as refunded, now or earlier
   */
  boolean resolveIfRefunded(Payment payment, Instant now) {
    long refunded = refundedMinor(payment);
    Payment bookedPayment = replacementOrSelf(payment);
    if (bookedPayment.refusalTo(ResolutionAction.REFUND).isEmpty()
        && refunded >= bookedPayment.amountMinor()) {
      Decision decision =
          new Decision(PROVIDER_ACTOR_PREFIX + payment.provider(), "The provider has told of it.");
      bookedPayment.end(ResolutionAction.REFUND, decision, now);
    }
    return bookedPayment.isResolvedBy(ResolutionAction.REFUND);
  }

  /**
   * Makes a payment unapplied again if the refund that resolved it has failed. A payment that an
   * operator marked as refunded stays resolved, since it may have been repaid in another way.
   *
   * @return whether this call reopened the payment
   */
  boolean reopenUnlessRefunded(Payment payment) {
    long refunded = refundedMinor(payment);
    Payment bookedPayment = replacementOrSelf(payment);
    boolean mustReopen =
        bookedPayment.isResolvedBy(ResolutionAction.REFUND)
            && bookedPayment.resolvedBy().equals(PROVIDER_ACTOR_PREFIX + payment.provider())
            && refunded < bookedPayment.amountMinor();
    if (mustReopen) {
      bookedPayment.reopen();
      outcomes.fire(PaymentOutcome.UNAPPLIED);
    }
    return mustReopen;
  }

  private long refundedMinor(Payment payment) {
    List<PaymentReversal> reversals =
        ofPayment(payment.provider(), payment.providerRef()).stream()
            .filter(reversal -> reversal.currency().equals(payment.currency()))
            .toList();
    return sum(reversals, Kind.REFUND);
  }

  /** The corrected payment that replaced this one, locked and refreshed; otherwise this one. */
  private Payment replacementOrSelf(Payment payment) {
    Payment booked = payment.settledAs();
    if (booked == null) {
      return payment;
    }
    entityManager.refresh(booked, LockModeType.PESSIMISTIC_WRITE);
    return booked;
  }
}
