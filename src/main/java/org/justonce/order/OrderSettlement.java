package org.justonce.order;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.application.TenantScope;
import org.justonce.order.authorization.PaymentAuthorization;
import org.justonce.order.journal.Journal;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.value.AmountRule;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.Door;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ProviderTenants;
import org.justonce.order.value.Refusal;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.SqlChange;
import org.justonce.platform.StoredInstant;

/**
 * Applies a reported payment to its order, or records it as unapplied (left for an operator). All
 * methods join the caller's transaction, which has locked the order.
 */
@NodeSingleton
class OrderSettlement {

  private final OrderStore orders;
  private final PaymentStore payments;
  private final Allocations allocations;
  private final Claims claims;
  private final ReceiptBookkeeper bookkeeper;
  private final OrderHistory history;
  private final AuthorizationLifecycle authorizations;
  private final ProviderTenants providerTenants;

  @Inject
  OrderSettlement(
      OrderStore orders,
      PaymentStore payments,
      Allocations allocations,
      Claims claims,
      ReceiptBookkeeper bookkeeper,
      OrderHistory history,
      AuthorizationLifecycle authorizations,
      ProviderTenants providerTenants) {
    this.orders = orders;
    this.payments = payments;
    this.allocations = allocations;
    this.claims = claims;
    this.bookkeeper = bookkeeper;
    this.history = history;
    this.authorizations = authorizations;
    this.providerTenants = providerTenants;
  }

  /** Applies or rejects a payment. A duplicate is looked up only if no payment row was inserted. */
  PaymentResult settle(
      Order order, PaymentFact fact, Arrival arrival, AmountRule requestedRule, Instant now) {
    Optional<PaymentAuthorization> capturedHold =
        isFromProvider(arrival.door())
            ? authorizations.recordCapture(order, fact)
            : Optional.empty();
    boolean isPartialCapture =
        capturedHold
            .filter(hold -> AuthorizationLifecycle.isPartialCapture(order, hold, fact))
            .isPresent();
    AmountRule rule = isPartialCapture ? AmountRule.ACCEPT_DIFFERENCE : requestedRule;
    Optional<Refusal> rejection = check(order, fact, rule, arrival.door());
    Optional<PaymentResult> applied =
        rejection.isPresent()
            ? Optional.empty()
            : payments
                .recordNew(fact, arrival.door(), now)
                .map(recorded -> apply(order, fact, recorded, rule, arrival, now))
                .or(() -> applyWaitingPayment(order, fact, rule, arrival));
    if (applied.isPresent()) {
      return applied.get();
    }
    Optional<Payment> claimOfHold =
        capturedHold.flatMap(hold -> authorizations.findClaim(order, hold));
    PaymentResult result =
        recordIfUnapplied(
            resultIfNotApplied(order, fact, rejection, arrival.door()),
            fact,
            order,
            claimOfHold,
            arrival,
            now);
    if (isFromProvider(arrival.door()) && result instanceof PaymentResult.Refused) {
      rejection.ifPresent(refusal -> claims.confirmDiscarded(fact, refusal));
    }
    if (isPartialCapture && claimOfHold.isPresent()) {
      capturedHold.ifPresent(bookkeeper::removeRelease);
      allocations.writeOffUncaptured(order, fact.amountMinor());
    }
    history.attempted(order.id(), fact, arrival, result, now);
    return result;
  }

  /** Plans an operator's payment. Its amount, and any write-off, rest on the operator's word. */
  Plan<PaymentResult> plan(
      Order order, PaymentFact fact, AmountRule rule, Supplier<PaymentResult> execution) {
    Optional<Refusal> rejection = check(order, fact, rule, Door.OPERATOR);
    if (rejection.isEmpty()
        && (payments.find(fact).isEmpty()
            || claims.findWaitingFor(order, fact, Door.OPERATOR).isPresent())) {
      OrderEffect effect = order.effectOf(fact.amountMinor(), rule);
      return Plan.of(
          MoneyAtRisk.onOrders(
              List.of(effect),
              fact.amountMinor(),
              fact.amountMinor() + effect.writeOffMinor(),
              order.currency()),
          execution);
    }
    // The execution notes the attempt in the order's history.
    return resultIfNotApplied(order, fact, rejection, Door.OPERATOR)
            instanceof PaymentResult.Refused rejected
        ? Plan.rejected(rejected.refusal(), same -> execution.get())
        : Plan.repeated(execution);
  }

  /** Only an operator may add money to a paid order. */
  private Optional<Refusal> check(Order order, PaymentFact fact, AmountRule rule, Door channel) {
    return providerTenants
        .rejectionFor(fact.provider(), order.tenant())
        .or(() -> authorizations.rejectIfUncaptured(order, fact, channel))
        .or(() -> channel == Door.OPERATOR ? Optional.empty() : order.refusalUnlessWaiting())
        .or(() -> allocations.check(order, fact, rule));
  }

  private PaymentResult resultIfNotApplied(
      Order order, PaymentFact fact, Optional<Refusal> rejection, Door channel) {
    return payments
        .find(fact)
        .map(existing -> resultOfRepeat(order, existing, fact, channel))
        .or(() -> rejection.map(PaymentResult.Refused::new))
        .orElseGet(OrderSettlement::referenceConflict);
  }

