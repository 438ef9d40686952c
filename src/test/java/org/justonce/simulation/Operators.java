package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.security.TestedCaller.runAs;

import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.justonce.admin.ResolvePayment;
import org.justonce.admin.approval.Approval;
import org.justonce.admin.approval.ResultOrApproval;
import org.justonce.admin.approval.TestedApprovalServices;
import org.justonce.business.TenantScope;
import org.justonce.correction.FoundData;
import org.justonce.correction.ResolutionResult;
import org.justonce.node.paging.TimeSlice;
import org.justonce.order.OrderView;
import org.justonce.order.UngatedCommands;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Decision;
import org.justonce.payment.ResolutionAction;
import org.justonce.platform.ProblemException;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundResult;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;

/** Simulated operators' random refunds, approvals, and decisions on payments that fit no order. */
final class Operators {

  private static final ApiClient ANN = client("ann", "ann", Roles.FINANCE);
  static final List<ApiClient> FINANCE_USERS =
      List.of(ANN, ANN, client("anns-key", "ann", Roles.FINANCE), client("ben", "ben", Roles.OPS));
  private static final List<ApiClient> SUPPORT_USERS =
      List.of(ANN, client("sam", "sam", Roles.SUPPORT));
  private static final List<Integer> AMOUNTS = List.of(300, 400, 500, 500, 500, 700, 1300);

  private final SimulationState state;
  final TestedApprovalServices approvalServices;
  final FourEyesInvariant fourEyes;

  /** By approval request id: computes the current amount that the approver must have been shown. */
  private final Map<String, Supplier<Long>> amountsAtRisk = new HashMap<>();

  private int nextReference;

  Operators(SimulationState state, TestedApprovalServices services, FourEyesInvariant fourEyes) {
    this.state = state;
    this.approvalServices = services;
    this.fourEyes = fourEyes;
  }

  private static ApiClient client(String name, String person, String role) {
    return new ApiClient(name, null, Set.of(role), person, "simulated");
  }

  static Decision decisionBy(ApiClient operator) {
    return new Decision(operator.name(), "the customer has called");
  }

  /** Runs a command as the operator. Empty if it needs approval or a provider does not respond. */
  <T> Optional<T> runCommand(
      ApiClient operator,
      String description,
      Supplier<Long> amountAtRisk,
      Supplier<ResultOrApproval<T>> command) {
    try {
      ResultOrApproval<T> outcome = runAs(operator, command);
      outcome.approval().ifPresent(request -> amountsAtRisk.put(request.id(), amountAtRisk));
      state.log(
          "%s %s: %s"
              .formatted(
                  operator.name(),
                  description,
                  outcome.map(done -> done.getClass().getSimpleName(), request -> "waits")));
      return outcome.result();
    } catch (ProblemException e) {
      assertThat(e.problem().type().retryable()).as(e.problem().detail()).isTrue();
      return Optional.empty();
    }
  }

  private static List<Refund> refundsOf(Optional<RefundResult> result) {
    return result.orElse(null) instanceof RefundResult.Accepted accepted
        ? accepted.parts()
        : List.of();
  }

  private void recordRefunds(ApiClient operator, List<Refund> refunds) {
    for (Refund refund : refunds) {
      JsonObject json = refund.view().json();
      String source = json.getString("orderId", json.getString("providerRef"));
      fourEyes.recordSoloDecision(
          operator, "out of " + source, refund.amountMinor(), json.getString("id"));
    }
  }

  void refund() {
    ApiClient operator = state.pick(SUPPORT_USERS);
    long amount = state.pick(AMOUNTS);
    RefundOrder command = new RefundOrder(amount, "goodwill", "O-" + nextReference++, List.of());
    state
        .pickOrder("PAID")
        .map(
            order ->
                runCommand(
                    operator,
                    "refunds " + amount + " of " + order,
                    () -> amount,
                    () -> approvalServices.dualControl().refund(order, command)))
        .ifPresent(result -> recordRefunds(operator, refundsOf(result)));
  }

