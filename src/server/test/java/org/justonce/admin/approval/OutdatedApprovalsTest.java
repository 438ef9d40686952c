package org.justonce.admin.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.security.TestedCaller.runAs;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.order.MoneyFixture;
import org.justonce.order.UngatedCommands;
import org.justonce.payment.AmountRule;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundRecord;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;

/** Tests that a waiting request ends when the balance of its order or payment changes. */
class OutdatedApprovalsTest extends MoneyFixture {

  /** How much of the balance the release that has stored a request kept with it. */
  enum Release {
    CURRENT,
    WITH_ORDER_BALANCES,
    WITHOUT_BALANCES
  }

  /** Who looks at the request next. */
  enum Channel {
    API,
    CONSOLE,
    JOB
  }

  private TestedApprovalServices gate;

  @BeforeEach
  void requireApprovalAbove500() {
    gate =
        TestedApprovalServices.of(
            shop.services, shop.providers, shop.onDemandLookups, "5 EUR", null);
  }

  /** Of an order of 1000, a second refund of 600 would be too high. */
  @ParameterizedTest
  @CsvSource({
    "API, REFUNDED, 2000",
    "API, REFUND_PENDING, 2000",
    "CONSOLE, REFUNDED, 2000",
    "CONSOLE, REFUNDED, 1000",
    "JOB, REFUNDED, 2000",
    "JOB, REFUNDED, 1000"
  })
  void aRequestToRefundEndsWhenAColleagueMakesTheRefundAtTheProvider(
      Channel channel, Change change, long totalMinor) {
    String order = paidOrder(totalMinor);
    Approval request = requestRefund(order);

    report(change, "re", order, 600);

    assertThat(statusAfter(channel, request)).isEqualTo(Approval.Status.FAILED);
    assertThat(refundIds()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aRequestOfAnyReleaseToRefundAnOrderEndsAfterARefund(Release release) {
    String order = paidOrder(2000);
    Approval request = storedBy(release, requestRefund(order));

    report(Change.REFUNDED, "re", order, 600);

    assertThat(statusAfter(Channel.API, request)).isEqualTo(Approval.Status.FAILED);
  }

  @ParameterizedTest
  @EnumSource
  void aRefundThatIsNotAssignedToAnOrderYetEndsTheRequestToo(Release release) {
    String order = splitTransfer(4000, 2000, 2000).get(0);
    Approval request = storedBy(release, requestRefund(order));

    report(Change.REFUNDED, "re", null, 600);

    assertThat(books(order)).isEqualTo("PAID paid 2000");
    assertThat(statusAfter(Channel.API, request)).isEqualTo(Approval.Status.FAILED);
  }

  @ParameterizedTest
  @EnumSource
  void requestsAboutAnUnappliedPaymentEndWhenAPartOfItIsRefunded(Release release) {
    List<Approval> requests = requestsAboutAnUnappliedPayment(release);

    report(Change.REFUNDED, "re", null, 700);

    assertThat(requests)
        .map(request -> statusAfter(Channel.JOB, request))
        .containsOnly(Approval.Status.FAILED);
  }

  @ParameterizedTest
  @EnumSource
  void requestsOfAnyReleaseHoldWhileNothingChanges(Release release) {
    List<Approval> requests = requestsAboutAnUnappliedPayment(release);
    String order = invoice(2000);
    transfer("other", order, 2000);
    Approval ofOrder = storedBy(release, requestRefund(order));

    assertThat(requests)
        .map(request -> statusAfter(Channel.JOB, request))
        .containsOnly(Approval.Status.WAITING);
    assertThat(List.of(requests.get(0), ofOrder))
        .map(request -> statusAfter(Channel.API, request))
        .containsOnly(Approval.Status.APPROVED);
  }

  @ParameterizedTest
  @EnumSource
  void aRequestForTheRestOfAPaymentEndsWhenTheRestGrows(Release release) {
    String payment = transfer("tx", "INV", 2000);
    report(Change.REFUNDED, "re", null, 700);
    Approval request =
        request(commands -> commands.refundUnapplied(payment, DECISION, UngatedCommands.newKey()));
    storedBy(release, request);

    report(Change.REFUND_FAILED, "re", null, 700);

    // The oldest requests showed the approver the whole payment.
    assertThat(statusAfter(Channel.API, request))
        .isEqualTo(
            release == Release.WITHOUT_BALANCES
                ? Approval.Status.APPROVED
                : Approval.Status.FAILED);
  }

  @ParameterizedTest
  @EnumSource
  void aRequestToMarkAsPaidEndsWhenAnInstalmentArrives(Release release) {
    String order = invoice(2000, true);
    Approval request = storedBy(release, requestPayment(order, "statement"));

    transfer("tx", order, 600);

    assertThat(statusAfter(Channel.API, request)).isEqualTo(Approval.Status.FAILED);
  }

  @Test
  void aRequestEndsWhenItsOwnPaymentIsReported() {
    String order = invoice(2000, true);
    Approval request = requestPayment(order, "tx");

    transfer("tx", order, 600);

    assertThat(statusAfter(Channel.JOB, request)).isEqualTo(Approval.Status.FAILED);
  }

  @Test
  void aRequestOutlastsTheSuccessOfARefundThatWasPendingBeforeIt() {
    String order = paidOrder(2000);
    tryRefund(order, 100);
    Approval request = requestRefund(order);

    sendRefunds();

    assertThat(books(order)).isEqualTo("PAID paid 2000 refunded 100");
    assertThat(statusAfter(Channel.API, request)).isEqualTo(Approval.Status.APPROVED);
  }

  private String paidOrder(long totalMinor) {
    String order = invoice(totalMinor);
    transfer("tx", order, totalMinor);
    return order;
  }

  private List<Approval> requestsAboutAnUnappliedPayment(Release release) {
    String payment = transfer("tx", "INV", 2000);
    RefundRecord record =
        new RefundRecord(RefundRecord.Outcome.DONE, "house", "T-1", 600L, null, false);
    return List.of(
        storedBy(
            release,
            request(
                commands -> commands.refundUnapplied(payment, DECISION, UngatedCommands.newKey()))),
        storedBy(release, request(commands -> commands.resolve(payment, markRefunded(record)))),
        storedBy(release, request(commands -> commands.resolve(payment, markRefunded(null)))));
  }

  private static ResolvePayment markRefunded(RefundRecord record) {
    return new ResolvePayment(
        ResolutionAction.REFUND, null, null, AmountRule.MUST_FIT, List.of(), record, DECISION);
  }

  private Approval requestRefund(String order) {
    return request(
        commands -> commands.refund(order, new RefundOrder(600, "goodwill", "R-1", List.of())));
  }

  private Approval requestPayment(String order, String reference) {
    PaymentFact payment = new PaymentFact(BANK, reference, order, 600, "EUR");
    return request(
        commands -> commands.markPaid(new MarkOrderPaid(payment, AmountRule.MUST_FIT, DECISION)));
  }

  private Approval request(Function<DualControl, ResultOrApproval<?>> command) {
    return runAs(finance("ann"), () -> command.apply(gate.dualControl())).approval().orElseThrow();
  }

  /** Removes from the stored request what the release did not write. */
  private Approval storedBy(Release release, Approval request) {
    if (release == Release.WITHOUT_BALANCES) {
      shop.clock.database.execute(
          "DELETE FROM approval_plan WHERE approval_id = '" + request.id() + "'");
    } else if (release == Release.WITH_ORDER_BALANCES) {
      shop.clock.database.execute(
          """
          UPDATE approval_plan SET plan = '{"effects":%s,"movedMinor":%d,"remainderMinor":0}' WHERE approval_id = '%s'"""
              .formatted(
                  request.json().get("effects"), request.stake().movedMinor(), request.id()));
    }
    return request;
  }

  private Approval.Status statusAfter(Channel channel, Approval request) {
    String id = request.id();
    switch (channel) {
      case API -> runAs(finance("ben"), () -> gate.approvals().approve(id));
      case CONSOLE ->
          runAs(finance("ben"), () -> gate.approvals().approve(id, Confirmation.of("")));
      case JOB -> gate.approvals().endIfOutdated(id);
    }
    return gate.store().find(id).orElseThrow().status();
  }

  private static ApiClient finance(String name) {
    return new ApiClient(name, null, Set.of(Roles.FINANCE), name, "test");
  }
}
