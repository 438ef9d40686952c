package org.justonce.correction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.security.TestedCaller.runAs;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.admin.approval.Approval;
import org.justonce.admin.approval.Confirmation;
import org.justonce.admin.approval.DualControl;
import org.justonce.admin.approval.PlanPreview;
import org.justonce.admin.approval.ResultOrApproval;
import org.justonce.admin.approval.TestedApprovalServices;
import org.justonce.admin.approval.Unconfirmed;
import org.justonce.console.orders.PlanWording;
import org.justonce.order.MoneyFixture;
import org.justonce.order.TestedOrders;
import org.justonce.order.UngatedCommands;
import org.justonce.payment.AmountRule;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.refund.RefundOrder;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;

/** Tests that a command which needs confirmation shows its plan, and carries out only that plan. */
class ConfirmedPlansTest extends MoneyFixture {

  private static final ApiClient ANN = finance("ann", null);
  private static final ApiClient BEN = finance("ben", null);

  private TestedApprovalServices gate;

  private interface Command extends Function<DualControl, ResultOrApproval<?>> {}

  @BeforeEach
  void requireApprovalAbove500OrADailyTotalOf600() {
    gate =
        TestedApprovalServices.of(
            shop.services, shop.providers, shop.onDemandLookups, "5 EUR", "6 EUR");
  }

  @Test
  void aSplitShowsEachOrderItsWriteOffAndTheRemainderToBothPeople() {
    String first = invoice(700);
    String second = invoice(900);
    String third = invoice(300);
    Command split =
        split(
            transfer("tx", "INV", 900),
            new PaymentShare(first, 700, AmountRule.MUST_FIT),
            new PaymentShare(second, 100, AmountRule.ACCEPT_DIFFERENCE),
            new PaymentShare(third, 60, AmountRule.PART_PAYMENT));

    PlanPreview plan = plan(split);
    Approval request = confirm(split, plan).approval().orElseThrow();
    PlanPreview toApprove = planOfApproving(request, "");

    assertThat(List.of(plan, toApprove))
        .map(ConfirmedPlansTest::figures)
        .containsOnly(
            "900 | Due before 700, Gets 700, Stays due 0 | Due before 900, Gets 100, Written off 800, Stays due 0"
                + " | Due before 300, Gets 60, Stays due 240 | remainder 40");
    assertThat(figures(request.preview()))
        .isEqualTo(
            "900 | Due before 700, Gets 700 | Due before 900, Gets 100, Written off 800 | Due before 300, Gets 60 | remainder 40");
    assertThat(List.of(plan.needsApproval(), toApprove.needsApproval()))
        .containsExactly(true, false);
    assertThat(request.json().getInt("amountMinor")).isEqualTo(1700);
    assertThat(books(second)).isEqualTo("OPEN due 900");

    approve(request, toApprove.fingerprint());

    assertThat(List.of(books(second), books(third)))
        .containsExactly("PAID paid 100 writtenOff 800", "OPEN paid 60 due 240");
    assertThat(waitingAmounts()).containsExactly("40");
  }

  @Test
  void planningLeavesNoTraceWhetherTheCommandIsAllowedNeedsApprovalIsRejectedOrRepeats() {
    String order = invoice(1000, true);
    Command done = pay(order, "done", 10);
    confirm(done, plan(done));
    List<String> before = rowCounts();

    assertThat(List.of(plan(pay(order, "small", 100)), plan(pay(order, "large", 900))))
        .map(PlanPreview::needsApproval)
        .containsExactly(false, true);
    assertThat(rejectionOf(submit(ANN, pay(order, "too much", 1001), "")))
        .startsWith("The amount due is €9.90");
    assertThat(rejectionOf(submit(ANN, done, ""))).isEqualTo("This was already done.");

    assertThat(rowCounts()).isEqualTo(before);
  }

  @Test
  void aConfirmationDoesNotCoverAPlanThatHasChanged() {
    String order = invoice(100, true);
    transfer("first", order, 20);
    Command writeOff = correction(new Correction.WriteOff(order, false));
    PlanPreview shown = plan(writeOff);
    transfer("second", order, 30);

    PlanPreview current = planAfterConfirming(writeOff, shown.fingerprint());

    assertThat(figures(current)).isEqualTo("50 | Due before 50, Written off 50, Stays due 0");
    assertThat(books(order)).isEqualTo("OPEN paid 50 due 50");
    confirm(writeOff, current);
    assertThat(confirm(writeOff, current).result()).as("the form is sent twice").isPresent();
    assertThat(books(order)).isEqualTo("PAID paid 50 writtenOff 50");
  }

  @Test
  void aConfirmationDoesNotCoverOtherFields() {
    String order = invoice(100);

    planAfterConfirming(pay(order, "other", 100), plan(pay(order, "shown", 100)).fingerprint());

    assertThat(books(order)).isEqualTo("OPEN due 100");
  }

