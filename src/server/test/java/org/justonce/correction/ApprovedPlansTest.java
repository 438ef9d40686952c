package org.justonce.correction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.security.TestedCaller.runAs;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.admin.approval.Approval;
import org.justonce.admin.approval.TestedApprovalServices;
import org.justonce.order.MoneyFixture;
import org.justonce.order.TestedOrders;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.OrderEffect;
import org.justonce.payment.AmountRule;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundRecord;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;

/** Tests which corrections need approval, and that an approval holds only for its plan. */
class ApprovedPlansTest extends MoneyFixture {

  private TestedApprovalServices gate;

  @BeforeEach
  void requireApprovalAbove500() {
    gate =
        TestedApprovalServices.of(
            shop.services, shop.providers, shop.onDemandLookups, "5 EUR", null);
  }

  @Test
  void anApprovalEndsWithItsOrder() {
    String order = invoice(1000);
    Approval request = requestPayment(order, "statement", 1000, AmountRule.MUST_FIT);
    shop.cancel(order);

    gate.approvals().endIfOutdated(request.id());

    assertThat(gate.store().findWaiting(order)).isEmpty();
  }

  @Test
  void approvingOneInstalmentEndsTheRequestsForTheOthers() {
    String order = invoice(2000, true);
    List<Approval> requests =
        Stream.of("first", "second", "third")
            .map(reference -> requestPayment(order, reference, 600, AmountRule.MUST_FIT))
            .toList();

    assertThat(requests)
        .map(this::approve)
        .containsExactly(Approval.Status.APPROVED, Approval.Status.FAILED, Approval.Status.FAILED);
  }

  @ParameterizedTest
  @CsvSource({
    "MUST_FIT,          600,  100",
    "MUST_FIT,          600,  600",
    "MUST_FIT,          600,  1401",
    "ACCEPT_DIFFERENCE, 600,  100",
    "ACCEPT_DIFFERENCE, 600,  600",
    "ACCEPT_DIFFERENCE, 600,  1401",
    "ACCEPT_DIFFERENCE, 2100, 100"
  })
  void anInstalmentEndsARequestEvenIfThatStillFits(
      AmountRule rule, long requestedMinor, long arrivedMinor) {
    String order = invoice(2000, true);
    Approval request = requestPayment(order, "statement", requestedMinor, rule);

    transfer("tx", order, arrivedMinor);

    assertThat(approve(request)).isEqualTo(Approval.Status.FAILED);
    assertThat(books(order)).containsPattern("paid " + arrivedMinor + "\\b");
  }

  @ParameterizedTest
  @ValueSource(longs = {100, 600, 1500})
  void aRequestWithoutStoredEffectsFollowsTheSameRules(long arrivedMinor) {
    String order = invoice(2000, true);
    Approval request = requestPayment(order, "statement", 600, AmountRule.ACCEPT_DIFFERENCE);
    shop.clock.database.execute("DELETE FROM approval_plan");

    transfer("tx", order, arrivedMinor);

    assertThat(approve(request)).isEqualTo(Approval.Status.FAILED);
  }

  @Test
  void anInstalmentEndsARequestToCancel() {
    String order = invoice(2000, true);
    Approval request =
        runAs(finance("ann"), () -> gate.dualControl().cancel(order, DECISION))
            .approval()
            .orElseThrow();

    transfer("tx", order, 100);

    assertThat(approve(request)).isEqualTo(Approval.Status.FAILED);
  }

  @Test
  void anApprovalThatShowedNoOrderChangesNone() {
    List<String> payments = List.of(transfer("tx", "INV", 900), transfer("second", "INV", 900));
    shop.clock.database.execute("UPDATE payment SET tenant = 'acme'");
    Approval request = submit(new Correction.Merge(payments.get(0), payments.get(1))).orElseThrow();
    payments.forEach(payment -> tryApply(payment, invoice(900), AmountRule.MUST_FIT));

    assertThat(approve(request)).isEqualTo(Approval.Status.FAILED);
    assertThat(request.stake().tenant()).isEqualTo("acme");
  }

  @Test
  void anAssignmentAmongUnappliedPaymentsBelongsToTheirTenant() {
    transfer("tx", "INV", 900);
    report(Change.REFUNDED, "re", null, 600);
    transfer("tx", "INV-2", 800);
    shop.clock.database.execute("UPDATE payment SET tenant = 'acme'");
    Receipt receipt = receipt();
    Correction assignment =
        new Correction.Assign(
            receipt.reversals().get(0).id(), Map.of(receipt.parts().get(1).id(), 600L));

    assertThat(submit(assignment).orElseThrow().stake().tenant()).isEqualTo("acme");
  }

