package org.justonce.admin.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.security.TestedCaller.runAs;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.fixture.Migrated;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.OnEachDatabase.AfterDatabase;
import org.justonce.fixture.OnEachDatabase.BeforeDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.order.UngatedCommands;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ResolutionAction;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.refund.RefundOrder;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;
import org.justonce.sql.Identifiers;
import org.justonce.stripe.StripeApi.Fault;

/** Tests which amount counts towards a 5.00 EUR approval threshold, for orders of 13.00 EUR. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class ApprovalAmountTest {

  private static final ApiClient ANN = person("ann", "oidc:api id:ann");
  private static final ApiClient BEN = person("ben", "key:ben");
  private static final Decision DECISION = new Decision("ann", "the customer has called");

  private TestedShop shop;
  private TestedApprovalServices services;
  private DualControl dualControl;
  private GenericAccount provider;

  private static ApiClient person(String name, String identities) {
    return new ApiClient(name, null, Set.of(Roles.FINANCE), identities, "test");
  }

  @BeforeDatabase
  void createServices(@Migrated DataSource database) {
    shop = new TestedShop(database);
    services =
        TestedApprovalServices.of(
            shop.services, shop.providers, shop.onDemandLookups, "5 EUR", null);
    dualControl = services.dualControl();
  }

  @BeforeEach
  void reset() {
    shop.reset(List.of("plain")); // "plain" is a simulated provider without a lookup API.
    provider = shop.genericAccounts.get("plain");
  }

  @AfterDatabase
  void close() {
    shop.close();
  }

  private String receivePaymentAndGetId(String order, long amount) {
    String ref =
        provider.receivePayment(new GenericAccount.Payment(Identifiers.next(), order, amount));
    shop.deliverWebhooks();
    return shop.services.queryStrings("SELECT id FROM payment WHERE provider_ref = ?", ref).get(0);
  }

  private String paidOrder() {
    String order = shop.placeOrder(false);
    receivePaymentAndGetId(order, TestedShop.ORDER_TOTAL);
    return order;
  }

  /** Runs the command as Ann. Returns the id of the approval request, if approval is needed. */
  private static Optional<String> runAsAnn(Supplier<ResultOrApproval<?>> command) {
    return runAs(ANN, command).approval().map(Approval::id);
  }

  private Approval approve(Optional<String> approvalId) {
    return runAs(BEN, () -> services.approvals().approve(approvalId.orElseThrow()));
  }

  private static RefundOrder refundOf(long amount) {
    return new RefundOrder(amount, DECISION.note(), Identifiers.next(), List.of());
  }

  private Optional<String> resolve(
      String payment, ResolutionAction action, String order, boolean acceptDifference) {
    return runAsAnn(
        () ->
            dualControl.resolve(
                payment,
                new ResolvePayment(
                    action,
                    order,
                    null,
                    UngatedCommands.ruleOf(acceptDifference),
                    List.of(),
                    DECISION)));
  }

  /** Has the provider respond {@code pending}, and returns the id of the refund. */
  private String pendingRefund() {
    provider.injectFaults(() -> Fault.STAYS_PENDING);
    shop.advanceTime(1, Duration.ofSeconds(5));
    return shop.services.queryStrings("SELECT id FROM refund WHERE status = 'PENDING'").get(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFailedRefundCountsUntilTheProviderConfirmsTheFailure(boolean providerConfirms) {
    String order = paidOrder();
    assertThat(runAsAnn(() -> dualControl.refund(order, refundOf(500)))).isEmpty();
    String refund = pendingRefund();
    assertThat(
            runAsAnn(
                () ->
                    dualControl.resolveRefund(
                        refund, UngatedCommands.recordOf(false, null), DECISION)))
        .isEmpty();
    assertThat(
            shop.services.queryStrings(
                "SELECT outcome FROM audit_entry WHERE order_id = ? ORDER BY id", order))
        .containsExactly("REQUESTED", "REFUND_NOT_MADE");
    if (providerConfirms) {
      provider.endRefund(provider.refunds.values().iterator().next(), false);
      shop.deliverWebhooks();
    }
    assertThat(runAsAnn(() -> dualControl.refund(order, refundOf(500))).isEmpty())
        .isEqualTo(providerConfirms);
  }

  @ParameterizedTest
  @CsvSource({"true, DONE, REFUND_MADE", "false, FAILED, REFUND_NOT_MADE"})
  void resolvingALargeRefundNeedsApproval(boolean succeeded, String status, String outcome) {
    shop.refund(paidOrder(), 600, null, null);
    String refund = pendingRefund();
    Optional<String> approvalId =
        runAsAnn(
            () ->
                dualControl.resolveRefund(
                    refund, UngatedCommands.recordOf(succeeded, null), DECISION));
    assertThat(shop.services.queryStrings("SELECT status FROM refund")).containsExactly("PENDING");
    approve(approvalId);
    assertThat(shop.services.queryStrings("SELECT status FROM refund")).containsExactly(status);
    assertThat(
            shop.services.queryStrings(
                "SELECT outcome FROM audit_entry WHERE amount_minor = 600 AND currency = 'EUR' ORDER BY id"))
        .containsExactly("WAITING", outcome, "DONE");
  }

  @Test
  void aRefundIsNotMarkedFailedIfTheProviderReportedItSinceTheRequest() {
    shop.refund(paidOrder(), 600, null, null);
    provider.injectFaults(() -> Fault.STAYS_PENDING);
    String refund = pendingRefund();
    shop.clock.database.execute("UPDATE refund SET back_ref = NULL");
    Optional<String> approvalId =
        runAsAnn(
            () ->
                dualControl.resolveRefund(refund, UngatedCommands.recordOf(false, null), DECISION));
    shop.deliverWebhooks();
    assertThat(approve(approvalId).status()).isEqualTo(Approval.Status.FAILED);
  }

  @Test
  void aPaymentAppliedToAnotherOrderOrMarkedRefundedCountsInFull() {
    String other = shop.placeOrder(false);
    String payment = receivePaymentAndGetId(paidOrder(), TestedShop.ORDER_TOTAL);
    assertThat(resolve(payment, ResolutionAction.REFUND, null, false)).isPresent();
    assertThat(
            approve(resolve(payment, ResolutionAction.APPLY, other, false)).stake().amountMinor())
        .isEqualTo(TestedShop.ORDER_TOTAL);
    assertThat(shop.services.orderJson(other).getString("status")).isEqualTo("PAID");
  }

  @ParameterizedTest
  @CsvSource({"1299, false", "1800, false", "799, true", "1801, true"})
  void applyingAPaymentToItsOwnOrderCountsOnlyTheDifference(long amount, boolean needsApproval) {
    String order = shop.placeOrder(false);
    assertThat(
            resolve(receivePaymentAndGetId(order, amount), ResolutionAction.APPLY, order, true)
                .isPresent())
        .isEqualTo(needsApproval);
  }

  @Test
  void anUnreadableAmountAlwaysNeedsApproval() {
    provider.emitMalformedPayment(shop.placeOrder(false));
    shop.deliverWebhooks();
    String payment = shop.services.queryStrings("SELECT id FROM payment").get(0);
    approve(resolve(payment, ResolutionAction.DISMISS, null, false));
    assertThat(shop.services.queryStrings("SELECT status FROM payment"))
        .containsExactly("DISMISSED");
  }

  @Test
  void manualPaymentsStillAddUpWhenAppliedToAnotherOrder() {
    for (String order : List.of(shop.placeOrder(true), shop.placeOrder(true))) {
      PaymentFact part = new PaymentFact("bank", order, order, 500, "EUR");
      assertThat(
              runAsAnn(
                  () ->
                      dualControl.markPaid(new MarkOrderPaid(part, AmountRule.MUST_FIT, DECISION))))
          .isEmpty();
    }
    shop.advanceTime(1, Duration.ofHours(1));
    String last = shop.placeOrder(true);
    assertThat(
            shop.services.queryStrings("SELECT id FROM payment").stream()
                .map(part -> resolve(part, ResolutionAction.APPLY, last, false).isPresent()))
        .containsExactly(false, true);
  }

  @Test
  void aRequestFailsWhenItsAmountAtRiskHasGrownAndCanBeMadeAgain() {
    String order = shop.placeOrder(false);
    String payment = receivePaymentAndGetId(order, 700);
    Optional<String> approvalId = resolve(payment, ResolutionAction.APPLY, order, true);
    provider.refundByStaff(provider.payments.get(0).ref(), 399);
    shop.deliverWebhooks();
    Optional<String> secondApprovalId = resolve(payment, ResolutionAction.APPLY, order, true);
    assertThat(approve(approvalId).status()).isEqualTo(Approval.Status.FAILED);
    assertThat(shop.services.orderJson(order).getString("status")).isEqualTo("INVENTORY_RESERVED");
    assertThat(approve(secondApprovalId).stake().amountMinor()).isEqualTo(999);
    assertThat(shop.services.orderJson(order).getString("status")).isEqualTo("PAID");
  }

  @Test
  void theDailyLimitSpansOrdersLoginsAndConcurrentRequestsFor24Hours() {
    DualControl limited =
        TestedApprovalServices.of(
                shop.services, shop.providers, shop.onDemandLookups, null, "10 EUR")
            .dualControl();
    Queue<String> orders =
        new ConcurrentLinkedQueue<>(Stream.generate(this::paidOrder).limit(7).toList());
    Supplier<ResultOrApproval<?>> refund = () -> limited.refund(orders.remove(), refundOf(500));
    try (Rivals callers = new Rivals()) {
      assertThat(callers.race(4, () -> runAsAnn(refund))).filteredOn(Optional::isEmpty).hasSize(2);
    }
    assertThat(runAs(person("ann", "oidc:console id:ann"), refund).approval()).isPresent();
    assertThat(runAs(BEN, refund).approval()).isEmpty();
    shop.clock.advance(Duration.ofHours(25));
    assertThat(runAsAnn(refund)).isEmpty();
  }
}
