package org.justonce.admin.approval;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import org.justonce.admin.AuditLog;
import org.justonce.business.Refusal;
import org.justonce.order.OrderProblem;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.Plan;
import org.justonce.order.plan.PlanResult;
import org.justonce.order.query.OrderQueries;
import org.justonce.order.query.PaymentQueries;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.refund.RefundKey;
import org.justonce.security.ApiClient;
import org.justonce.security.ApprovalThresholds;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditedMoney;
import org.justonce.security.AuditedMoney.Outcome;
import org.justonce.security.CurrentCaller;

/**
 * The only place that executes operators' money commands. It has each command planned under its
 * locks, compares the plan with what the operator has confirmed, requires approval above the
 * limits, and writes the audit entry.
 *
 * <p>Transaction: required; the command and its audit entry commit together.
 */
@ApplicationScoped
@Transactional
class ApprovalGate {

  private ApprovalThresholds thresholds;
  private DailyLimitStore dailyTotals;
  private ApprovalStore approvals;
  private AuditLog audit;
  private EarlierDecisions earlierDecisions;
  private PlanPreviews previews;
  private BalanceCheck balances;

  /** For the container. */
  ApprovalGate() {}

  @Inject
  ApprovalGate(
      ApprovalThresholds thresholds,
      DailyLimitStore dailyTotals,
      ApprovalStore approvals,
      AuditLog audit,
      Database database,
      OrderQueries orders,
      PaymentQueries payments) {
    this.balances = new BalanceCheck(payments);
    this.earlierDecisions = new EarlierDecisions(database);
    this.previews = new PlanPreviews(orders, payments);
    this.thresholds = thresholds;
    this.dailyTotals = dailyTotals;
    this.approvals = approvals;
    this.audit = audit;
  }

  /** Executes the current operator's action, or stores it for a second person's approval. */
  <T extends PlanResult> ResultOrApproval<T> submit(
      MoneyAction<T> action, Confirmation confirmation) {
    ApiClient caller = CurrentCaller.get();
    Plan<T> plan = action.planner().get();
    Optional<MoneyAtRisk> risk = plan.risk();
    Optional<Approval> withSameKey = risk.flatMap(_ -> approvals.findByKeyOf(action.request()));
    if (withSameKey.isPresent()) {
      return ResultOrApproval.waitingFor(requireWaitingRetry(withSameKey.get(), action.request()));
    }
    boolean needsApproval =
        risk.filter(known -> needsSecondPerson(caller, known, action.request().targetId()))
            .isPresent();
    if (needsApproval && caller.isBootstrap()) { // The initial admin key identifies no person.
      throw new ProblemException(
          ApprovalProblem.SECOND_PERSON_REQUIRED,
          "The bootstrap key has made the keys of others. Use a key of your own.");
    }
    Optional<Unconfirmed> unconfirmed =
        compare(confirmation, action.request(), plan, needsApproval);
    if (unconfirmed.isPresent()) {
      return ResultOrApproval.stoppedAs(unconfirmed.get());
    }
    if (needsApproval) {
      return ResultOrApproval.waitingFor(
          approvals.findWaiting(action.request().targetId()).stream()
              .filter(earlier -> earlier.isRepeatedBy(action.request()))
              .filter(earlier -> balances.whyOutdated(earlier, plan).isEmpty())
              .findFirst()
              .orElseGet(() -> requestApproval(action.request(), risk.get(), caller)));
    }
    T result = execute(action, plan);
    if (result.tookEffect() && thresholds.hasDailyLimits()) {
      dailyTotals.add(caller, risk.orElseThrow());
    }
    return ResultOrApproval.done(result);
  }

  /** A key gets one decision, even if a retry would need no approval, as on the next day. */
  private static Approval requireWaitingRetry(Approval approval, MoneyRequest retry) {
    MoneyRequest first = approval.request();
    if (!first.hasCommandOf(retry) || !first.reason().equals(retry.reason())) {
      throw new ProblemException(RefundKey.REUSED.problem(), RefundKey.REUSED.detail());
    }
    if (approval.status() != Approval.Status.WAITING) {
      throw new ProblemException(
          ApprovalProblem.APPROVAL_STATE_CONFLICT,
          "This refund has asked for approval before, and the request %s is %s."
              .formatted(approval.id(), approval.status()));
    }
    return approval;
  }

  /** Returns what keeps the plan from being executed; empty if it is the confirmed one. */
  private Optional<Unconfirmed> compare(
      Confirmation confirmation, MoneyRequest request, Plan<?> plan, boolean needsApproval) {
    if (!confirmation.isRequired()) {
      return Optional.empty();
    }
    if (plan.risk().isPresent()) {
      PlanPreview preview = previews.of(request, plan.risk().get(), needsApproval);
      return preview.fingerprint().equals(confirmation.fingerprint())
          ? Optional.empty()
          : Optional.of(preview);
    }
    // Executing a rejection or a repeat may note the attempt in the order's history. That is right
    // only for a confirmation that was sent twice.
    Refusal repeat = new Refusal(OrderProblem.ORDER_STATE_CONFLICT, "This was already done.");
    return plan.rejection()
        .or(() -> confirmation.fingerprint().isEmpty() ? Optional.of(repeat) : Optional.empty())
        .map(Unconfirmed.Rejected::new);
  }