  @Test
  void aConfirmationToActAtOnceRequestsNoApprovalAfterTheDailyLimitIsUsedUp() {
    Command first = pay(invoice(400), "first", 400);
    Command second = pay(invoice(400), "second", 400);
    PlanPreview shown = plan(second);
    confirm(first, plan(first));

    assertThat(shown.needsApproval()).isFalse();
    assertThat(planAfterConfirming(second, shown.fingerprint()).needsApproval()).isTrue();
    assertThat(shop.services.queryStrings("SELECT id FROM approval")).isEmpty();
  }

  @Test
  void anApproverConfirmsThePlanAndARequestThatIsOutdatedMeanwhileEnds() {
    String order = invoice(2000, true);
    Command payment = pay(order, "statement", 600);
    Approval request = confirm(payment, plan(payment)).approval().orElseThrow();
    PlanPreview shown = planOfApproving(request, "");
    assertThat(figures(shown)).isEqualTo("600 | Due before 2000, Gets 600, Stays due 1400");

    transfer("first", order, 100);
    approve(request, shown.fingerprint());

    assertThat(gate.store().find(request.id()))
        .map(Approval::status)
        .contains(Approval.Status.FAILED);
    assertThat(books(order)).isEqualTo("OPEN paid 100 due 1900");
  }

  @Test
  void aLatePaymentShowsTheWriteOffThatItTakesBackAndAnExcessShowsAsOverpayment() {
    String order = invoice(100);
    tryApply(transfer("tx", order, 90), order, AmountRule.ACCEPT_DIFFERENCE);
    MarkOrderPaid excess =
        new MarkOrderPaid(
            new PaymentFact(BANK, "excess", invoice(10), 25, "EUR"),
            AmountRule.ACCEPT_DIFFERENCE,
            DECISION);

    assertThat(figures(plan(pay(order, "late", 4))))
        .isEqualTo("4 | Gets 4, Write-off taken back 4, Stays due 0");
    assertThat(figures(plan(commands -> commands.markPaid(excess))))
        .isEqualTo("25 | Due before 10, Gets 25, Overpaid by 15, Stays due 0");
  }

  @Test
  void aMoveShowsWhatBothOrdersAreDueAfterwards() {
    String wrong = invoice(100);
    String payment = transfer("tx", wrong, 90);
    tryApply(payment, wrong, AmountRule.ACCEPT_DIFFERENCE);
    String loss = "90 | Loses 90, Write-off taken back 10, Stays due 100 | ";

    assertThat(
            figures(
                plan(
                    correction(
                        new Correction.Move(payment, invoice(120), AmountRule.PART_PAYMENT)))))
        .isEqualTo(loss + "Due before 120, Gets 90, Stays due 30");
    assertThat(figures(plan(correction(new Correction.Move(payment, null, AmountRule.MUST_FIT)))))
        .isEqualTo(loss + "remainder 90");
  }

  @Test
  void aMergeShowsTheProvidersExcessOrShortfall() {
    String order = invoice(100);
    recordByShop("claim", order, 100);
    String claim = paymentId("claim");

    assertThat(figures(plan(correction(new Correction.Merge(claim, transfer("more", order, 130))))))
        .isEqualTo("130 | remainder 30");
    assertThat(figures(plan(correction(new Correction.Merge(claim, transfer("less", order, 70))))))
        .isEqualTo("100 | Loses 30, Stays due 30");
  }

  @Test
  void aCancellationShowsTheInstalmentThatBecomesUnapplied() {
    String order = invoice(100, true);
    transfer("tx", order, 40);

    assertThat(figures(plan(commands -> commands.cancel(order, DECISION))))
        .isEqualTo("100 | Due before 60, Loses 40, Stays due 0 | remainder 40");
  }

  @Test
  void aRefundMakesNothingDueAndNamesEarlierRefunds() {
    String order = invoice(100);
    transfer("tx", order, 100);
    report(Change.REFUNDED, "re", order, 10);

    assertThat(
            figures(
                plan(
                    commands ->
                        commands.refund(order, new RefundOrder(30, "goodwill", "R-1", List.of())))))
        .isEqualTo("30 | Refunded or disputed before 10, Refund 30");
  }

  @Test
  void theRefundOfAnUnappliedPaymentShowsWhatIsLeftOfIt() {
    String payment = transfer("tx", "INV", 100);
    report(Change.REFUNDED, "re", null, 30);

    assertThat(
            figures(
                plan(
                    commands ->
                        commands.refundUnapplied(payment, DECISION, UngatedCommands.newKey()))))
        .isEqualTo("70");
  }

  @Test
  void aPlanThatMovesALostDisputeDoesNotSayWhatStaysDue() {
    String order = invoice(100, true);
    String payment = transfer("tx", order, 60);
    report(Change.DISPUTE_LOST, "dp", order, 20);

    assertThat(figures(plan(correction(new Correction.Move(payment, null, AmountRule.MUST_FIT)))))
        .isEqualTo("60 | Due before 60, Refunded or disputed before 20, Loses 60 | remainder 40");
  }

  @Test
  void aPlanThatMovesARefundOfAnOpenOrderDoesNotSayWhatStaysDue() {
    String order = invoice(100, true);
    String payment = transfer("tx", order, 60);
    report(Change.REFUNDED, "re", order, 20);
    Correction move = new Correction.Move(payment, invoice(100), AmountRule.PART_PAYMENT);

    assertThat(figures(plan(correction(move))))
        .contains("Loses 60", "Gets 60")
        .doesNotContain("Stays due");
  }

