package org.justonce.admin.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.security.TestedCaller.as;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.application.TenantScope;
import org.justonce.order.TestedOrders;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.AskRefund;
import org.justonce.order.value.Decision;
import org.justonce.order.value.Door;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.Identifiers;
import org.justonce.platform.OnEachDatabase;
import org.justonce.platform.OnEachDatabase.BeforeDatabase;
import org.justonce.platform.ProblemException;
import org.justonce.platform.Rivals;
import org.justonce.platform.TestDatabase;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.reconcile.OperatorInquiries;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;

/** Above 5.00 EUR, of an order of 20.00 that takes parts. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class FourEyesTest {
  private static final ApiClient ANN = operator("ann", "ann", Roles.FINANCE);
  private static final ApiClient BEN = operator("ben", "ben", Roles.FINANCE);
  private static final Decision WHY = new Decision("ann", "goodwill");

  private static final OperatorInquiries WITHOUT_LOOKUPS =
      new OperatorInquiries() {
        @Override
        public boolean isPendingAtProvider(String refundId) {
          return false;
        }
      };

  private final Rivals rivals = new Rivals();
  private TestedOrders shop;
  private DualControl money;
  private Approvals approvals;
  private String order;

  private static ApiClient operator(String name, String person, String role) {
    return new ApiClient(name, null, Set.of(role), person, "test");
  }

  @BeforeDatabase
  void wire(TestDatabase rows) {
    shop = new TestedOrders(rows);
    TestedGate gate = gate("5 EUR", null);
    money = gate.money();
    approvals = gate.approvals();
  }

  private TestedGate gate(String threshold, String dailyLimit) {
    return TestedGate.of(shop, new PaymentProviders(), WITHOUT_LOOKUPS, threshold, dailyLimit);
  }

  @BeforeEach
  void place() {
    order = shop.place(shop.product(20), 20, true);
  }

  @AfterAll
  void stop() {
    rivals.close();
  }

  private PaymentFact fact(long amount) {
    return new PaymentFact("bank", Identifiers.next(), order, amount, "EUR");
  }

  /** Returns the id of the payment. */
  private String arrive(long amount) {
    PaymentFact fact = fact(amount);
    shop.orders.markPaid(TenantScope.ALL, fact, new Arrival(Door.QUEUE, "delivery", "{}"));
    return shop.strings("SELECT id FROM payment WHERE provider_ref = ?", fact.providerRef()).get(0);
  }

  private Optional<String> waiting(Supplier<Guarded<?>> command) {
    return as(ANN, command).waiting().map(Approval::id);
  }

  private Optional<String> refund(long amount, String reference) {
    return waiting(
        () -> money.refund(order, new AskRefund(amount, "goodwill", reference, List.of())));
  }

  private Approval.Status approve(ApiClient by, Optional<String> id) {
    return as(by, () -> approvals.approve(id.orElseThrow())).status();
  }

  private List<String> refunds() {
    return shop.strings("SELECT amount_minor FROM refund WHERE order_id = ?", order);
  }

  @Test
  void requestsAndApprovalsAtOncePayOnceAndTheLogNamesBoth() {
    arrive(2000);
    List<Optional<String>> requests = rivals.race(4, () -> refund(600, null));
    assertThat(Set.copyOf(requests)).hasSize(1);
    assertThat(refunds()).isEmpty();

    assertThat(rivals.race(4, () -> approve(BEN, requests.get(0))))
        .containsOnly(Approval.Status.APPROVED);

    assertThat(refunds()).containsExactly("600");
    assertThat(
            shop.strings(
                "SELECT actor || ': ' || credential FROM audit_entry WHERE target = ?", order))
        .containsExactly("ann: approved by ben, test");
  }

  @ParameterizedTest
  @CsvSource({"5 EUR,,300", ",4 EUR,200", "5 EUR,9 EUR,300", "5 USD,,0"})
  void thePreviewNamesTheLargestRefundThatNeedsNoApproval(
      String threshold, String dailyLimit, long aloneMinor) {
    arrive(2000);
    DualControl limited = gate(threshold, dailyLimit).money();
    ApiClient clerk = operator(order, order, Roles.SUPPORT);
    LongPredicate waits =
        minor ->
            as(
                    clerk,
                    () ->
                        limited.refund(
                            order, new AskRefund(minor, "goodwill", Identifiers.next(), List.of())))
                .waiting()
                .isPresent();
    long leftMinor = waits.test(200) ? 2000 : 1800;

    assertThat(as(clerk, () -> limited.preview(order)))
        .contains(new DualControl.Preview(leftMinor, aloneMinor));
    assertThat(waits.test(aloneMinor + 1)).isTrue();
    assertThat(aloneMinor > 0 && waits.test(aloneMinor)).isFalse();
  }

  @Test
  void whatWasConfirmedAsARequestMovesNoMoneyBelowTheThresholdEither() {
    assertThat(waiting(() -> money.markPaid(new MarkOrderPaid(fact(1), false, WHY), true)))
        .isPresent();
    arrive(2000);

    Optional<String> request =
        waiting(() -> money.refund(order, new AskRefund(1, "goodwill", "a", List.of()), true));

    assertThat(refunds()).isEmpty();
    assertThat(approve(BEN, request)).isEqualTo(Approval.Status.APPROVED);
    assertThat(refunds()).containsExactly("1");
  }

  @Test
  void smallAmountsAddUpEvenAtOnce() {
    assertThat(
            rivals.race(
                4, () -> waiting(() -> money.markPaid(new MarkOrderPaid(fact(250), false, WHY)))))
        .filteredOn(Optional::isEmpty)
        .hasSize(2);
    arrive(1500);

    rivals.race(4, () -> refund(250, Identifiers.next()));

    assertThat(refunds()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"ann,ann", "ben,ann", "Ann,other", "bootstrap,key:bootstrap"})
  void nobodyApprovesTheirOwnRequest(String name, String person) {
    arrive(2000);
    Optional<String> request = refund(600, "a");

    assertThatThrownBy(() -> approve(operator(name, person, Roles.OPS), request))
        .isInstanceOf(ProblemException.class);
    assertThat(refunds()).isEmpty();
  }

  @Test
  void whatIsRejectedOrNoLongerPossibleMovesNothing() {
    arrive(2000);
    List<Optional<String>> requests =
        Stream.of("a", "b", "c").map(reference -> refund(1500, reference)).toList();
    Supplier<Approval> rejection = () -> approvals.reject(requests.get(0).orElseThrow(), "no");
    assertThatThrownBy(() -> as(operator("sam", "sam", Roles.SUPPORT), rejection))
        .isInstanceOf(ProblemException.class);
    as(BEN, rejection);

    assertThat(requests.stream().map(one -> approve(BEN, one)))
        .containsExactly(
            Approval.Status.REJECTED, Approval.Status.APPROVED, Approval.Status.FAILED);
    assertThat(
            shop.strings(
                "SELECT reason FROM audit_entry WHERE target = ?", requests.get(2).orElseThrow()))
        .anyMatch(reason -> reason.contains("Not carried out"));
    assertThat(List.of(refund(1500, "b"), refund(1500, "d")))
        .as("a repeat, and too much")
        .allMatch(Optional::isEmpty);
    assertThat(refunds()).containsExactly("1500");
  }

  @Test
  void aManualPaymentAndTheRefundOfAnUnappliedOneWait() {
    approve(BEN, waiting(() -> money.markPaid(new MarkOrderPaid(fact(2000), false, WHY))));
    String second = arrive(1999);

    approve(BEN, waiting(() -> money.refundUnapplied(second, WHY)));

    assertThat(shop.order(order).getInt("paidMinor")).isEqualTo(2000);
    assertThat(shop.strings("SELECT asked_by FROM refund WHERE amount_minor = 1999"))
        .containsExactly("ann");
  }

  @Test
  void aLargeShortfallIsNotAcceptedAlone() {
    order = shop.place(shop.product(20), 20, false);
    String cent = arrive(1);

    approve(
        BEN,
        waiting(
            () ->
                money.resolve(
                    cent,
                    new ResolvePayment(
                        ResolutionAction.APPLY, order, null, true, List.of(), WHY))));

    assertThat(shop.order(order).getString("status")).isEqualTo("PAID");
  }

  @Test
  void anotherPersonOrReasonIsAnotherRefund() {
    arrive(2000);
    AskRefund same = new AskRefund(600, "goodwill", null, List.of());
    AskRefund other = new AskRefund(600, "second parcel", null, List.of());

    assertThat(
            List.of(
                refund(600, null),
                waiting(() -> money.refund(order, other)),
                as(BEN, () -> money.refund(order, same)).waiting().map(Approval::id)))
        .doesNotHaveDuplicates();
  }
}
