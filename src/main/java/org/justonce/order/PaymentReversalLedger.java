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
import org.justonce.order.value.MoneyNote;
import org.justonce.order.value.PaymentOutcome;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.Outcome;

/**
 * The refunds and disputes. Each belongs to the order that its payment has settled; while no such
 * payment is known, to the order that the provider names; and to none while the payment is
 * unapplied. All methods join the caller's transaction, which has locked the order.
 */
@ApplicationScoped
public class PaymentReversalLedger {

  /** Stands before the provider's name where an operator's would stand. */
  public static final String BY_PROVIDER = "payment provider ";

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private PaymentLedger payments;
  @Inject private OrderStore orders;
  @Inject private OrderHistory history;
  @Inject private Event<Outcome> outcomes;
  @Inject private Database database;

  /** For the container. */
  PaymentReversalLedger() {}

  PaymentReversalLedger(
      EntityManager entityManager,
      PaymentLedger payments,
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

  /** The refund that a provider calls so. */
  Optional<PaymentReversal> find(String provider, String refundRef) {
    return find(provider, PaymentReversalFact.Kind.REFUND, refundRef);
  }

  private Optional<PaymentReversal> find(
      String provider, PaymentReversalFact.Kind kind, String reference) {
    return entityManager
        .createQuery(
            """
            SELECT b FROM PaymentReversal b
            WHERE b.provider = :provider AND b.kind = :kind AND b.reference IN :references""",
            PaymentReversal.class)
        .setParameter("provider", provider)
        .setParameter("kind", kind)
        .setParameter("references", Nfc.stored(reference))
        .getResultStream()
        .findFirst();
  }

  /**
   * A refund that an operator has noted without the provider's name for it, and that this fact is
   * about: it has the same payment and amount.
   */
  Optional<PaymentReversal> findUnnamed(PaymentReversalFact fact) {
    return entityManager
        .createQuery(
            """
            SELECT b FROM PaymentReversal b, Refund r
            WHERE r.id = b.reference AND b.provider = :provider AND b.providerRef IN :payments
            AND b.amountMinor = :amount""",
            PaymentReversal.class)
        .setParameter("provider", fact.payment().provider())
        .setParameter("payments", Nfc.stored(fact.payment().providerRef()))
        .setParameter("amount", fact.payment().amountMinor())
        .getResultStream()
        .findFirst();
  }

  /**
   * A refund that the provider has told of since this one was asked for, or one of ours that a
   * restore has lost, that fits it and that no other one has claimed.
   */
  Optional<PaymentReversal> findUnclaimed(Refund refund) {
    PaymentReversalFact fact = refund.fact(PaymentReversalFact.Change.REFUNDED, null);
    return entityManager
        .createQuery(
            """
            SELECT b FROM PaymentReversal b
            WHERE b.kind = :refund AND b.provider = :provider AND b.providerRef IN :payments
            AND b.amountMinor = :amount AND (b.toldAt >= :since OR b.refundId IS NOT NULL) AND NOT EXISTS (
              SELECT r FROM Refund r WHERE r.provider = b.provider AND r.backRef = b.reference)""",
            PaymentReversal.class)
        .setParameter("refund", PaymentReversalFact.Kind.REFUND)
        .setParameter("provider", fact.payment().provider())
        .setParameter("payments", Nfc.stored(fact.payment().providerRef()))
        .setParameter("amount", fact.payment().amountMinor())
        .setParameter("since", refund.askedAt())
        .getResultStream()
        .findFirst();
  }

  /**
   * Records what is told for the first time.
   *
   * @param order null for none
   * @return false when a rival has recorded it
   */
  boolean add(PaymentReversalFact fact, Order order, Instant now) {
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
        column(fact.details().occurredAt()),
        column(fact.details().dueBy()),
        fact.details().reason());
  }

  private static Timestamp column(Instant time) {
    return time == null ? null : Timestamp.from(time);
  }

  List<PaymentReversal> ofPayment(String provider, String providerRef) {
    return entityManager
        .createQuery(
            "SELECT b FROM PaymentReversal b WHERE b.provider = :provider AND b.providerRef IN :references",
            PaymentReversal.class)
        .setParameter("provider", provider)
        .setParameter("references", Nfc.stored(providerRef))
        .getResultList();
  }

  List<PaymentReversal> ofOrder(Order order) {
    return entityManager
        .createQuery(
            "SELECT b FROM PaymentReversal b WHERE b.orderId = :order", PaymentReversal.class)
        .setParameter("order", order.id())
        .getResultList();
  }

  /** Writes into the order how much of its money is missing. */
  void count(Order order) {
    count(order, ofOrder(order));
  }

  /** As {@link #count}, with what is about to {@link #join} it: {@code order.paid} must say it. */
  void countWith(Order order, Payment payment) {
    count(order, Stream.concat(ofOrder(order).stream(), joining(payment).stream()).toList());
  }

