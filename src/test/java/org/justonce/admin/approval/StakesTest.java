package org.justonce.admin.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.security.TestedCaller.as;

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
import org.justonce.order.value.AskRefund;
import org.justonce.order.value.Decision;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.Identifiers;
import org.justonce.platform.OnEachDatabase;
import org.justonce.platform.OnEachDatabase.AfterDatabase;
import org.justonce.platform.OnEachDatabase.BeforeDatabase;
import org.justonce.platform.Rivals;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;
import org.justonce.stripe.StripeApi.Fault;

/** Tests which amount ("stake") counts towards a 5.00 EUR approval threshold. Orders are 13.00. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class StakesTest {

  private static final ApiClient ANN = person("ann", "oidc:api id:ann");
  private static final ApiClient BEN = person("ben", "key:ben");
  private static final Decision DECISION = new Decision("ann", "the customer has called");

  private TestedShop shop;
  private TestedGate services;
  private DualControl dualControl;
  private GenericAccount provider;

  private static ApiClient person(String name, String identities) {
    return new ApiClient(name, null, Set.of(Roles.FINANCE), identities, "test");
  }

  @BeforeDatabase
  void wire(DataSource emptyDatabase) {
    shop = new TestedShop(emptyDatabase);
    services = TestedGate.of(shop.books, shop.providers, shop.operator, "5 EUR", null);
    dualControl = services.money();
  }

  @BeforeEach
  void reset() {
    shop.reset(List.of("plain"));
    provider = shop.generic.get("plain");
  }

  @AfterDatabase
  void close() {
    shop.close();
  }

  /** Returns the id of the payment. */
  private String receivePayment(String order, long amount) {
    String ref = provider.report(new GenericAccount.Payment(Identifiers.next(), order, amount));
    shop.deliverAll();
    return shop.books.strings("SELECT id FROM payment WHERE provider_ref = ?", ref).get(0);
  }

  private String paidOrder() {
    String order = shop.place(false);
    receivePayment(order, TestedShop.TOTAL);
    return order;
  }

  /** Runs the command as Ann. Returns the id of the approval request, if approval is needed. */
  private static Optional<String> runAsAnn(Supplier<Guarded<?>> command) {
    return as(ANN, command).waiting().map(Approval::id);
  }

  private Approval approve(Optional<String> request) {
    return as(BEN, () -> services.approvals().approve(request.orElseThrow()));
  }

  private static AskRefund refundOf(long amount) {
    return new AskRefund(amount, DECISION.note(), Identifiers.next(), List.of());
  }

  private Optional<String> resolve(
      String payment, ResolutionAction action, String order, boolean acceptDifference) {
    return runAsAnn(
        () ->
            dualControl.resolve(
                payment,
                new ResolvePayment(action, order, null, acceptDifference, List.of(), DECISION)));
  }

  /** Has the provider respond {@code pending}, and returns the id of the refund. */
  private String pendingRefund() {
    provider.behave(() -> Fault.SLOW);
    shop.pass(1, Duration.ofSeconds(5));
    return shop.books.strings("SELECT id FROM refund WHERE status = 'PENDING'").get(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFailedRefundCountsUntilTheProviderConfirmsTheFailure(boolean providerConfirms) {
    String order = paidOrder();
    assertThat(runAsAnn(() -> dualControl.refund(order, refundOf(500)))).isEmpty();
    String refund = pendingRefund();
    assertThat(runAsAnn(() -> dualControl.endRefund(refund, false, null, DECISION))).isEmpty();
    assertThat(
            shop.books.strings(
                "SELECT outcome FROM audit_entry WHERE order_id = ? ORDER BY id", order))
        .containsExactly("REQUESTED", "REFUND_NOT_MADE");
    if (providerConfirms) {
      provider.endRefund(provider.refunds.values().iterator().next(), false);
      shop.deliverAll();
    }
    assertThat(runAsAnn(() -> dualControl.refund(order, refundOf(500))).isEmpty())
        .isEqualTo(providerConfirms);
  }

  @ParameterizedTest
  @CsvSource({"true, DONE, REFUND_MADE", "false, FAILED, REFUND_NOT_MADE"})
  void resolvingALargeRefundNeedsApproval(boolean succeeded, String status, String outcome) {
    shop.refund(paidOrder(), 600, null, null);
    String refund = pendingRefund();
    Optional<String> request =
        runAsAnn(() -> dualControl.endRefund(refund, succeeded, null, DECISION));
    assertThat(shop.books.strings("SELECT status FROM refund")).containsExactly("PENDING");
    approve(request);
    assertThat(shop.books.strings("SELECT status FROM refund")).containsExactly(status);
    assertThat(
            shop.books.strings(
                "SELECT outcome FROM audit_entry WHERE amount_minor = 600 AND currency = 'EUR' ORDER BY id"))
        .containsExactly("WAITING", outcome, "DONE");
  }

  @Test
  void aRefundIsNotMarkedFailedIfTheProviderReportedItSinceTheRequest() {
    shop.refund(paidOrder(), 600, null, null);
    provider.behave(() -> Fault.SLOW);
    String refund = pendingRefund();
    shop.clock.database.execute("UPDATE refund SET back_ref = NULL");
    Optional<String> request = runAsAnn(() -> dualControl.endRefund(refund, false, null, DECISION));
    shop.deliverAll();
    assertThat(approve(request).status()).isEqualTo(Approval.Status.FAILED);
  }

  @Test
  void aPaymentAppliedToAnotherOrderOrMarkedRefundedCountsInFull() {
    String other = shop.place(false);
    String payment = receivePayment(paidOrder(), TestedShop.TOTAL);
    assertThat(resolve(payment, ResolutionAction.REFUND, null, false)).isPresent();
    assertThat(
            approve(resolve(payment, ResolutionAction.APPLY, other, false)).stake().amountMinor())
        .isEqualTo(TestedShop.TOTAL);
    assertThat(shop.books.order(other).getString("status")).isEqualTo("PAID");
  }

  @ParameterizedTest
  @CsvSource({"1299, false", "1800, false", "799, true", "1801, true"})
  void applyingAPaymentToItsOwnOrderCountsOnlyTheDifference(long amount, boolean needsApproval) {
    String order = shop.place(false);
    assertThat(
            resolve(receivePayment(order, amount), ResolutionAction.APPLY, order, true).isPresent())
        .isEqualTo(needsApproval);
  }

  @Test
  void anUnreadableAmountAlwaysNeedsApproval() {
    provider.reportUnreadably(shop.place(false));
    shop.deliverAll();
    String payment = shop.books.strings("SELECT id FROM payment").get(0);
    approve(resolve(payment, ResolutionAction.DISMISS, null, false));
    assertThat(shop.books.strings("SELECT status FROM payment")).containsExactly("DISMISSED");
  }

  @Test
  void manualPaymentsStillAddUpWhenAppliedToAnotherOrder() {
    for (String order : List.of(shop.place(true), shop.place(true))) {
      PaymentFact part = new PaymentFact("bank", order, order, 500, "EUR");
      assertThat(runAsAnn(() -> dualControl.markPaid(new MarkOrderPaid(part, false, DECISION))))
          .isEmpty();
    }
    shop.pass(1, Duration.ofHours(1));
    String last = shop.place(true);
    assertThat(
            shop.books.strings("SELECT id FROM payment").stream()
                .map(part -> resolve(part, ResolutionAction.APPLY, last, false).isPresent()))
        .containsExactly(false, true);
  }

  @Test
  void aRequestFailsWhenItsStakeHasGrownAndCanBeMadeAgain() {
    String order = shop.place(false);
    String payment = receivePayment(order, 700);
    Optional<String> request = resolve(payment, ResolutionAction.APPLY, order, true);
    provider.refundByStaff(provider.payments.get(0).ref(), 399);
    shop.deliverAll();
    Optional<String> again = resolve(payment, ResolutionAction.APPLY, order, true);
    assertThat(approve(request).status()).isEqualTo(Approval.Status.FAILED);
    assertThat(shop.books.order(order).getString("status")).isEqualTo("INVENTORY_RESERVED");
    assertThat(approve(again).stake().amountMinor()).isEqualTo(999);
    assertThat(shop.books.order(order).getString("status")).isEqualTo("PAID");
  }

  @Test
  void theDailyLimitSpansOrdersLoginsAndConcurrentRequestsFor24Hours() {
    DualControl limited =
        TestedGate.of(shop.books, shop.providers, shop.operator, null, "10 EUR").money();
    Queue<String> orders =
        new ConcurrentLinkedQueue<>(Stream.generate(this::paidOrder).limit(7).toList());
    Supplier<Guarded<?>> refund = () -> limited.refund(orders.remove(), refundOf(500));
    try (Rivals callers = new Rivals()) {
      assertThat(callers.race(4, () -> runAsAnn(refund))).filteredOn(Optional::isEmpty).hasSize(2);
    }
    assertThat(as(person("ann", "oidc:console id:ann"), refund).waiting()).isPresent();
    assertThat(as(BEN, refund).waiting()).isEmpty();
    shop.clock.advance(Duration.ofHours(25));
    assertThat(runAsAnn(refund)).isEmpty();
  }
}
