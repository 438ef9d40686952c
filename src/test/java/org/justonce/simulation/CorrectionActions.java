package org.justonce.simulation;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.justonce.correction.Correction;
import org.justonce.order.OrderView;
import org.justonce.order.TestedOrders;
import org.justonce.order.query.OrderFilters;
import org.justonce.payment.AmountRule;
import org.justonce.payment.receipt.Receipt;
import org.justonce.security.ApiClient;

/**
 * Simulated operators correct the books at random, and the jobs around receipts and approvals run.
 */
record CorrectionActions(SimulationState state, Operators operators) {

  void correct() {
    ApiClient operator = state.pick(Operators.FINANCE_USERS);
    Correction correction = randomCorrection().orElse(null);
    if (correction == null) {
      return;
    }
    Map<String, Long> before = outstandingByOrder();
    operators.runCommand(
        operator,
        "corrects " + correction,
        () -> 0L,
        () ->
            operators
                .approvalServices
                .dualControl()
                .correct(correction, Operators.decisionBy(operator)));
    Map<String, Long> after = outstandingByOrder();
    // Money that moves between two orders is one decision, so only the larger change counts.
    ToLongFunction<String> change = order -> Math.abs(after.get(order) - before.get(order));
    before.keySet().stream()
        .max(Comparator.comparingLong(change))
        .ifPresent(
            order ->
                operators.fourEyes.recordSoloDecision(
                    operator, "into " + order, change.applyAsLong(order), null));
  }

  private Map<String, Long> outstandingByOrder() {
    Map<String, Long> amounts = new TreeMap<>();
    for (OrderView order :
        state.shop.services.queries.list(
            OrderFilters.ofTenant(TestedOrders.TENANT, null, false), null, 100)) {
      amounts.put(order.id(), order.dueMinor() + order.owedMinor());
    }
    return amounts;
  }

  private Optional<Correction> randomCorrection() {
    return switch (state.random.nextInt(4)) {
      case 0 ->
          pickId("payment WHERE status = 'APPLIED'")
              .map(
                  payment ->
                      new Correction.Move(
                          payment,
                          state.chanceOneIn(3)
                              ? null
                              : state.pickOrder("INVENTORY_RESERVED").orElse(null),
                          state.pick(List.of(AmountRule.values()))));
      case 1 ->
          pickId("payment WHERE claim = 'OPEN'")
              .flatMap(
                  claim ->
                      pickId("payment WHERE door = 'CALLBACK'")
                          .map(report -> new Correction.Merge(report, claim)));
      case 2 ->
          pickId("customer_order WHERE paid_minor IS NOT NULL OR lost_minor > 0")
              .map(order -> new Correction.WriteOff(order, false));
      default ->
          pickId("money_back WHERE unassigned_minor IS NOT NULL").flatMap(this::randomAssignment);
    };
  }

  private Optional<Correction> randomAssignment(String reversalId) {
    Receipt receipt =
        state.shop.services.paymentQueries.receiptOfReversal(reversalId).orElseThrow();
    long amount = receipt.reversal(reversalId).orElseThrow().amountMinor();
    return state
        .pickIfAny(receipt.parts())
        .map(part -> new Correction.Assign(reversalId, Map.of(part.id(), amount)));
  }

  private Optional<String> pickId(String tableAndCondition) {
    return state.pickIfAny(state.queryStrings("SELECT id FROM " + tableAndCondition));
  }

  /** Links a receipt again, which must change nothing, and ends the outdated approval requests. */
  void runJobs() {
    state.log("receipts are linked, and outdated requests end");
    pickId("payment WHERE provider_ref IS NOT NULL").ifPresent(state.shop.services.linker::link);
    state
        .queryStrings("SELECT id FROM approval WHERE status = 'WAITING'")
        .forEach(operators.approvalServices.approvals()::endIfOutdated);
  }
}