  /** Applies the row that already has the payment's reference, if the order can take it over. */
  private Optional<PaymentResult> applyWaitingPayment(
      Order order, PaymentFact fact, AmountRule rule, Arrival arrival) {
    Payment payment = claims.findWaitingFor(order, fact, arrival.door()).orElse(null);
    if (payment == null) {
      return Optional.empty();
    }
    payment.clearResolution();
    payment.correctAmount(fact.amountMinor());
    Receipt receipt = payments.receipts().of(payment.id());
    Decision decision =
        new Decision(
            Objects.requireNonNullElse(arrival.actor(), order.tenant()),
            "It was reported as the payment of this order.");
    allocations.allocate(receipt, payment, order, rule, decision, arrival);
    bookkeeper.rebook(receipt, arrival);
    return Optional.of(new PaymentResult.Applied(Optional.of(view(order, payment))));
  }

  PaymentResult rejectUnknownOrder(PaymentFact fact, Arrival arrival, Instant now) {
    Refusal rejection = Refusal.orderNotFound(fact.orderId());
    if (isFromProvider(arrival.door())) {
      claims.confirmDiscarded(fact, rejection);
    }
    return recordIfUnapplied(
        new PaymentResult.Refused(rejection), fact, null, Optional.empty(), arrival, now);
  }

  /** Records a provider event with unreadable data as an unapplied payment. */
  void recordUnreadable(
      String provider, String claimedOrderId, Optional<Order> claimedOrder, Arrival arrival) {
    Instant now = StoredInstant.now();
    boolean isOtherTenantsAccount =
        claimedOrder.filter(order -> isOtherTenantsAccount(provider, order)).isPresent();
    payments.recordUnreadable(
        provider, isOtherTenantsAccount ? null : claimedOrderId, arrival, now);
    claimedOrder.ifPresent(
        order ->
            history.attemptedUnreadably(
                order.id(), provider, arrival, PaymentStore.UNREADABLE_DATA, now));
  }

  /**
   * A payment into another tenant's provider account is not linked to the order, because the
   * order's operators could then refund it.
   */
  private boolean isOtherTenantsAccount(String provider, Order order) {
    return providerTenants.rejectionFor(provider, order.tenant()).isPresent();
  }

  private PaymentResult apply(
      Order order,
      PaymentFact fact,
      PaymentStore.Recorded recorded,
      AmountRule rule,
      Arrival arrival,
      Instant now) {
    Payment payment = recorded.payment();
    long writtenOffMinor = order.amounts().writtenOffMinor();
    List<SqlChange> changes =
        new ArrayList<>(
            allocations.credit(order, fact, rule, recorded.hasMoneyBack(), arrival, now));
    if (recorded.hasMoneyBack() || order.amounts().writtenOffMinor() != writtenOffMinor) {
      bookkeeper.book(payment.id(), arrival);
    } else {
      changes.add(
          Journal.paymentEntry(
              payment.id(), fact, order.tenant(), order.reference(), arrival, now));
    }
    changes.add(history.applying(order.id(), fact, arrival, now));
    authorizations.releaseUnneeded(order);
    orders.flush();
    orders.write(changes);
    return new PaymentResult.Applied(
        arrival.door().showsOrder() || order.isManualCapture()
            ? Optional.of(view(order, payment))
            : Optional.empty());
  }

  /**
   * Records a provider's payment that was not applied, unless it is recorded already.
   *
   * @param claimOfHold the claim that has paid the order by the hold that this payment captures
   */
  private PaymentResult recordIfUnapplied(
      PaymentResult result,
      PaymentFact fact,
      Order order,
      Optional<Payment> claimOfHold,
      Arrival arrival,
      Instant now) {
    if (!isFromProvider(arrival.door())) {
      return result;
    }
    PaymentFact toStore =
        order != null && isOtherTenantsAccount(fact.provider(), order) ? fact.withoutOrder() : fact;
    if (!(result instanceof PaymentResult.Refused rejected)) {
      claims.recordFurtherReport(fact, toStore, order, arrival);
      return result;
    }
    if (!payments.recordUnapplied(toStore, arrival, now, rejected.refusal().problem())) {
      return claims
          .recordFurtherReport(fact, toStore, order, arrival)
          .flatMap(this::alreadyPaidBy)
          .orElseGet(OrderSettlement::referenceConflict);
    }
    Payment recorded = payments.find(fact).orElseThrow();
    bookkeeper.book(recorded.id(), arrival);
    Optional<Payment> claim = claimOfHold.filter(held -> held.currency().equals(fact.currency()));
    claim.ifPresent(held -> claims.correct(held, recorded, order, arrival));
    return claim.flatMap(this::alreadyPaidBy).orElse(result);
  }

  private Optional<PaymentResult> alreadyPaidBy(Payment claim) {
    return orders
        .lock(TenantScope.ALL, claim.orderId())
        .map(order -> new PaymentResult.AlreadyPaid(view(order, claim), Optional.empty()));
  }

  private static boolean isFromProvider(Door channel) {
    return channel.keepsRefused();
  }

  private OrderView view(Order order, Payment payment) {
    return OrderView.paidBy(
        payment,
        order,
        order.paidMinor() == payment.amountMinor() ? List.of(payment) : payments.of(order));
  }

  private PaymentResult resultOfRepeat(
      Order order, Payment existing, PaymentFact fact, Door channel) {
    if (!existing.isAppliedTo(order)) {
      return referenceConflict();
    }
    OrderView paid = view(order, existing);
    if (existing.hasAmountOf(fact)) {
      return new PaymentResult.AlreadyPaid(paid, Optional.empty());
    }
    return isFromProvider(channel)
        ? new PaymentResult.AlreadyPaid(paid, Optional.of(order.amountMismatch()))
        : new PaymentResult.Refused(order.amountMismatch());
  }

  private static PaymentResult referenceConflict() {
    return new PaymentResult.Refused(
        new Refusal(
            OrderProblem.PAYMENT_REFERENCE_USED,
            "This reference is already recorded for another order, as an unapplied payment, or for this order by another provider."));
  }
}
