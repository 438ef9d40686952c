package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.PessimisticLockException;
import jakarta.transaction.Transactional;
import java.sql.SQLTransactionRollbackException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.application.TenantScope;
import org.justonce.application.json.Nfc;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.MoneyNote;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.PaymentReversalResult;
import org.justonce.order.value.RefundStatus;
import org.justonce.platform.Database;
import org.justonce.platform.StoredInstant;

/**
 * Counts the money that providers give back, and that customers' banks want back. The order stays
 * in its state: what was shipped is the shop's to decide.
 */
@ApplicationScoped
public class PaymentReversalService {

  private OrderStore orders;
  private PaymentLedger payments;
  private PaymentReversalLedger ledger;
  private RefundStore refunds;
  private OrderHistory history;
  private Database database;

  /** For the container. */
  public PaymentReversalService() {}

  @Inject
  PaymentReversalService(
      OrderStore orders,
      PaymentLedger payments,
      PaymentReversalLedger ledger,
      RefundStore refunds,
      OrderHistory history,
      Database database) {
    this.orders = orders;
    this.payments = payments;
    this.ledger = ledger;
    this.refunds = refunds;
    this.history = history;
    this.database = database;
  }

  /**
   * Takes a fact, once, however often and in which order such facts are told. The order that the
   * payment has settled counts, else the one that the provider names. When all money of an
   * unapplied payment is refunded, that payment is resolved; when such a refund fails, it waits
   * again.
   *
   * <p>Transaction: mandatory. The order's row is locked, then the payment's; of rivals the others
   * see what the first has left.
   *
   * @return other than {@code TAKEN} when an operator must look at it, as when it is about an
   *     unapplied payment and does not resolve that
   * @throws PessimisticLockException when the payment is applied to an order, or taken from one, at
   *     this moment
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public PaymentReversalResult take(PaymentReversalFact reported, Arrival arrival) {
    database.connect();
    PaymentReversalFact routed = atItsShare(reported);
    PaymentFact told = routed.payment();
    Optional<String> settled = payments.settledOrderId(told);
    Optional<Order> named = orders.lock(TenantScope.ALL, settled.orElse(told.orderId()));
    Optional<Payment> payment = payments.find(told).flatMap(found -> payments.lock(found.id()));
    if (!payments.settledOrderId(told).equals(settled)) {
      String why = "The payment has found or lost an order meanwhile.";
      throw new PessimisticLockException(why, new SQLTransactionRollbackException(why, "40001"));
    }
    PaymentReversalFact fact =
        payment.isPresent() && namesRefundOfAnother(routed) ? routed.withRefundId(null) : routed;
    if (!fact.change().isOfDispute()
        && payment.filter(found -> !told.currency().equals(found.currency())).isPresent()) {
      return PaymentReversalResult.UNKNOWN_SUBJECT;
    }
    if (isOfAnotherAmount(fact)) {
      return PaymentReversalResult.OTHER_AMOUNT;
    }
    PaymentReversalResult result =
        fact.change().state() == null
            ? note(fact, named, arrival)
            : book(fact, payment, settled, named, arrival);
    if (isDoubled(fact)) {
      return PaymentReversalResult.DOUBLED;
    }
    return payment.filter(Payment::isOfOtherApplication).isPresent()
        ? PaymentReversalResult.TAKEN
        : result;
  }

  /**
   * Of payments with one reference, a fact is about the one where it is booked or was requested,
   * else about that of the order which it names, else about what a split has left over, else about
   * the first.
   */
  private PaymentReversalFact atItsShare(PaymentReversalFact fact) {
    PaymentFact told = fact.payment();
    List<Payment> shares = payments.shared().sharesOf(told.provider(), told.providerRef());
    if (shares.isEmpty()) {
      return fact;
    }
    Optional<String> known = refunds.paymentOf(fact);
    return Stream.concat(payments.find(told).stream(), shares.stream())
        .filter(
            one -> known.map(one.providerRef()::equals).orElseGet(() -> one.isFor(told.orderId())))
        .findFirst()
        .or(() -> shares.stream().filter(one -> known.isEmpty() && one.isRemainder()).findFirst())
        .filter(Payment::isShare)
        .map(share -> fact.at(share.provider(), share.providerRef()))
        .orElse(fact);
  }

  /** After a restore, a repeated request has its old id, and may take another payment's money. */
  private boolean namesRefundOfAnother(PaymentReversalFact fact) {
    return Optional.ofNullable(fact.refundId())
        .flatMap(refunds::find)
        .filter(refund -> !Nfc.of(refund.providerRef()).equals(fact.payment().providerRef()))
        .isPresent();
  }

  /** Of a pending refund or an inquiry, by which no money has moved. */
  private PaymentReversalResult note(
      PaymentReversalFact fact, Optional<Order> named, Arrival arrival) {
    boolean isInquiry = fact.change().isOfDispute();
    MoneyNote note = fact.note(arrival);
    if (isInquiry || (ledger.find(fact).isEmpty() && refunds.addPending(fact))) {
      named
          .filter(order -> !history.has(order.id(), note))
          .ifPresent(order -> history.noted(order.id(), note, StoredInstant.now()));
    }
    if (!isInquiry) {
      refunds
          .told(fact)
          .filter(asked -> asked.isPending() && asked.backRef() == null)
          .ifPresent(asked -> asked.isKnownAs(fact.reference()));
    }
    return result(!isInquiry || named.isPresent());
  }