  private List<PaymentReversal> joining(Payment payment) {
    return ofPayment(payment.provider(), payment.providerRef()).stream()
        .filter(one -> one.isAt(null) && one.currency().equals(payment.currency()))
        .toList();
  }

  private static void count(Order order, List<PaymentReversal> all) {
    order
        .balance()
        .miss(
            sum(all, PaymentReversalFact.Kind.REFUND), sum(all, PaymentReversalFact.Kind.DISPUTE));
  }

  private static long sum(List<PaymentReversal> all, PaymentReversalFact.Kind kind) {
    return all.stream().filter(one -> one.is(kind)).mapToLong(PaymentReversal::missingMinor).sum();
  }

  /** Gives an order what was told about its payment while that was unapplied. */
  void join(Order order, Payment payment, Instant now) {
    List<PaymentReversal> told = joining(payment);
    told.forEach(one -> one.moveTo(order));
    if (!told.isEmpty()) {
      count(order);
      told.forEach(one -> orders.tellMoneyBack(order, one.fact(), one.round(), now));
      told.stream()
          .map(one -> one.fact().note(Arrival.byNobody()))
          .filter(note -> !history.has(order.id(), note))
          .forEach(note -> history.noted(order.id(), note, now));
    }
  }

  /** Whether more of it is gone, or may be, than there was. */
  boolean isOverdrawn(Payment payment) {
    return missing(payment) > payment.amountMinor();
  }

  /** How much of the payment's money is gone, or may be. */
  public long missing(Payment payment) {
    return ofPayment(payment.provider(), payment.providerRef()).stream()
        .mapToLong(PaymentReversal::missingMinor)
        .sum();
  }

  /**
   * Takes from an order what was told about a payment that it did not get.
   *
   * @param order null when there is none
   */
  void leave(Order order, Payment payment, Instant now) {
    List<PaymentReversal> told = ofPayment(payment.provider(), payment.providerRef());
    if (told.isEmpty()) {
      return;
    }
    if (order != null) {
      told.stream().filter(one -> one.isAt(order)).forEach(one -> one.moveTo(null));
      count(order);
    }
    endIfRefunded(payment, now);
  }

  /**
   * Takes the payments from an order that is about to be given up: parts, for an operator to give
   * back if the provider has not told that they are.
   */
  void release(Order order, String reason, Arrival arrival, Instant now) {
    long paid = order.paidMinor();
    if (paid == 0) {
      return;
    }
    payments.release(order.id(), reason);
    for (PaymentReversal one : ofOrder(order)) {
      Optional<Payment> payment = payments.find(one.provider(), one.providerRef());
      if (payment.isPresent()) {
        entityManager.refresh(payment.get());
        leave(order, payment.get(), now);
      }
    }
    history.noted(
        order.id(),
        new MoneyNote("payments-released", null, null, paid, order.currency(), reason, arrival),
        now);
    outcomes.fire(PaymentOutcome.UNAPPLIED);
  }

  /**
   * Money that is back with the customer needs no operator to give it back.
   *
   * @return whether it needs none
   */
  boolean endIfRefunded(Payment payment, Instant now) {
    long refunded = refunded(payment);
    Payment money = bookedAs(payment);
    if (money.refusalTo(ResolutionAction.REFUND).isEmpty() && refunded >= money.amountMinor()) {
      Decision decision =
          new Decision(BY_PROVIDER + payment.provider(), "The provider has told of it.");
      money.end(ResolutionAction.REFUND, decision, now);
    }
    return money.isResolvedBy(ResolutionAction.REFUND);
  }

  /**
   * Money that the provider could not give back after all needs an operator again. What an operator
   * has marked as refunded stays so: it may have gone back in another way.
   *
   * @return whether it waits again by this call
   */
  boolean reopenUnlessRefunded(Payment payment) {
    long refunded = refunded(payment);
    Payment money = bookedAs(payment);
    boolean isOwed =
        money.isResolvedBy(ResolutionAction.REFUND)
            && money.resolvedBy().equals(BY_PROVIDER + payment.provider())
            && refunded < money.amountMinor();
    if (isOwed) {
      money.reopen();
      outcomes.fire(PaymentOutcome.UNAPPLIED);
    }
    return isOwed;
  }

  private long refunded(Payment payment) {
    List<PaymentReversal> told =
        ofPayment(payment.provider(), payment.providerRef()).stream()
            .filter(one -> one.currency().equals(payment.currency()))
            .toList();
    return sum(told, PaymentReversalFact.Kind.REFUND);
  }

  /** The payment itself, or the one in which its money stands, as it is now. */
  private Payment bookedAs(Payment payment) {
    Payment booked = payment.settledAs();
    if (booked == null) {
      return payment;
    }
    entityManager.refresh(booked, LockModeType.PESSIMISTIC_WRITE);
    return booked;
  }
}