  @Test
  void onePersonCannotPutBackAPaymentThatWasTakenOffItsOrder() {
    String order = invoice(9000);
    recordByShop("tx", order, 9000);
    approve(submit(new Correction.Move(paymentId("tx"), null, AmountRule.MUST_FIT)).orElseThrow());

    assertThat(
            shop.services
                .transactions
                .commit(
                    () ->
                        shop.services.resolutions.planApplying(
                            paymentId("tx"), order, null, AmountRule.MUST_FIT, DECISION))
                .risk())
        .map(MoneyAtRisk::atRiskMinor)
        .contains(9000L);
  }

  @Test
  void anAcceptedShortfallAndAWriteOffAddUpTowardsTheThreshold() {
    String order = invoice(900);
    tryApply(transfer("tx", order, 450), order, AmountRule.ACCEPT_DIFFERENCE);
    report(Change.DISPUTE_LOST, "dp", null, 450);

    assertThat(submit(new Correction.WriteOff(order, false))).isPresent();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void applyingAPaymentStillCountsOnceItIsTakenOffTheOrder(boolean isAppliedByOperator) {
    String order = invoice(2000, true);
    String payment = transfer("tx", isAppliedByOperator ? "unknown" : order, 200);
    if (isAppliedByOperator) {
      tryApply(payment, order, AmountRule.MUST_FIT);
    }
    assertThat(submit(new Correction.Move(payment, null, AmountRule.MUST_FIT))).isEmpty();
    String other = transfer("other", invoice(300), 300);

    assertThat(submit(new Correction.Move(other, order, AmountRule.MUST_FIT)).isPresent())
        .isEqualTo(isAppliedByOperator);
  }

  @Test
  void anotherTenantsOperatorCorrectsNothing() {
    String order = invoice(100, true);
    String payment = transfer("tx", order, 40);
    ApiClient stranger = new ApiClient("ann", "initech", Set.of(Roles.FINANCE), "ann", "test");

    for (Correction correction :
        List.<Correction>of(
            new Correction.Merge(payment, transfer("second", order, 40)),
            new Correction.Move(payment, null, AmountRule.MUST_FIT),
            new Correction.WriteOff(order, false))) {
      assertThat(runAs(stranger, () -> gate.dualControl().correct(correction, DECISION)).approval())
          .isEmpty();
      assertThat(books(order)).isEqualTo("OPEN paid 80 due 20");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anApprovalEndsWhenItsOrderChanges(boolean isEndedByTheJob) {
    String order = invoice(1000, true);
    MarkOrderPaid command =
        new MarkOrderPaid(
            new PaymentFact(BANK, "statement", order, 980, "EUR"),
            AmountRule.ACCEPT_DIFFERENCE,
            DECISION);
    Approval request =
        runAs(finance("ann"), () -> gate.dualControl().markPaid(command)).approval().orElseThrow();
    gate.approvals().endIfOutdated(request.id());
    assertThat(gate.store().findWaiting(order))
        .flatExtracting(Approval::effects)
        .containsExactly(new OrderEffect(order, TestedOrders.TENANT, 1000, 0, 980, 0, 20));

    transfer("tx", order, 980);
    if (isEndedByTheJob) {
      gate.approvals().endIfOutdated(request.id());
    } else {
      runAs(finance("ben"), () -> gate.approvals().approve(request.id()));
    }

    assertThat(gate.store().find(request.id()))
        .map(Approval::status)
        .contains(Approval.Status.FAILED);
    assertThat(books(order)).isEqualTo("OPEN paid 980 due 20");
  }

  @Test
  void mergesOfOneOrdersPaymentsAddUpTowardsTheThreshold() {
    String order = invoice(1000);
    String kept = transfer("tx", order, 400);
    assertThat(List.of(transfer("second", order, 400), transfer("third", order, 400)))
        .map(
            payment ->
                runAs(
                        finance("ann"),
                        () ->
                            gate.dualControl()
                                .correct(new Correction.Merge(payment, kept), DECISION))
                    .approval()
                    .isPresent())
        .containsExactly(false, true);
  }

  @Test
  void aRefundThatIsPendingAtTheProviderCountsLikeOneThatHasSucceeded() {
    String order = invoice(2000);
    transfer("tx", order, 2000);
    RefundOrder refund = new RefundOrder(600, "broken", "R-1", List.of());
    Approval request =
        runAs(finance("ann"), () -> gate.dualControl().refund(order, refund))
            .approval()
            .orElseThrow();

    report(Change.REFUND_PENDING, "re", null, 600);

    assertThat(shop.services.queries.pendingRefundMinor(order)).isEqualTo(600);
    assertThat(approve(request)).isEqualTo(Approval.Status.FAILED);
  }

  @Test
  void recordedRefundsAndTakingThemBackAddUpTowardsTheThreshold() {
    String order = invoice(2000);
    String payment = transfer("tx", order, 2000);
    Function<String, Optional<Approval>> record =
        reference -> {
          RefundRecord refund =
              new RefundRecord(
                  RefundRecord.Outcome.DONE, "house", reference, 300L, LocalDate.EPOCH, false);
          ResolvePayment command =
              new ResolvePayment(
                  ResolutionAction.REFUND,
                  null,
                  null,
                  AmountRule.MUST_FIT,
                  List.of(),
                  refund,
                  DECISION);
          return runAs(finance("ann"), () -> gate.dualControl().resolve(payment, command))
              .approval();
        };

    assertThat(record.apply("T-1")).isEmpty();
    assertThat(approve(record.apply("T-2").orElseThrow())).isEqualTo(Approval.Status.APPROVED);
    assertThat(books(order)).isEqualTo("PAID paid 2000 refunded 600");

    RefundRecord takeBack = new RefundRecord(RefundRecord.Outcome.TAKEN_BACK, null);
    Approval request =
        runAs(
                finance("ann"),
                () -> gate.dualControl().resolveRefund(refundIds().get(0), takeBack, DECISION))
            .approval()
            .orElseThrow();
    assertThat(approve(request)).isEqualTo(Approval.Status.APPROVED);
    assertThat(books(order)).isEqualTo("PAID paid 2000 refunded 300");
  }

  @Test
  void aPaymentWithoutAnOrderAndAnUncollectableInvoiceWaitForApproval() {
    MarkOrderPaid payment =
        new MarkOrderPaid(
            new PaymentFact(BANK, "tx", null, 501, "EUR"), AmountRule.MUST_FIT, DECISION);
    Approval ofPayment =
        runAs(finance("ann"), () -> gate.dualControl().recordPayment(payment))
            .approval()
            .orElseThrow();
    String order = invoice(501);
    Approval ofInvoice = submit(new Correction.WriteOff(order, true)).orElseThrow();
    assertThat(waitingAmounts()).isEmpty();

    assertThat(List.of(ofPayment, ofInvoice))
        .map(this::approve)
        .containsOnly(Approval.Status.APPROVED);

    assertThat(paymentId("tx")).isEqualTo(ofPayment.request().targetId());
    assertThat(books(order)).isEqualTo("CANCELLED writtenOff 501");
  }

  @Test
  void aStoredRequestWhoseKindEndsWithAPlusCanBeApproved() {
    String order = invoice(2000);
    transfer("tx", order, 2000);
    bank.rejectedAmounts.add(600);
    tryRefund(order, 600);
    sendRefunds();
    RefundRecord byBank =
        new RefundRecord(RefundRecord.Outcome.DONE, "house", null, null, null, false);
    List<Approval> requests =
        List.of(
            submit(new Correction.WriteOff(invoice(501), true)).orElseThrow(),
            runAs(
                    finance("ann"),
                    () -> gate.dualControl().resolveRefund(refundIds().get(0), byBank, DECISION))
                .approval()
                .orElseThrow());
    assertThat(shop.services.queryStrings("SELECT kind FROM approval ORDER BY id"))
        .containsExactly("WRITE_OFF", "MARK_REFUND_DONE");
    shop.clock.database.execute("UPDATE approval SET kind = kind || '+'");

    assertThat(requests).map(this::approve).containsOnly(Approval.Status.APPROVED);
  }

  private static ApiClient finance(String name) {
    return new ApiClient(name, null, Set.of(Roles.FINANCE), name, "test");
  }

  private Optional<Approval> submit(Correction correction) {
    return runAs(finance("ann"), () -> gate.dualControl().correct(correction, DECISION)).approval();
  }

  private Approval requestPayment(String order, String reference, long amount, AmountRule rule) {
    MarkOrderPaid command =
        new MarkOrderPaid(new PaymentFact(BANK, reference, order, amount, "EUR"), rule, DECISION);
    return runAs(finance("ann"), () -> gate.dualControl().markPaid(command))
        .approval()
        .orElseThrow();
  }

  private Approval.Status approve(Approval request) {
    runAs(finance("ben"), () -> gate.approvals().approve(request.id()));
    return gate.store().find(request.id()).orElseThrow().status();
  }
}
