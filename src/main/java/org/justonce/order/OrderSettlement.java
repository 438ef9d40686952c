package org.justonce.order;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.accounting.journal.Journal;
import org.justonce.application.Refusal;
import org.justonce.order.PaymentResult.Refused;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.Payment;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.PaymentStore;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.hold.PaymentAuthorization;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Receipt;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.SqlChange;
import org.justonce.platform.StoredInstant;

/**
 * Decides what a reported payment does to its order; {@link #decide} is the table of all cases. Its
 * methods join the transaction of {@link OrderService#markPaid}, which has locked the order.
 */
@NodeSingleton
record OrderSettlement(
    OrderStore orders,
    PaymentStore payments,
    ReceiptLocks locks,
    Allocations allocations,
    ReceiptBookkeeper bookkeeper,
    AuthorizationLifecycle holds,
    UnappliedPayments unapplied,
    OrderHistory history,
    ProviderTenants providerTenants) {

  /** A reported payment, and the order's hold that it captures, if any. */
  private record Attempt(
      Order order,
      PaymentFact fact,
      AmountRule requestedRule,
      Arrival arrival,
      PaymentAuthorization capturedHold) {

    boolean isPartialCapture() {
      return capturedHold != null
          && AuthorizationLifecycle.isPartialCapture(order, capturedHold, fact);
    }

    /** A partial capture settles its order too. */
    AmountRule rule() {
      return isPartialCapture() ? AmountRule.ACCEPT_DIFFERENCE : requestedRule;
    }
  }

  /**
   * The case of an attempt.
   *
   * @param payment the row that has the attempt's provider and reference; null for none
   * @param hasReversals whether a new payment's refund or dispute was reported before it
   */
  private record Verdict(PaymentCase paymentCase, Payment payment, boolean hasReversals) {}

  @Inject
  OrderSettlement {}

  /** Applies or rejects a payment, and notes the attempt in the order's history. */
  PaymentResult settle(Order order, PaymentFact fact, Arrival arrival, AmountRule rule) {
    PaymentAuthorization capturedHold = holds.recordCapture(order, fact, arrival.door());
    Attempt attempt = new Attempt(order, fact, rule, arrival, capturedHold);
    PaymentCase caseIfNew = caseIfNew(attempt);
    Verdict verdict = insertOrLookUp(attempt, caseIfNew);
    PaymentResult result = decide(attempt, verdict);
    if (result instanceof PaymentResult.Applied) {
      return result;
    }

    // If the reference is that of an unapplied payment, the order may be able to take it over.
    Optional<LockedReceipt> toTakeOver = lockUnappliedPayment(attempt, caseIfNew, verdict);
    if (toTakeOver.isPresent()) {
      return takeOverUnapplied(attempt, toTakeOver.get(), verdict.payment().id());
    }
    if (arrival.door().isFromProvider()) {
      result = keepReport(attempt, caseIfNew, result);
    }
    history.attempted(order.id(), fact, arrival, result, StoredInstant.now());
    return result;
  }

  /** The result of each case. After a rejection, {@link #settle} keeps a provider's money. */
  private PaymentResult decide(Attempt attempt, Verdict verdict) {
    Order order = attempt.order();
    PaymentFact fact = attempt.fact();
    Door channel = attempt.arrival().door();
    return switch (verdict.paymentCase()) {
      case NEW_AND_FITTING -> apply(attempt, verdict);
      case REPEATED -> alreadyPaid(order, verdict, null);
      case PAID_BY_ANOTHER_REFERENCE -> new Refused(order.stateConflict());
      case REFERENCE_USED_ELSEWHERE -> new Refused(PaymentProblem.referenceUsed());
      case WRONG_STATE -> new Refused(order.stateConflict());
      case WRONG_AMOUNT -> new Refused(order.amountMismatch());
      case REPEATED_WITH_OTHER_AMOUNT ->
          channel.isFromProvider()
              ? alreadyPaid(order, verdict, order.amountMismatch())
              : new Refused(order.amountMismatch());
      case WRONG_PROVIDER ->
          new Refused(providerTenants.rejectionFor(fact.provider(), order.tenant()).orElseThrow());
      case ONLY_HELD -> new Refused(holds.refusalIfUncaptured(order, fact, channel).orElseThrow());
    };
  }

  /** The case that the payment would be if its reference were new. */
  private PaymentCase caseIfNew(Attempt attempt) {
    Order order = attempt.order();
    Door channel = attempt.arrival().door();
    if (providerTenants.rejectionFor(attempt.fact().provider(), order.tenant()).isPresent()) {
      return PaymentCase.WRONG_PROVIDER;
    }
    if (holds.refusalIfUncaptured(order, attempt.fact(), channel).isPresent()) {
      return PaymentCase.ONLY_HELD;
    }
    if (order.isWaiting() || channel == Door.OPERATOR) {
      bookkeeper.refreshBalance(order);
    }
    return PaymentCase.ofNew(order, attempt.fact(), attempt.rule(), channel);
  }

  /** Inserts a payment that fits. The unique indexes tell whether it is new, without a lookup. */
  private Verdict insertOrLookUp(Attempt attempt, PaymentCase caseIfNew) {
    if (caseIfNew != PaymentCase.NEW_AND_FITTING) {
      return lookUp(attempt, caseIfNew);
    }
    Instant now = StoredInstant.now();
    return payments
        .tryInsertApplied(attempt.fact(), attempt.arrival().door(), now)
        .map(added -> new Verdict(caseIfNew, added.payment(), added.hasReversals()))
        .orElseGet(() -> lookUp(attempt, PaymentCase.REFERENCE_USED_ELSEWHERE));
  }

  private Verdict lookUp(Attempt attempt, PaymentCase caseIfAbsent) {
    Payment found = payments.find(attempt.fact()).orElse(null);
    return found == null
        ? new Verdict(caseIfAbsent, null, false)
        : new Verdict(PaymentCase.ofRecorded(attempt.order(), attempt.fact(), found), found, false);
  }

  /**
   * Credits the inserted payment to its order. A plain payment's event, journal entry and history
   * take one round trip.
   */
  private PaymentResult apply(Attempt attempt, Verdict verdict) {
    Order order = attempt.order();
    PaymentFact fact = attempt.fact();
    Arrival arrival = attempt.arrival();
    Payment payment = verdict.payment();
    Instant now = payment.recordedAt();
    long writtenOffMinor = order.amounts().writtenOffMinor();
    LockedReceipt reversed = verdict.hasReversals() ? locks.lock(payment.id()) : null;
    Receipt receipt = reversed == null ? null : reversed.current();
    List<SqlChange> changes =
        new ArrayList<>(allocations.credit(order, fact, attempt.rule(), arrival, now, receipt));
    if (reversed != null || order.amounts().writtenOffMinor() != writtenOffMinor) {
      bookkeeper.book(reversed == null ? locks.lock(payment.id()) : reversed, arrival);
    } else {
      changes.add(Journal.paymentEntry(payment, order.tenant(), order.reference(), arrival));
    }
    changes.add(history.applying(order.id(), fact, arrival, now));
    holds.releaseUnneeded(order);
    orders.flush();
    orders.write(changes);
    boolean needsView = arrival.door().showsOrder() || order.isManualCapture();
    return new PaymentResult.Applied(
        needsView ? Optional.of(orders.viewPaidBy(order, payment)) : Optional.empty());
  }

  private PaymentResult alreadyPaid(Order order, Verdict verdict, Refusal difference) {
    return new PaymentResult.AlreadyPaid(
        orders.viewPaidBy(order, verdict.payment()), Optional.ofNullable(difference));
  }

  /** Locks the unapplied payment with the attempt's reference, if the order can take it over. */
  private Optional<LockedReceipt> lockUnappliedPayment(
      Attempt attempt, PaymentCase caseIfNew, Verdict verdict) {
    return caseIfNew == PaymentCase.NEW_AND_FITTING && verdict.payment() != null
        ? unapplied.lockForTakeOver(
            verdict.payment(), attempt.order(), attempt.fact(), attempt.arrival().door())
        : Optional.empty();
  }

  private PaymentResult takeOverUnapplied(
      Attempt attempt, LockedReceipt receipt, String paymentId) {
    Order order = attempt.order();
    Arrival arrival = attempt.arrival();
    Payment payment = receipt.payment(paymentId);
    payment.clearResolution();
    payment.correctAmount(attempt.fact().amountMinor());
    String reporter = Objects.requireNonNullElse(arrival.actor(), order.tenant());
    Decision decision = new Decision(reporter, "It was reported as the payment of this order.");
    allocations.allocate(receipt, payment, order, attempt.rule(), decision, arrival);
    bookkeeper.book(receipt, arrival);
    return new PaymentResult.Applied(Optional.of(orders.viewPaidBy(order, payment)));
  }

  /** Keeps a provider's report that was not applied. It may correct an unconfirmed payment. */
  private PaymentResult keepReport(Attempt attempt, PaymentCase caseIfNew, PaymentResult result) {
    Order order = attempt.order();
    PaymentFact fact = attempt.fact();
    PaymentAuthorization hold = attempt.capturedHold();
    Optional<Payment> unconfirmedOfHold =
        hold == null ? Optional.empty() : holds.findUnconfirmedPayment(order, hold);
    PaymentResult kept = unapplied.keep(fact, order, result, unconfirmedOfHold, attempt.arrival());
    if (kept instanceof Refused && caseIfNew != PaymentCase.NEW_AND_FITTING) {
      unapplied.replaceDiscardedReason(
          fact, ((Refused) decide(attempt, new Verdict(caseIfNew, null, false))).refusal());
    }
    if (unconfirmedOfHold.isPresent() && attempt.isPartialCapture()) {
      LockedReceipt receipt = locks.lock(unconfirmedOfHold.get().id());
      allocations.writeOffUncaptured(receipt, order, hold, fact.amountMinor());
    }
    return kept;
  }

  /** Plans an operator's payment. It and any write-off count towards the approval threshold. */
  Plan<PaymentResult> plan(
      Order order,
      PaymentFact fact,
      AmountRule rule,
      Arrival arrival,
      Supplier<PaymentResult> execution) {
    Attempt attempt = new Attempt(order, fact, rule, arrival, null);
    PaymentCase caseIfNew = caseIfNew(attempt);
    Verdict verdict = lookUp(attempt, caseIfNew);
    if (verdict.paymentCase() == PaymentCase.NEW_AND_FITTING
        || lockUnappliedPayment(attempt, caseIfNew, verdict).isPresent()) {
      OrderEffect effect = order.effectOf(fact.amountMinor(), rule);
      long atRiskMinor = fact.amountMinor() + effect.writeOffMinor();
      return Plan.of(order.riskOf(effect, fact.amountMinor(), atRiskMinor), execution);
    }
    // The execution notes the attempt in the order's history.
    return decide(attempt, verdict) instanceof Refused rejected
        ? Plan.rejected(rejected.refusal(), same -> execution.get())
        : Plan.repeated(execution);
  }
}