  void decidePendingRefund() {
    ApiClient operator = state.pick(FINANCE_USERS);
    boolean isRefunded = state.chanceOneIn(3);
    state
        .pickIfAny(
            state.queryStrings(
                "SELECT id FROM refund WHERE status = 'PENDING' AND due_at IS NULL ORDER BY provider_ref, amount_minor"))
        .ifPresent(
            id -> {
              List<Refund> decidedRefunds =
                  refundsOf(
                      runCommand(
                          operator,
                          "ends a refund as " + (isRefunded ? "done" : "failed"),
                          () -> 0L,
                          () ->
                              approvalServices
                                  .dualControl()
                                  .resolveRefund(
                                      id,
                                      UngatedCommands.recordOf(isRefunded, null),
                                      decisionBy(operator))));
              decidedRefunds.forEach(
                  refund -> state.knownFacts.manualRefundOutcomes.put(id, isRefunded));
              recordRefunds(operator, decidedRefunds);
            });
  }

  void resolveAPayment() {
    state
        .pickIfAny(
            state.queryStrings(
                "SELECT id FROM payment WHERE status = 'UNAPPLIED' ORDER BY provider_ref, recorded_at"))
        .map(id -> state.shop.services.paymentQueries.find(id).orElseThrow().json())
        .ifPresent(payment -> resolve(state.pick(FINANCE_USERS), payment));
  }

  private void resolve(ApiClient operator, JsonObject payment) {
    String id = payment.getString("id");
    String ref = payment.getString("providerRef", "an unreadable payment");
    long amount = payment.getInt("amountMinor", TestedShop.ORDER_TOTAL);
    switch (state.random.nextInt(8)) {
      case 0, 1 ->
          refundsOf(
                  runCommand(
                      operator,
                      "has " + ref + " refunded",
                      () -> 0L,
                      () ->
                          approvalServices
                              .dualControl()
                              .refundUnapplied(id, decisionBy(operator), UngatedCommands.newKey())))
              .forEach(
                  refund ->
                      fourEyes.recordSoloDecision(
                          operator,
                          thresholdScopeOf(payment),
                          refund.amountMinor(),
                          refund.view().id()));
      case 2, 3 -> {
        ResolutionAction action =
            state.chanceOneIn(2) ? ResolutionAction.REFUND : ResolutionAction.DISMISS;
        ResolvePayment command =
            new ResolvePayment(
                action, null, null, AmountRule.MUST_FIT, List.of(), decisionBy(operator));
        if (isResolved(
            runCommand(
                operator,
                "ends " + ref + " by " + action,
                () -> 0L,
                () -> approvalServices.dualControl().resolve(id, command)))) {
          fourEyes.recordSoloDecision(operator, thresholdScopeOf(payment), amount, null);
        }
      }
      default ->
          Optional.ofNullable(payment.getString("claimedOrderId", null))
              .filter(claimedId -> state.orders.contains(claimedId) && dueMinor(claimedId) > 0)
              .filter(claimedId -> !state.chanceOneIn(4))
              .or(() -> state.pickOrder("INVENTORY_RESERVED"))
              .ifPresent(order -> apply(operator, payment, order));
    }
  }

  private String thresholdScopeOf(JsonObject payment) {
    String claimedId = payment.getString("formerOrderId", payment.getString("claimedOrderId", ""));
    boolean exists =
        !state.queryStrings("SELECT id FROM customer_order WHERE id = ?", claimedId).isEmpty();
    return "out of " + (exists ? claimedId : payment.getString("id"));
  }

  long dueMinor(String order) {
    Optional<OrderView> found = state.shop.services.queries.find(TenantScope.ALL, order);
    return found.map(view -> view.dueMinor() + view.owedMinor()).orElse(0L);
  }

  static boolean isResolved(Optional<ResolutionResult> result) {
    return result.orElse(null) instanceof ResolutionResult.Resolved resolved
        && !resolved.alreadyResolved();
  }