  /**
   * Takes the locks of a requested action, and compares its plan with what the approver saw. An
   * outdated request needs no confirmation, because approving it only ends it.
   */
  Optional<Unconfirmed> compare(
      Confirmation confirmation, Approval approval, MoneyAction<?> action) {
    Plan<?> plan = action.planner().get();
    return balances.whyOutdated(approval, plan).isPresent()
        ? Optional.empty()
        : compare(confirmation, action.request(), plan, false);
  }

  /** A payment whose amount could not be parsed counts as above every threshold. */
  private boolean needsSecondPerson(ApiClient caller, MoneyAtRisk risk, String targetId) {
    if (!risk.isAmountKnown()) {
      return thresholds.isEnabled();
    }
    long minor = risk.atRiskMinor();
    return minor > 0
        && (thresholds.isExceeded(minor, earlierDecisions.sumMinor(risk, targetId), risk.currency())
            || (thresholds.hasDailyLimits()
                && thresholds.isOverDailyLimit(
                    minor, dailyTotals.lockAndSum(caller, risk.currency()), risk.currency())));
  }

  private Approval requestApproval(MoneyRequest request, MoneyAtRisk risk, ApiClient caller) {
    Approval added =
        approvals.add(
            previews.of(request, risk, true), risk, balances.balancesOf(request, risk), caller);
    auditApproval(added, AuditAction.APPROVAL_REQUESTED, request.reason(), Outcome.WAITING);
    return added;
  }

  /**
   * Executes an approved action, unless its plan is no longer the one that was shown.
   *
   * @return the reason why the action was not executed; empty on success
   */
  <T extends PlanResult> Optional<String> executeApproved(
      Approval approval, MoneyAction<T> action) {
    Plan<T> plan = action.planner().get();
    Optional<String> failure =
        balances.whyOutdated(approval, plan).or(() -> failureOf(execute(action, plan)));
    auditApproval(
        approval,
        AuditAction.APPROVAL_GRANTED,
        "Requested by "
            + approval.requestedBy()
            + failure.map(why -> ". Not carried out: " + why).orElse(""),
        failure.isEmpty() ? Outcome.DONE : Outcome.FAILED);
    return failure;
  }

  /** Returns why a waiting request can no longer be carried out, if so, and audits its end. */
  Optional<String> auditIfOutdated(Approval approval, MoneyAction<?> action) {
    Optional<String> reason = balances.whyOutdated(approval, action.planner().get());
    reason.ifPresent(
        why -> auditApproval(approval, AuditAction.APPROVAL_REJECTED, why, Outcome.FAILED));
    return reason;
  }

  /** Writes the audit entry for the current operator's rejection of a request. */
  void auditRejection(Approval approval, String reason) {
    auditApproval(approval, AuditAction.APPROVAL_REJECTED, reason, Outcome.REJECTED);
  }

  private <T extends PlanResult> T execute(MoneyAction<T> action, Plan<T> plan) {
    T result = plan.execute();
    if (result.tookEffect()) {
      MoneyRequest request = action.request();
      MoneyAtRisk moved =
          plan.risk()
              .orElseThrow(() -> new IllegalStateException(request.kind() + " has no stake"));
      audit.recordMoneyDecision(
          action.operator(),
          request.kind().auditAction(),
          request.targetId(),
          request.reason(),
          auditedAmount(
              moved.orderId(), moved.amountMinor(), moved.currency(), request.auditOutcome()));
    }
    return result;
  }

  private void auditApproval(
      Approval approval, AuditAction action, String reason, Outcome outcome) {
    Approval.Stake risk = approval.stake();
    audit.recordMoneyDecision(
        CurrentCaller.find().map(ApiClient::name).orElse(Approval.SYSTEM),
        action,
        approval.id(),
        reason,
        auditedAmount(risk.orderId(), risk.amountMinor(), risk.currency(), outcome));
  }

  private static AuditedMoney auditedAmount(
      String orderId, long minor, String currency, Outcome outcome) {
    return currency.equals(MoneyAtRisk.UNKNOWN_CURRENCY)
        ? new AuditedMoney(orderId, null, null, outcome)
        : new AuditedMoney(orderId, minor, currency, outcome);
  }

  private static Optional<String> failureOf(PlanResult result) {
    return result instanceof Refusal.Result rejected
        ? Optional.of(rejected.refusal().detail())
        : Optional.empty();
  }
}
