package org.justonce.order;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.accounting.journal.Journal;
import org.justonce.business.Refusal;
import org.justonce.container.NodeSingleton;
import org.justonce.order.PaymentResult.Refused;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.hold.PaymentAuthorization;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.Receipt;
import org.justonce.platform.SqlChange;
import org.justonce.sql.StoredInstant;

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
   * @param receipt that row's receipt, if the case has needed its lock; otherwise null
   */
  private record Verdict(PaymentCase paymentCase, Payment payment, LockedReceipt receipt) {

    /** What has gone back of a payment that an operator takes over. It pays nothing. */
    long returnedMinor(Attempt attempt) {
      return receipt != null && attempt.arrival().door() == Door.OPERATOR
          ? receipt.current().returnedMinor(payment.id())
          : 0;
    }
  }

  @Inject
  OrderSettlement {}

  /** Applies or rejects a payment, and notes the attempt in the order's history. */
  PaymentResult settle(Order order, PaymentFact fact, Arrival arrival, AmountRule rule) {
    PaymentAuthorization capturedHold = holds.recordCapture(order, fact, arrival.door());
    Attempt attempt = new Attempt(order, fact, rule, arrival, capturedHold);
    PaymentCase caseIfNew = caseIfNew(attempt);
    PaymentResult result = decide(attempt, insertOrLookUp(attempt, caseIfNew));
    if (result instanceof PaymentResult.Applied) {
      return result;
    }
    if (arrival.door().isFromProvider()) {
      result = keepProvidersMoney(attempt, result);
      if (result instanceof Refused && caseIfNew != PaymentCase.NEW_AND_FITTING) {
        explainDiscardedPayment(attempt, caseIfNew);
      }
    }
    history.attempted(order.id(), fact, arrival, result);
    return result;
  }

  /** The result of each case. After a rejection, {@link #settle} keeps a provider's money. */
  private PaymentResult decide(Attempt attempt, Verdict verdict) {
    Order order = attempt.order();
    PaymentFact fact = attempt.fact();
    Door channel = attempt.arrival().door();
    return switch (verdict.paymentCase()) {
      case NEW_AND_FITTING -> apply(attempt, verdict);
      case UNAPPLIED_AND_FITTING -> takeOver(attempt, verdict);
      case UNAPPLIED_AND_REVERSED ->
          new Refused(
              PaymentProblem.reversed(
                  fact.amountMinor(), fact.currency(), verdict.returnedMinor(attempt)));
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
      bookkeeper.updateBalanceIfReversed(order);
    }
    return PaymentCase.ofNew(order, attempt.fact(), attempt.rule(), channel);
  }

  /**
   * Inserts a payment that fits. The unique indexes tell whether it is new, without a lookup. Its
   * receipt is locked only if a refund or dispute has arrived before it.
   */
  private Verdict insertOrLookUp(Attempt attempt, PaymentCase caseIfNew) {
    if (caseIfNew != PaymentCase.NEW_AND_FITTING) {
      return lookUp(attempt, caseIfNew).orElse(new Verdict(caseIfNew, null, null));
    }
    Optional<PaymentStore.NewPayment> inserted =
        payments.tryInsertApplied(attempt.fact(), attempt.arrival().door(), StoredInstant.now());
    if (inserted.isEmpty()) {
      // If it is not found, the order has this reference from another provider.
      return lookUp(attempt, caseIfNew)
          .orElse(new Verdict(PaymentCase.REFERENCE_USED_ELSEWHERE, null, null));
    }
    Payment payment = inserted.get().payment();
    LockedReceipt receipt = inserted.get().hasReversals() ? locks.lock(payment.id()) : null;
    return new Verdict(caseIfNew, payment, receipt);
  }

  /** The case of an attempt whose provider and reference are recorded; empty if they are not. */
  private Optional<Verdict> lookUp(Attempt attempt, PaymentCase caseIfNew) {
    Order order = attempt.order();
    PaymentFact fact = attempt.fact();
    Optional<Payment> found = payments.find(fact);
    return found
        .filter(any -> caseIfNew == PaymentCase.NEW_AND_FITTING)
        .flatMap(row -> unapplied.lockForTakeOver(row, order, fact, attempt.arrival().door()))
        .map(receipt -> verdictOfTakeOver(attempt, found.get(), receipt))
        .or(
            () ->
                found.map(row -> new Verdict(PaymentCase.ofRecorded(order, fact, row), row, null)));
  }

  private static Verdict verdictOfTakeOver(Attempt attempt, Payment row, LockedReceipt receipt) {
    Verdict fitting = new Verdict(PaymentCase.UNAPPLIED_AND_FITTING, row, receipt);
    long returnedMinor = fitting.returnedMinor(attempt);
    if (returnedMinor == 0) {
      return fitting;
    }
    if (attempt.rule() == AmountRule.MUST_FIT) {
      return new Verdict(PaymentCase.UNAPPLIED_AND_REVERSED, row, receipt);
    }
    PaymentFact left = attempt.fact().withAmount(row.amountMinor() - returnedMinor);
    PaymentCase caseOfLeft =
        PaymentCase.ofNew(attempt.order(), left, attempt.rule(), Door.OPERATOR);
    return caseOfLeft == PaymentCase.NEW_AND_FITTING
        ? fitting
        : new Verdict(caseOfLeft, row, receipt);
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
    LockedReceipt reversed = verdict.receipt();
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

  private PaymentResult takeOver(Attempt attempt, Verdict verdict) {
    LockedReceipt receipt = verdict.receipt();
    Order order = attempt.order();
    Arrival arrival = attempt.arrival();
    Payment payment = receipt.payment(verdict.payment().id());
    long returnedMinor = verdict.returnedMinor(attempt);
    receipt.recordAgain(payment, attempt.fact().amountMinor());
    String reporter = Objects.requireNonNullElse(arrival.actor(), order.tenant());
    Decision decision = new Decision(reporter, "It was reported as the payment of this order.");
    allocations.allocate(receipt, payment, returnedMinor, order, attempt.rule(), decision, arrival);
    bookkeeper.book(receipt, arrival);
    return new PaymentResult.Applied(Optional.of(orders.viewPaidBy(order, payment)));
  }

  /** Keeps a provider's report that was not applied. It may correct an unconfirmed payment. */
  private PaymentResult keepProvidersMoney(Attempt attempt, PaymentResult result) {
    Order order = attempt.order();
    PaymentFact fact = attempt.fact();
    PaymentAuthorization hold = attempt.capturedHold();
    Optional<Payment> unconfirmedOfHold =
        hold == null ? Optional.empty() : holds.findUnconfirmedPayment(order, hold);
    PaymentResult kept = unapplied.keep(fact, order, result, unconfirmedOfHold, attempt.arrival());
    if (unconfirmedOfHold.isPresent() && attempt.isPartialCapture()) {
      LockedReceipt receipt = locks.lock(unconfirmedOfHold.get().id());
      allocations.writeOffUncaptured(receipt, order, hold, fact.amountMinor());
    }
    return kept;
  }

  /**
   * An unapplied payment from a discarded dead letter only says "discarded". If its provider now
   * reports it again, it gets the reason for which the order would reject it as a new payment.
   */
  private void explainDiscardedPayment(Attempt attempt, PaymentCase caseIfNew) {
    if (decide(attempt, new Verdict(caseIfNew, null, null)) instanceof Refused rejected) {
      unapplied.replaceDiscardedReason(attempt.fact(), rejected.refusal());
    }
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
    Verdict verdict = lookUp(attempt, caseIfNew).orElse(new Verdict(caseIfNew, null, null));
    if (verdict.paymentCase() == PaymentCase.NEW_AND_FITTING
        || verdict.paymentCase() == PaymentCase.UNAPPLIED_AND_FITTING) {
      OrderEffect effect = order.effectOf(fact.amountMinor(), verdict.returnedMinor(attempt), rule);
      long atRiskMinor = Math.max(fact.amountMinor(), effect.netMinor() + effect.writeOffMinor());
      return Plan.of(order.riskOf(effect, fact.amountMinor(), atRiskMinor), execution);
    }
    // The execution notes the attempt in the order's history.
    return decide(attempt, verdict) instanceof Refused rejected
        ? Plan.rejected(rejected.refusal(), same -> execution.get())
        : Plan.repeated(execution);
  }
}
