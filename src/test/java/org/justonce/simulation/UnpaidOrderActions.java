package org.justonce.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.admin.approval.DualControl;
import org.justonce.correction.PaymentShare;
import org.justonce.order.ChangeResult;
import org.justonce.order.PaymentResult;
import org.justonce.order.UngatedCommands;
import org.justonce.order.command.CapturePayment;
import org.justonce.payment.AmountRule;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ResolutionAction;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.security.ApiClient;

/** Simulated operators mark unpaid orders paid, cancel or capture them, or split a payment. */
final class UnpaidOrderActions {

  private final SimulationState state;
  private final Operators operators;
  private final DualControl dualControl;
  private int nextReference;

  UnpaidOrderActions(SimulationState state, Operators operators) {
    this.state = state;
    this.operators = operators;
    this.dualControl = operators.approvalServices.dualControl();
  }

  private static boolean isChanged(Optional<ChangeResult> result) {
    return result.orElse(null) instanceof ChangeResult.Changed changed && !changed.isRepeat();
  }

  void markPaid() {
    ApiClient operator = state.pick(Operators.FINANCE_USERS);
    long amount = state.pick(List.of(300, 400, 500, 500, 500, 700, 1300));
    boolean acceptsDifference = state.chanceOneIn(4);
    state
        .pickOrder("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              PaymentFact fact =
                  new PaymentFact("bank", "booked-" + nextReference++, order, amount, "EUR");
              Supplier<Long> credit =
                  () -> acceptsDifference ? Math.max(amount, operators.dueMinor(order)) : amount;
              long creditBefore = credit.get();
              operators
                  .runCommand(
                      operator,
                      "books %d for %s%s"
                          .formatted(
                              amount, order, acceptsDifference ? " with any difference" : ""),
                      credit,
                      () ->
                          dualControl.markPaid(
                              new MarkOrderPaid(
                                  fact,
                                  UngatedCommands.ruleOf(acceptsDifference),
                                  Operators.decisionBy(operator))))
                  .filter(PaymentResult.Applied.class::isInstance)
                  .ifPresent(
                      done ->
                          operators.fourEyes.recordSoloDecision(
                              operator, "into " + order, creditBefore, null));
            });
  }

  void cancel() {
    ApiClient operator = state.pick(Operators.FINANCE_USERS);
    state
        .pickOrder("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              long due = operators.dueMinor(order);
              if (isChanged(
                  operators.runCommand(
                      operator,
                      "cancels " + order,
                      () -> operators.dueMinor(order),
                      () -> dualControl.cancel(order, Operators.decisionBy(operator))))) {
                operators.fourEyes.recordSoloDecision(operator, "into " + order, due, null);
              }
            });
  }

  /** Captures a card authorization. The approval threshold applies to the uncaptured amount. */
  void capture() {
    ApiClient operator = state.pick(Operators.FINANCE_USERS);
    long amount = state.pick(HoldActions.CAPTURE_AMOUNTS);
    long uncapturedMinor = TestedShop.ORDER_TOTAL - amount;
    state
        .pickHeldOrder()
        .ifPresent(
            order -> {
              if (isChanged(
                  operators.runCommand(
                      operator,
                      "captures " + amount + " of " + order,
                      () -> uncapturedMinor,
                      () ->
                          dualControl.capture(
                              order,
                              new CapturePayment(amount),
                              Operators.decisionBy(operator))))) {
                operators.fourEyes.recordSoloDecision(
                    operator, "off capture " + nextReference++, uncapturedMinor, null);
              }
            });
  }

  void split() {
    ApiClient operator = state.pick(Operators.FINANCE_USERS);
    List<PaymentShare> shares =
        Stream.of(state.pickOrder("INVENTORY_RESERVED"), state.pickOrder("INVENTORY_RESERVED"))
            .flatMap(Optional::stream)
            .distinct()
            .map(
                order ->
                    new PaymentShare(
                        order,
                        state.pick(List.of(150, 200, 350)),
                        UngatedCommands.ruleOf(state.chanceOneIn(4))))
            .toList();
    Optional<String> payment =
        state.pickIfAny(
            state.queryStrings(
                "SELECT id FROM payment WHERE status = 'UNAPPLIED' ORDER BY provider_ref, recorded_at"));
    if (shares.isEmpty() || payment.isEmpty()) {
      return;
    }
    Map<String, Long> creditsByOrder = creditsByOrder(shares);
    ResolvePayment command =
        new ResolvePayment(
            ResolutionAction.SPLIT,
            null,
            null,
            AmountRule.MUST_FIT,
            shares,
            Operators.decisionBy(operator));
    if (Operators.isResolved(
        operators.runCommand(
            operator,
            "splits a payment into " + shares,
            () -> creditsByOrder(shares).values().stream().mapToLong(Long::longValue).sum(),
            () -> dualControl.resolve(payment.get(), command)))) {
      creditsByOrder.forEach(
          (order, credit) ->
              operators.fourEyes.recordSoloDecision(operator, "into " + order, credit, null));
    }
  }

  private Map<String, Long> creditsByOrder(List<PaymentShare> shares) {
    return shares.stream()
        .collect(
            Collectors.toMap(
                PaymentShare::orderId,
                share ->
                    Math.max(
                        share.amountMinor(),
                        share.rule() == AmountRule.ACCEPT_DIFFERENCE
                            ? operators.dueMinor(share.orderId())
                            : 0)));
  }
}
