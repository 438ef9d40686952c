package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.security.TestedCaller.runAs;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.admin.approval.Approval;
import org.justonce.admin.approval.Approvals;
import org.justonce.admin.approval.DualControl;
import org.justonce.admin.approval.ResultOrApproval;
import org.justonce.admin.approval.TestedApprovalServices;
import org.justonce.correction.Correction;
import org.justonce.correction.CorrectionResult;
import org.justonce.correction.PaymentShare;
import org.justonce.order.PaymentResult;
import org.justonce.order.TestedOrders;
import org.justonce.order.UngatedCommands;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.Reversal;
import org.justonce.refund.RefundRecord;
import org.justonce.refund.RefundView;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;
import org.justonce.simulation.money.Dimensions.Approving;
import org.justonce.simulation.money.Dimensions.Tenants;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.TruePayment;

/**
 * Sends an operator's commands through {@link DualControl}, and has a second person approve them
 * where that is required. A command that is rejected fails the history, unless it is a claim or a
 * try.
 */
final class OperatorCommands {
  /** The corrections, each of which a run must use. */
  enum CorrectionKind {
    PART_PAYMENT,
    MOVE,
    UNAPPLY,
    MERGE,
    WRITE_OFF,
    ASSIGN,
    DISMISS,
    TAKE_BACK,
    END_AS_UNCOLLECTABLE,
    RETURNED_MONEY_STAYS_DUE,
    WRITE_OFF_OF_RETURNED_MONEY
  }

  private static final ApiClient REQUESTER = financeUser("ann", null);
  private static final ApiClient APPROVER = financeUser("ben", null);
  private static final Decision DECISION = new Decision("ann", "checked");

  private final HistoryState state;
  private final DualControl dualControl;
  private final Approvals approvals;
  private final Shortfalls shortfalls;

  OperatorCommands(HistoryState state, TestedApprovalServices services) {
    this.state = state;
    dualControl = services.dualControl();
    approvals = services.approvals();
    shortfalls = new Shortfalls(state, new Books(state));
  }

  private static ApiClient financeUser(String name, String tenant) {
    return new ApiClient(name, tenant, Set.of(Roles.FINANCE), name, "simulated");
  }

  /** Marks an order as paid, which may be rejected or be left waiting for approval. */
  ResultOrApproval<PaymentResult> claim(PaymentFact fact, AmountRule rule, LocalDate day) {
    MarkOrderPaid command = new MarkOrderPaid(fact, rule, DECISION, day);
    return shortfalls.resultOf(rule, () -> runAs(REQUESTER, () -> dualControl.markPaid(command)));
  }

  Approval approveClaim(Approval request, AmountRule rule) {
    return shortfalls.resultOf(rule, () -> approve(request));
  }

  private Approval approve(Approval request) {
    Approval decided = runAs(APPROVER, () -> approvals.approve(request.id()));
    state.log("  a second person approves: " + decided.status());
    return decided;
  }

  void markPaid(Purpose order, TruePayment payment, AmountRule rule) {
    PaymentFact fact =
        new PaymentFact(
            state.providerName(),
            payment.ref,
            state.orderIds.get(order),
            payment.amountMinor(),
            "EUR");
    execute(
        "marks as paid",
        "%s with %d of %s, %s".formatted(order, fact.amountMinor(), payment.ref, rule),
        () -> dualControl.markPaid(new MarkOrderPaid(fact, rule, DECISION, state.dayOf(payment))));
  }

  void apply(PaymentView part, Purpose order, AmountRule rule) {
    ResolvePayment command =
        new ResolvePayment(
            ResolutionAction.APPLY, state.orderIds.get(order), null, rule, List.of(), DECISION);
    shortfalls.follow(
        rule,
        () ->
            execute(
                "applies",
                "%s to %s, %s".formatted(Books.describe(part), order, rule),
                () -> dualControl.resolve(part.id(), command)));
    if (rule == AmountRule.PART_PAYMENT) {
      state.occurred.add(CorrectionKind.PART_PAYMENT);
    }
  }

  void split(PaymentView part, List<PaymentShare> shares) {
    ResolvePayment command =
        new ResolvePayment(
            ResolutionAction.SPLIT, null, null, AmountRule.MUST_FIT, shares, DECISION);
    execute(
        "splits",
        Books.describe(part) + " into " + shares,
        () -> dualControl.resolve(part.id(), command));
  }

  void dismiss(PaymentView part) {
    ResolvePayment command =
        new ResolvePayment(
            ResolutionAction.DISMISS, null, null, AmountRule.MUST_FIT, List.of(), DECISION);
    execute("dismisses", part.id(), () -> dualControl.resolve(part.id(), command));
    state.occurred.add(CorrectionKind.DISMISS);
  }

  void markRefunded(PaymentView part) {
    ResolvePayment command =
        new ResolvePayment(
            ResolutionAction.REFUND, null, null, AmountRule.MUST_FIT, List.of(), DECISION);
    execute(
        "marks as refunded", Books.describe(part), () -> dualControl.resolve(part.id(), command));
  }

