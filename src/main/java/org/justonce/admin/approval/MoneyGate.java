package org.justonce.admin.approval;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import org.justonce.admin.AuditLog;
import org.justonce.order.ChangeResult;
import org.justonce.order.PaymentResult;
import org.justonce.order.RefundResult;
import org.justonce.order.ResolutionResult;
import org.justonce.order.value.Stake;
import org.justonce.platform.ProblemException;
import org.justonce.security.ApiClient;
import org.justonce.security.ApprovalThresholds;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditedMoney;
import org.justonce.security.AuditedMoney.Outcome;
import org.justonce.security.CurrentCaller;

/**
 * The one place where an operator's decision about money takes effect. It computes the stake under
 * the lock, demands the second person, and writes the audit entry.
 *
 * <p>Transaction: required; all is in it.
 */
@ApplicationScoped
@Transactional
class MoneyGate {

  private ApprovalThresholds thresholds;
  private ApprovalExposure daily;
  private ApprovalStore approvals;
  private AuditLog audit;

  /** For the container. */
  MoneyGate() {}

  @Inject
  MoneyGate(
      ApprovalThresholds thresholds,
      ApprovalExposure daily,
      ApprovalStore approvals,
      AuditLog audit) {
    this.thresholds = thresholds;
    this.daily = daily;
    this.approvals = approvals;
    this.audit = audit;
  }

  /** Carries the current operator's action out, or stores it for a second person. */
  <T> Guarded<T> submit(MoneyAction<T> action) {
    return submit(action, false);
  }

  /**
   * As {@link #submit(MoneyAction)}; one for which approval is requested waits below the limits
   * too.
   */
  <T> Guarded<T> submit(MoneyAction<T> action, boolean requestsApproval) {
    ApiClient caller = CurrentCaller.get();
    Optional<Stake> stake = action.stake().get();
    if (stake.filter(known -> requestsApproval || needsSecondPerson(caller, known)).isPresent()) {
      return Guarded.waitingFor(
          approvals.waitingFor(action.request().subject()).stream()
              .filter(one -> one.isRepeatedBy(action.request(), caller))
              .filter(one -> one.stake().amountMinor() >= stake.get().minor())
              .findFirst()
              .orElseGet(() -> store(action.request(), stake.get(), caller)));
    }
    T result = carryOut(action, stake);
    if (hasChanged(result) && thresholds.hasDailyLimits()) {
      daily.add(caller, stake.orElseThrow());
    }
    return Guarded.done(result);
  }

  /** An amount that nobody can read may be above any threshold. */
  private boolean needsSecondPerson(ApiClient caller, Stake stake) {
    if (!stake.isKnown()) {
      return thresholds.isOn();
    }
    long minor = stake.minor();
    return minor > 0
        && (thresholds.isExceeded(minor, stake.earlierMinor(), stake.currency())
            || (thresholds.hasDailyLimits()
                && thresholds.isOverDailyLimit(
                    minor, daily.lockAndSum(caller, stake.currency()), stake.currency())));
  }

  /** The most of a stake that the current operator can decide alone now, in minor units. */
  long allowance(Stake stake) {
    long today = thresholds.hasDailyLimits() ? daily.sum(CurrentCaller.get(), stake.currency()) : 0;
    return thresholds.allowance(stake.earlierMinor(), today, stake.currency());
  }

  private Approval store(MoneyRequest request, Stake stake, ApiClient caller) {
    if (caller.isBootstrap()) {
      throw new ProblemException(
          ApprovalProblem.SECOND_PERSON_REQUIRED,
          "The bootstrap key has made the keys of others. Use a key of your own.");
    }
    Approval added =
        approvals.add(
            request,
            new Approval.Stake(stake.orderId(), stake.tenant(), stake.minor(), stake.currency()),
            caller);
    note(added, AuditAction.APPROVAL_REQUESTED, request.reason(), Outcome.WAITING);
    return added;
  }

  /**
   * Carries out what the current operator approves, unless more is at stake than they were shown.
   *
   * @return why it was not carried out; empty if it was
   */
  Optional<String> grant(Approval approval, MoneyAction<?> action) {
    Optional<Stake> stake = action.stake().get();
    Optional<String> failure =
        stake.filter(now -> now.minor() > approval.stake().amountMinor()).isPresent()
            ? Optional.of("More money is at stake than when it was requested.")
            : failureOf(carryOut(action, stake));
    note(
        approval,
        AuditAction.APPROVAL_GRANTED,
        "Requested by "
            + approval.requestedBy()
            + failure.map(why -> ". Not carried out: " + why).orElse(""),
        failure.isEmpty() ? Outcome.DONE : Outcome.FAILED);
    return failure;
  }

  /** Notes that the current operator rejects it. */
  void reject(Approval approval, String reason) {
    note(approval, AuditAction.APPROVAL_REJECTED, reason, Outcome.REJECTED);
  }

  private <T> T carryOut(MoneyAction<T> action, Optional<Stake> stake) {
    T result = action.work().get();
    if (hasChanged(result)) {
      MoneyRequest request = action.request();
      Stake moved =
          stake.orElseThrow(() -> new IllegalStateException(request.kind() + " has no stake"));
      audit.noteMoney(
          action.operator(),
          request.kind().audited(),
          request.subject(),
          request.reason(),
          money(moved.orderId(), moved.amountMinor(), moved.currency(), request.outcome()));
    }
    return result;
  }

  private void note(Approval approval, AuditAction action, String reason, Outcome outcome) {
    Approval.Stake stake = approval.stake();
    audit.noteMoney(
        CurrentCaller.get().name(),
        action,
        approval.id(),
        reason,
        money(stake.orderId(), stake.amountMinor(), stake.currency(), outcome));
  }

  private static AuditedMoney money(String orderId, long minor, String currency, Outcome outcome) {
    return currency.equals(Stake.UNKNOWN)
        ? new AuditedMoney(orderId, null, null, outcome)
        : new AuditedMoney(orderId, minor, currency, outcome);
  }

  /** A result that is not known here counts as a change. */
  private static boolean hasChanged(Object result) {
    return failureOf(result).isEmpty()
        && !(result instanceof RefundResult.DoneBefore)
        && !(result instanceof PaymentResult.AlreadyPaid)
        && !(result instanceof ChangeResult.Changed changed && changed.isRepeat())
        && !(result instanceof ResolutionResult.Resolved resolved && resolved.alreadyResolved());
  }

  private static Optional<String> failureOf(Object result) {
    if (result instanceof RefundResult.Refused rejected) {
      return Optional.of(rejected.refusal().detail());
    }
    if (result instanceof PaymentResult.Refused rejected) {
      return Optional.of(rejected.refusal().detail());
    }
    if (result instanceof ChangeResult.Refused rejected) {
      return Optional.of(rejected.refusal().detail());
    }
    if (result instanceof ResolutionResult.Refused rejected) {
      return Optional.of(rejected.refusal().detail());
    }
    return result instanceof ResolutionResult.Invalid
        ? Optional.of(
            "Reference, amount and currency must be given exactly if the payment is unreadable.")
        : Optional.empty();
  }
}