  private void apply(ApiClient operator, JsonObject payment, String order) {
    boolean acceptsDifference = state.chanceOneIn(2);
    FoundData manualData =
        payment.isNull("amountMinor")
            ? new FoundData("manual-" + nextReference++, state.pick(AMOUNTS), "EUR")
            : null;
    String ref = manualData == null ? payment.getString("providerRef") : manualData.providerRef();
    long amount = manualData == null ? payment.getInt("amountMinor") : manualData.amountMinor();
    boolean isReported =
        state.ledgers.payments().contains(new ProviderLedgers.ReceivedPayment(ref, order, amount))
            || (order.equals(payment.getString("claimedOrderId", null)) && ref.startsWith("gift-"));
    // The amount that the order is credited with beyond what a provider has reported for it.
    Supplier<Long> unreportedCredit =
        () -> {
          long refundedMinor =
              state.ledgers.paidMinor(ref) == amount
                  ? state.knownFacts.knownRefundedMinor(state.ledgers, ref, "")
                  : 0;
          long credit =
              acceptsDifference && refundedMinor == 0
                  ? dueMinor(order)
                  : Math.min(amount, dueMinor(order));
          if (acceptsDifference
              && refundedMinor > 0
              && (amount > dueMinor(order) || !allowsPartialPayments(order))) {
            credit = dueMinor(order);
          }
          return Math.max(0, credit - (isReported ? Math.max(0, amount - refundedMinor) : 0));
        };
    long creditBefore = unreportedCredit.get();
    ResolvePayment command =
        new ResolvePayment(
            ResolutionAction.APPLY,
            order,
            manualData,
            UngatedCommands.ruleOf(acceptsDifference),
            List.of(),
            decisionBy(operator));
    if (isResolved(
        runCommand(
            operator,
            "applies %s of %d to %s%s"
                .formatted(ref, amount, order, acceptsDifference ? " with any difference" : ""),
            unreportedCredit,
            () -> approvalServices.dualControl().resolve(payment.getString("id"), command)))) {
      fourEyes.recordSoloDecision(operator, "into " + order, creditBefore, null);
    }
  }

  private boolean allowsPartialPayments(String order) {
    return state
        .queryStrings("SELECT partial_payments FROM customer_order WHERE id = ?", order)
        .contains("1");
  }

  void approveOrRejectRequest() {
    ApiClient operator = state.pick(List.of(ANN, FINANCE_USERS.get(3), FINANCE_USERS.get(3)));
    state
        .pickIfAny(
            approvalServices
                .store()
                .page(TenantScope.ALL, Approval.Status.WAITING, TimeSlice.oldestFirst(null), 100))
        .ifPresent(request -> decideOn(operator, request));
  }

  private void decideOn(ApiClient operator, Approval request) {
    String description = request.request().kind() + " of " + request.stake().amountMinor();
    if (state.chanceOneIn(8)) {
      state.log(operator.name() + " rejects " + description);
      runAs(operator, () -> approvalServices.approvals().reject(request.id(), "no"));
      return;
    }
    long amountAtRisk = amountsAtRisk.get(request.id()).get();
    String targetId = request.request().targetId();
    String statusSql =
        "SELECT status FROM refund WHERE id = ? UNION SELECT status FROM payment WHERE id = ?";
    List<String> before = state.queryStrings(statusSql, targetId, targetId);
    try {
      Approval.Status status =
          runAs(operator, () -> approvalServices.approvals().approve(request.id())).status();
      state.log(operator.name() + " approves " + description + ": " + status);
      List<String> after = state.queryStrings(statusSql, targetId, targetId);
      if (status == Approval.Status.APPROVED && (before.isEmpty() || !after.equals(before))) {
        fourEyes.checkApproval(operator, request, amountAtRisk);
        if (before.contains("PENDING")) {
          state.knownFacts.manualRefundOutcomes.put(targetId, after.contains("DONE"));
        }
      }
    } catch (ProblemException e) {
      assertThat(request.requesterId()).as(e.problem().detail()).isEqualTo(operator.person());
    }
  }

  void reconcileRandomOrder() {
    state
        .pickIfAny(state.orders)
        .ifPresent(
            order -> {
              state.log("an operator asks the provider about " + order);
              state.shop.onDemandLookups.reconcileOrder(order);
            });
  }
}