  void move(PaymentView part, Purpose order, AmountRule rule) {
    Correction move = new Correction.Move(part.id(), state.orderIds.get(order), rule);
    if (state.scenario.has(Tenants.TWO_TENANTS) && order == Purpose.ORDER_A) {
      ResultOrApproval<CorrectionResult> outcome =
          runAs(financeUser("tom", TestedOrders.TENANT), () -> dualControl.correct(move, DECISION));
      assertThat(outcome.result())
          .as("one tenant's operator cannot take another tenant's money")
          .containsInstanceOf(CorrectionResult.Refused.class);
    }
    shortfalls.follow(
        rule,
        () ->
            correct(
                CorrectionKind.MOVE,
                "%s to %s, %s".formatted(Books.describe(part), order, rule),
                move));
  }

  void unapply(PaymentView part) {
    correct(
        CorrectionKind.UNAPPLY,
        Books.describe(part),
        new Correction.Move(part.id(), null, AmountRule.MUST_FIT));
  }

  void merge(PaymentView part, PaymentView other) {
    correct(
        CorrectionKind.MERGE,
        Books.describe(part) + " and " + Books.describe(other),
        new Correction.Merge(part.id(), other.id()));
  }

  void writeOff(Purpose order) {
    correct(
        CorrectionKind.WRITE_OFF,
        order.name(),
        new Correction.WriteOff(state.orderIds.get(order), false));
  }

  void endAsUncollectable(Purpose order) {
    correct(
        CorrectionKind.END_AS_UNCOLLECTABLE,
        order.name(),
        new Correction.WriteOff(state.orderIds.get(order), true));
  }

  void recordPayment(PaymentFact fact, LocalDate day) {
    MarkOrderPaid command = new MarkOrderPaid(fact, AmountRule.MUST_FIT, DECISION, day);
    execute("records", fact.toString(), () -> dualControl.recordPayment(command));
  }

  void recordRefund(PaymentView part, RefundRecord record) {
    ResolvePayment command =
        new ResolvePayment(
            ResolutionAction.REFUND, null, null, AmountRule.MUST_FIT, List.of(), record, DECISION);
    execute(
        "records a refund of",
        Books.describe(part) + ": " + record.json(),
        () -> dualControl.resolve(part.id(), command));
  }

  void recordResult(String refundId, RefundRecord record) {
    execute(
        "records the result of",
        refundId + ": " + record.json(),
        () -> dualControl.resolveRefund(refundId, record, DECISION));
  }

  void takeBack(String refundId) {
    recordResult(refundId, new RefundRecord(RefundRecord.Outcome.TAKEN_BACK, null));
    state.takenBackIds.add(refundId);
    state.recordedRefunds.put(refundId, false);
    state.occurred.add(CorrectionKind.TAKE_BACK);
  }

  void assign(Reversal reversal, Map<String, Long> amountsByPaymentId) {
    correct(
        CorrectionKind.ASSIGN,
        reversal.reference() + " to " + amountsByPaymentId,
        new Correction.Assign(reversal.id(), amountsByPaymentId));
  }

  void refundUnapplied(PaymentView part) {
    execute(
        "refunds",
        Books.describe(part),
        () -> dualControl.refundUnapplied(part.id(), DECISION, UngatedCommands.newKey()));
  }

  /** Marks a refund as made under the provider's reference, or as failed if that is null. */
  void endRefund(RefundView refund, String refundRef) {
    execute(
        "ends the refund",
        refund.id() + " as " + (refundRef == null ? "failed" : refundRef),
        () ->
            dualControl.resolveRefund(
                refund.id(), UngatedCommands.recordOf(refundRef != null, refundRef), DECISION));
  }

  void tryResolve(PaymentView part, ResolutionAction action, List<PaymentShare> shares) {
    ResolvePayment command =
        new ResolvePayment(action, null, null, AmountRule.MUST_FIT, shares, DECISION);
    attempt(
        "tries to " + action,
        Books.describe(part) + " " + shares,
        () -> dualControl.resolve(part.id(), command));
  }

  void tryCorrect(Correction correction) {
    attempt("tries", correction.toString(), () -> dualControl.correct(correction, DECISION));
  }

  void tryRecord(PaymentFact fact) {
    MarkOrderPaid command = new MarkOrderPaid(fact, AmountRule.MUST_FIT, DECISION, null);
    attempt("tries to record", fact.toString(), () -> dualControl.recordPayment(command));
  }

  private void correct(CorrectionKind kind, String details, Correction correction) {
    execute("corrects by " + kind, details, () -> dualControl.correct(correction, DECISION));
    state.occurred.add(kind);
  }

  private <T> void execute(String verb, String details, Supplier<ResultOrApproval<T>> command) {
    assertThat(attempt(verb, details, command))
        .as("the operator %s without rejection", verb)
        .isEmpty();
  }

  /** Returns the rejection, if any. */
  private <T> Optional<String> attempt(
      String verb, String details, Supplier<ResultOrApproval<T>> command) {
    state.log("the operator " + verb + " " + details);
    ResultOrApproval<T> outcome = runAs(REQUESTER, command);
    Optional<String> rejection =
        outcome.map(
            OperatorCommands::rejectionOf, request -> Optional.ofNullable(approve(request).note()));
    rejection.ifPresent(reason -> state.log("  rejected: " + reason));
    state.occurred.add(
        outcome.approval().isPresent() ? Approving.APPROVED_AT_ONCE : Approving.NO_APPROVALS);
    return rejection;
  }

  /** The result types of the commands share no interface, but name their rejections alike. */
  static Optional<String> rejectionOf(Object result) {
    return Set.of("Refused", "Invalid").contains(result.getClass().getSimpleName())
        ? Optional.of(result.toString())
        : Optional.empty();
  }
}