  private boolean isDoubled(PaymentReversalFact fact) {
    if (fact.refundId() == null) {
      return false;
    }
    String known = refunds.told(fact).map(Refund::backRef).orElse(null);
    return refunds.reported(fact.payment().provider(), fact.payment().providerRef()).stream()
            .filter(one -> fact.refundId().equals(one.refundId()) || one.refundRef().equals(known))
            .filter(one -> one.status() != RefundStatus.FAILED)
            .count()
        > 1;
  }

  private PaymentReversalResult book(
      PaymentReversalFact fact,
      Optional<Payment> payment,
      Optional<String> settled,
      Optional<Order> named,
      Arrival arrival) {
    PaymentFact told = fact.payment();
    Instant now = StoredInstant.now();
    boolean isUnapplied = payment.isPresent() && settled.isEmpty();
    Optional<Order> home =
        named.filter(order -> !isUnapplied && order.currency().equals(told.currency()));
    if (!record(fact, home.orElse(null), named, arrival, now)) {
      return PaymentReversalResult.UNKNOWN_SUBJECT;
    }
    if (settled.isPresent() && fact.change().isOfDispute()) {
      // a bank may take more than is left, and in another currency
      return PaymentReversalResult.TAKEN;
    }
    if (!isUnapplied) {
      boolean isTooMuch = payment.filter(ledger::isOverdrawn).isPresent();
      return isTooMuch ? PaymentReversalResult.OTHER_AMOUNT : result(home.isPresent());
    }
    if (ledger.reopenUnlessRefunded(payment.get())) {
      return PaymentReversalResult.TAKEN;
    }
    boolean isGivenBack = ledger.endIfRefunded(payment.get(), now);
    if (payment.get().isRemainder() && ledger.isOverdrawn(payment.get())) {
      // the rest is gone of orders, and only an operator can find out of which
      return PaymentReversalResult.OTHER_AMOUNT;
    }
    return result(fact.change() == PaymentReversalFact.Change.REFUNDED && isGivenBack);
  }

  private static PaymentReversalResult result(boolean isTaken) {
    return isTaken ? PaymentReversalResult.TAKEN : PaymentReversalResult.UNKNOWN_SUBJECT;
  }

  /** A refund has one amount, whoever tells of it and how often. */
  private boolean isOfAnotherAmount(PaymentReversalFact fact) {
    if (fact.change().kind() != PaymentReversalFact.Kind.REFUND) {
      return false;
    }
    long told = fact.payment().amountMinor();
    return ledger.find(fact).filter(known -> known.amountMinor() != told).isPresent()
        || refunds.told(fact).filter(asked -> asked.amountMinor() != told).isPresent();
  }

  /**
   * Records it at an order.
   *
   * @param order null for none
   * @param named in whose history it stands
   * @return false when it was told about another order, or is told by a rival at this moment
   */
  private boolean record(
      PaymentReversalFact fact, Order order, Optional<Order> named, Arrival arrival, Instant now) {
    Optional<PaymentReversal> known = ledger.find(fact).or(() -> named(fact));
    if (known.isPresent() && !known.get().isAt(order)) {
      return false;
    }
    if (known.isPresent() && !known.get().turn(fact)) {
      return true;
    }
    if (known.isEmpty() && !ledger.add(fact, order, now)) {
      return false;
    }
    Optional<Refund> asked = fact.change().isOfDispute() ? Optional.empty() : refunds.told(fact);
    asked.ifPresent(refund -> refund.endAs(fact, now));
    if (order != null) {
      ledger.count(order);
      orders.tellMoneyBack(
          order,
          asked.map(refund -> fact.withRefundId(refund.id())).orElse(fact),
          known.map(PaymentReversal::round).orElse(0),
          now);
    }
    named.ifPresent(found -> history.noted(found.id(), fact.note(arrival), now));
    orders.flush();
    return true;
  }

  /** What an operator has noted before gets the name that the provider tells now. */
  private Optional<PaymentReversal> named(PaymentReversalFact fact) {
    Optional<PaymentReversal> noted = noted(fact);
    noted.ifPresent(
        found -> {
          refunds.find(found.reference()).ifPresent(refund -> refund.isKnownAs(fact.reference()));
          found.isNamed(fact.reference());
        });
    return noted;
  }

  /** A provider that does not say which refund it means can mean one that has no name yet. */
  private Optional<PaymentReversal> noted(PaymentReversalFact fact) {
    if (fact.refundId() != null) {
      return ledger.find(fact.payment().provider(), fact.refundId());
    }
    boolean isNew =
        fact.change() == PaymentReversalFact.Change.REFUNDED && refunds.told(fact).isEmpty();
    return isNew ? ledger.findUnnamed(fact) : Optional.empty();
  }
}