  @Test
  void applyingAPartlyRefundedPaymentShowsWhatIsWrittenOff() {
    String payment = transfer("tx", "INV", 100);
    report(Change.REFUNDED, "re", null, 40);
    ResolvePayment apply =
        new ResolvePayment(
            ResolutionAction.APPLY,
            invoice(100),
            null,
            AmountRule.ACCEPT_DIFFERENCE,
            List.of(),
            DECISION);

    assertThat(figures(plan(commands -> commands.resolve(payment, apply))))
        .isEqualTo(
            "100 | Due before 100, Gets 100, Of that, refunded or disputed 40, Written off 40, Stays due 0");
  }

  @Test
  void anAssignmentShowsEachOrdersShare() {
    List<String> orders = splitTransfer(150, 100, 50);
    report(Change.REFUNDED, "re", orders.get(0), 30);
    String otherPart = receipt().allocationOf(orders.get(1)).orElseThrow().id();

    assertThat(
            figures(
                plan(
                    correction(
                        new Correction.Assign(
                            receipt().reversals().get(0).id(), Map.of(otherPart, 30L))))))
        .contains(
            "| Refunded or disputed before 30, No longer refunded or disputed 30",
            "| Refunded or disputed 30");
  }

  @Test
  void aTenantsOperatorGetsNoPlanWithAnotherTenantsOrder() {
    String order = invoice(100);
    String payment = transfer("tx", "INV", 100);
    ApiClient stranger = finance("sue", "initech");
    Command split = split(payment, new PaymentShare(order, 100, AmountRule.MUST_FIT));
    Command cancel = commands -> commands.cancel(order, DECISION);

    assertThat(submit(stranger, split, "").result())
        .get()
        .isInstanceOf(ResolutionResult.Refused.class);
    assertThat(Stream.of(stranger, finance("sam", TestedOrders.TENANT)))
        .map(caller -> previewOf(submit(caller, cancel, "")).orders().size())
        .containsExactly(0, 1);
  }

  private static ApiClient finance(String name, String tenant) {
    return new ApiClient(name, tenant, Set.of(Roles.FINANCE), name, "test");
  }

  private static Command pay(String order, String reference, long amountMinor) {
    PaymentFact payment = new PaymentFact(BANK, reference, order, amountMinor, "EUR");
    return commands -> commands.markPaid(new MarkOrderPaid(payment, AmountRule.MUST_FIT, DECISION));
  }

  private static Command correction(Correction correction) {
    return commands -> commands.correct(correction, DECISION);
  }

  private static Command split(String payment, PaymentShare... shares) {
    return commands ->
        commands.resolve(
            payment,
            new ResolvePayment(
                ResolutionAction.SPLIT,
                null,
                null,
                AmountRule.MUST_FIT,
                List.of(shares),
                DECISION));
  }

  private ResultOrApproval<?> submit(ApiClient caller, Command command, String fingerprint) {
    return runAs(
        caller, () -> command.apply(gate.dualControl().requiring(Confirmation.of(fingerprint))));
  }

  private ResultOrApproval<?> confirm(Command command, PlanPreview plan) {
    return submit(ANN, command, plan.fingerprint());
  }

  private PlanPreview plan(Command command) {
    return planAfterConfirming(command, "");
  }

  private PlanPreview planAfterConfirming(Command command, String fingerprint) {
    return previewOf(submit(ANN, command, fingerprint));
  }

  private ResultOrApproval<Approval> approve(Approval request, String fingerprint) {
    return runAs(BEN, () -> gate.approvals().approve(request.id(), Confirmation.of(fingerprint)));
  }

  private PlanPreview planOfApproving(Approval request, String fingerprint) {
    return previewOf(approve(request, fingerprint));
  }

  private static PlanPreview previewOf(ResultOrApproval<?> outcome) {
    return (PlanPreview) outcome.unconfirmed().orElseThrow();
  }

  private static String rejectionOf(ResultOrApproval<?> outcome) {
    return ((Unconfirmed.Rejected) outcome.unconfirmed().orElseThrow()).refusal().detail();
  }

  private List<String> rowCounts() {
    return Stream.of(
            "payment",
            "order_history",
            "order_note",
            "audit_entry",
            "approval",
            "daily_stake WHERE id <> 'lock'",
            "outbox")
        .map(table -> table + shop.services.queryStrings("SELECT COUNT(*) FROM " + table))
        .toList();
  }

  /** The plan's amount, each order's figures as the console labels them, and any remainder. */
  private static String figures(PlanPreview plan) {
    return plan.amountMinor()
        + plan.orders().stream()
            .map(
                line ->
                    new PlanWording()
                        .figures(plan, line).stream()
                            .map(figure -> figure.label() + " " + figure.amountMinor())
                            .collect(Collectors.joining(", ", " | ", "")))
            .collect(Collectors.joining())
        + (plan.remainderMinor() == 0 ? "" : " | remainder " + plan.remainderMinor());
  }
}
