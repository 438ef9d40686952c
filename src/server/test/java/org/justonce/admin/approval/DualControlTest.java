package org.justonce.admin.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.security.TestedCaller.runAs;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.business.TenantScope;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.OnEachDatabase.BeforeDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.order.TestedOrders;
import org.justonce.order.UngatedCommands;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ResolutionAction;
import org.justonce.platform.ProblemException;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.reconcile.OnDemandLookups;
import org.justonce.refund.RefundOrder;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;
import org.justonce.sql.Identifiers;

/** Tests second-person approval above 5.00 EUR, on a 20.00 order that accepts partial payments. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class DualControlTest {
  private static final ApiClient ANN = operator("ann", "ann", Roles.FINANCE);
  private static final ApiClient BEN = operator("ben", "ben", Roles.FINANCE);
  private static final Decision DECISION = new Decision("ann", "goodwill");

  private static final OnDemandLookups WITHOUT_LOOKUPS =
      new OnDemandLookups() {
        @Override
        public boolean isPendingAtProvider(String refundId) {
          return false;
        }
      };

  @AutoClose private final Rivals threads = new Rivals();
  private TestedOrders shop;
  private DualControl dualControl;
  private Approvals approvals;
  private String order;

  private static ApiClient operator(String name, String person, String role) {
    return new ApiClient(name, null, Set.of(role), person, "test");
  }

  @BeforeDatabase
  void createServices(TestDatabase database) {
    shop = new TestedOrders(database);
    TestedApprovalServices services = servicesWith("5 EUR", null);
    dualControl = services.dualControl();
    approvals = services.approvals();
  }

  private TestedApprovalServices servicesWith(String threshold, String dailyLimit) {
    return TestedApprovalServices.of(
        shop, new PaymentProviders(), WITHOUT_LOOKUPS, threshold, dailyLimit);
  }

  @BeforeEach
  void placeOrder() {
    order = shop.placeOrder(shop.createProduct(20), 20, true);
  }

  private PaymentFact bankPayment(long amount) {
    return new PaymentFact("bank", Identifiers.next(), order, amount, "EUR");
  }

  private String receivePaymentAndGetId(long amount) {
    PaymentFact fact = bankPayment(amount);
    shop.orders.markPaid(TenantScope.ALL, fact, new Arrival(Door.QUEUE, "delivery", "{}"));
    return shop.queryStrings("SELECT id FROM payment WHERE provider_ref = ?", fact.providerRef())
        .get(0);
  }

  private Optional<String> submitForApprovalId(Supplier<ResultOrApproval<?>> command) {
    return runAs(ANN, command).approval().map(Approval::id);
  }

  /** Requests a refund as Ann. Returns the id of the approval request, if approval is needed. */
  private Optional<String> refund(long amount, String reference) {
    return submitForApprovalId(
        () -> dualControl.refund(order, new RefundOrder(amount, "goodwill", reference, List.of())));
  }

  private Approval.Status approve(ApiClient approver, Optional<String> id) {
    return runAs(approver, () -> approvals.approve(id.orElseThrow())).status();
  }

  private List<String> refundAmounts() {
    return shop.queryStrings("SELECT amount_minor FROM refund WHERE order_id = ?", order);
  }

  @Test
  void concurrentRequestsAndApprovalsRefundOnceAndAuditBothPeople() {
    receivePaymentAndGetId(2000);
    List<Optional<String>> requests = threads.race(4, () -> refund(600, "R-1"));
    assertThat(Set.copyOf(requests)).hasSize(1);
    assertThat(refundAmounts()).isEmpty();

    assertThat(threads.race(4, () -> approve(BEN, requests.get(0))))
        .containsOnly(Approval.Status.APPROVED);

    assertThat(refundAmounts()).containsExactly("600");
    assertThat(
            shop.queryStrings(
                "SELECT actor || ': ' || credential FROM audit_entry WHERE target = ?", order))
        .containsExactly("ann: approved by ben, test");
  }

  @ParameterizedTest
  @CsvSource({"5 EUR,,300", ",4 EUR,200", "5 EUR,9 EUR,300", "5 USD,,0"})
  void aRefundNeedsApprovalAboveWhatIsLeftOfTheThresholdOrTheDailyLimit(
      String threshold, String dailyLimit, long allowanceMinor) {
    receivePaymentAndGetId(2000);
    DualControl limited = servicesWith(threshold, dailyLimit).dualControl();
    ApiClient supportOperator = operator(order, order, Roles.SUPPORT);
    LongPredicate needsApproval =
        minor ->
            runAs(
                    supportOperator,
                    () ->
                        limited.refund(
                            order,
                            new RefundOrder(minor, "goodwill", Identifiers.next(), List.of())))
                .approval()
                .isPresent();
    long refundableMinor = needsApproval.test(200) ? 2000 : 1800;

    assertThat(shop.queries.refundableMinor(order)).isEqualTo(refundableMinor);
    assertThat(needsApproval.test(allowanceMinor + 1)).isTrue();
    assertThat(allowanceMinor > 0 && needsApproval.test(allowanceMinor)).isFalse();
  }

  @Test
  void concurrentSmallAmountsAddUpToTheThreshold() {
    assertThat(
            threads.race(
                4,
                () ->
                    submitForApprovalId(
                        () ->
                            dualControl.markPaid(
                                new MarkOrderPaid(
                                    bankPayment(250), AmountRule.MUST_FIT, DECISION)))))
        .filteredOn(Optional::isEmpty)
        .hasSize(2);
    receivePaymentAndGetId(1500);

    threads.race(4, () -> refund(250, Identifiers.next()));

    assertThat(refundAmounts()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"ann,ann", "ben,ann", "Ann,other", "bootstrap,key:bootstrap"})
  void nobodyApprovesTheirOwnRequest(String name, String person) {
    receivePaymentAndGetId(2000);
    Optional<String> approvalId = refund(600, "a");

    assertThatThrownBy(() -> approve(operator(name, person, Roles.OPS), approvalId))
        .isInstanceOf(ProblemException.class);
    assertThat(refundAmounts()).isEmpty();
  }

  @Test
  void aRejectedOrNoLongerPossibleRequestMovesNoMoney() {
    receivePaymentAndGetId(2000);
    List<Optional<String>> requests =
        Stream.of("a", "b", "c").map(reference -> refund(1500, reference)).toList();
    Supplier<Approval> rejection = () -> approvals.reject(requests.get(0).orElseThrow(), "no");
    assertThatThrownBy(() -> runAs(operator("sam", "sam", Roles.SUPPORT), rejection))
        .isInstanceOf(ProblemException.class);
    runAs(BEN, rejection);

    assertThat(requests.stream().map(approvalId -> approve(BEN, approvalId)))
        .containsExactly(
            Approval.Status.REJECTED, Approval.Status.APPROVED, Approval.Status.FAILED);
    assertThat(
            shop.queryStrings(
                "SELECT reason FROM audit_entry WHERE target = ?", requests.get(2).orElseThrow()))
        .anyMatch(reason -> reason.contains("Not carried out"));
    assertThat(List.of(refund(1500, "b"), refund(1500, "d")))
        .as("neither a repeated refund nor an excessive refund creates an approval request")
        .allMatch(Optional::isEmpty);
    assertThat(refundAmounts()).containsExactly("1500");
  }

  @Test
  void manualPaymentsAndRefundsOfUnappliedPaymentsNeedApproval() {
    approve(
        BEN,
        submitForApprovalId(
            () ->
                dualControl.markPaid(
                    new MarkOrderPaid(bankPayment(2000), AmountRule.MUST_FIT, DECISION))));
    String unappliedId = receivePaymentAndGetId(1999);

    approve(
        BEN,
        submitForApprovalId(
            () -> dualControl.refundUnapplied(unappliedId, DECISION, UngatedCommands.newKey())));

    assertThat(shop.orderJson(order).getInt("paidMinor")).isEqualTo(2000);
    assertThat(shop.queryStrings("SELECT asked_by FROM refund WHERE amount_minor = 1999"))
        .containsExactly("ann");
  }

  @Test
  void acceptingALargeShortfallNeedsApproval() {
    order = shop.placeOrder(shop.createProduct(20), 20, false);
    String oneCentPayment = receivePaymentAndGetId(1);

    approve(
        BEN,
        submitForApprovalId(
            () ->
                dualControl.resolve(
                    oneCentPayment,
                    new ResolvePayment(
                        ResolutionAction.APPLY,
                        order,
                        null,
                        AmountRule.ACCEPT_DIFFERENCE,
                        List.of(),
                        DECISION))));

    assertThat(shop.orderJson(order).getString("status")).isEqualTo("PAID");
  }
}
