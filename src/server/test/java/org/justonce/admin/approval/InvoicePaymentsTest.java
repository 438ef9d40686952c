package org.justonce.admin.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.order.TestedOrders.TENANT;
import static org.justonce.security.TestedCaller.runAs;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.business.TenantScope;
import org.justonce.correction.PaymentShare;
import org.justonce.correction.ResolutionResult;
import org.justonce.fixture.Migrated;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.OnEachDatabase.AfterDatabase;
import org.justonce.fixture.OnEachDatabase.BeforeDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.Transactions;
import org.justonce.inquiry.Ownership;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.paging.TimeSlice;
import org.justonce.order.ChangeResult;
import org.justonce.order.OrderView;
import org.justonce.order.PlaceResult;
import org.justonce.order.TestedOrders;
import org.justonce.order.command.CapturePayment;
import org.justonce.order.command.ExtendOrder;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.query.OrderFilters;
import org.justonce.order.query.PaymentList;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.receipt.Payment;
import org.justonce.platform.FieldError;
import org.justonce.platform.ProblemException;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.refund.RefundResult;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/** Tests payments and operator commands on 13.00 EUR invoices, with approval above 5.00. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class InvoicePaymentsTest {

  private static final ApiClient ANN =
      new ApiClient("ann", null, Set.of(Roles.FINANCE), "ann", "test");
  private static final ApiClient BEN =
      new ApiClient("ben", null, Set.of(Roles.FINANCE), "ben", "test");
  private static final Decision DECISION = new Decision("ann", "by the statement");
  private static final Duration PAYMENT_TERM = Duration.ofDays(30);

  private TestedShop shop;
  private TestedApprovalServices services;
  private GenericAccount bank;
  private String invoice;

  @BeforeDatabase
  void createServices(@Migrated DataSource database) {
    shop = new TestedShop(database);
    services =
        TestedApprovalServices.of(
            shop.services, shop.providers, shop.onDemandLookups, "5 EUR", null);
  }

  @BeforeEach
  void reset() {
    // These are simulated payment providers. "of-globex" serves only the tenant "globex".
    shop.reset(List.of("plain", "of-globex"));
    bank = shop.genericAccounts.get("plain");
    invoice = shop.placeInvoice(PAYMENT_TERM);
  }

  @AfterDatabase
  void close() {
    shop.close();
  }

  private String receivePaymentAndGetId(String order, long amount) {
    String ref = bank.receivePayment(new GenericAccount.Payment(Identifiers.next(), order, amount));
    shop.deliverWebhooks();
    return shop.services.queryStrings("SELECT id FROM payment WHERE provider_ref = ?", ref).get(0);
  }

  private String statusAndPaidAmount(String order) {
    JsonObject json = shop.services.orderJson(order);
    return json.getString("status")
        + " "
        + json.getInt("paidMinor")
        + (json.getBoolean("overdue", false) ? " overdue" : "");
  }

  private List<String> overdueOrderIds() {
    return shop.services.queries.list(OrderFilters.ofTenant(TENANT, null, true), null, 9).stream()
        .map(OrderView::id)
        .toList();
  }

  private ChangeResult extendOrder(String order, Duration dueIn, Duration expiresIn) {
    Instant now = StoredInstant.now();
    return shop.services.deadlines.extend(
        TenantScope.of(TENANT),
        order,
        new ExtendOrder(
            dueIn == null ? null : now.plus(dueIn), expiresIn == null ? null : now.plus(expiresIn)),
        Arrival.byApi());
  }

  /** Asserts that Ann's command awaits approval for this amount, then approves it as Ben. */
  private void approve(long approvalMinor, Supplier<ResultOrApproval<?>> command) {
    JsonObject before = shop.services.orderJson(invoice);
    Approval request = runAs(ANN, command).approval().orElseThrow();
    assertThat(request.stake().amountMinor()).isEqualTo(approvalMinor);
    assertThat(shop.services.orderJson(invoice)).isEqualTo(before);
    assertThat(runAs(BEN, () -> services.approvals().approve(request.id())).status())
        .isEqualTo(Approval.Status.APPROVED);
  }

  /** Splits a payment among orders. Each share is the amount that one order gets. */
  private ResultOrApproval<ResolutionResult> split(String payment, PaymentShare... shares) {
    return services
        .dualControl()
        .resolve(
            payment,
            new ResolvePayment(
                ResolutionAction.SPLIT,
                null,
                null,
                AmountRule.MUST_FIT,
                List.of(shares),
                DECISION));
  }

  @Test
  void aPartlyPaidInvoiceBecomesOverdueAndALatePaymentSettlesIt() {
    receivePaymentAndGetId(invoice, 800);
    shop.advanceTime(1, Duration.ofDays(29));
    assertThat(statusAndPaidAmount(invoice)).isEqualTo("INVENTORY_RESERVED 800");
    assertThat(overdueOrderIds()).isEmpty();

    shop.advanceTime(3, Duration.ofDays(200));
    assertThat(statusAndPaidAmount(invoice)).isEqualTo("INVENTORY_RESERVED 800 overdue");
    assertThat(overdueOrderIds()).containsExactly(invoice);
    receivePaymentAndGetId(invoice, 500);

    assertThat(statusAndPaidAmount(invoice)).isEqualTo("PAID 1300");
    assertThat(overdueOrderIds()).isEmpty();
    assertThat(shop.services.eventTypes(invoice))
        .containsExactly("order.placed", "order.overdue", "order.paid");
  }

  @Test
  void anInvoicePaidInTimeIsNeverOverdue() {
    receivePaymentAndGetId(invoice, 1300);

    shop.advanceTime(2, PAYMENT_TERM);

    assertThat(shop.services.eventTypes(invoice)).containsExactly("order.placed", "order.paid");
  }

  @Test
  void anExtensionMovesTheDueOrExpiryDateAndEachMissedDueDateEmitsOneEvent() {
    shop.advanceTime(2, PAYMENT_TERM);
    extendOrder(invoice, PAYMENT_TERM, PAYMENT_TERM.multipliedBy(3));
    assertThat(statusAndPaidAmount(invoice)).isEqualTo("INVENTORY_RESERVED 0");

    shop.advanceTime(2, PAYMENT_TERM.plusDays(1));
    assertThat(extendOrder(invoice, PAYMENT_TERM.multipliedBy(2), null))
        .isInstanceOf(ChangeResult.Invalid.class);
    shop.advanceTime(1, PAYMENT_TERM);

    assertThat(shop.services.eventTypes(invoice))
        .containsExactly("order.placed", "order.overdue", "order.overdue", "order.expired");
    assertThat(extendOrder(invoice, null, PAYMENT_TERM)).isInstanceOf(ChangeResult.Refused.class);
  }

  @Test
  void anOrderWithStockIsExtendedOnlyWithinTheReservationLimitAndHasNoDueDate() {
    String stockOrder = shop.placeOrder(false);
    assertThat(extendOrder(stockOrder, null, Duration.ofDays(10)))
        .isInstanceOf(ChangeResult.Changed.class);
    shop.advanceTime(1, Duration.ofDays(9));

    assertThat(statusAndPaidAmount(stockOrder)).isEqualTo("INVENTORY_RESERVED 0");
    assertThat(extendOrder(stockOrder, null, Duration.ofDays(6)))
        .isInstanceOf(ChangeResult.Invalid.class);
    assertThat(extendOrder(stockOrder, Duration.ofHours(1), null))
        .isInstanceOf(ChangeResult.Invalid.class);
    String withStock =
        "{'currency':'EUR','dueAt':'2020-01-01T00:00:00Z','lines':[{'sku':'%s','quantity':1}]}"
            .formatted(shop.services.createProduct(1));
    assertThat(
            shop.services.orders.place(
                TENANT, PlaceOrder.read(new RequestDocument(TestedOrders.json(withStock)))))
        .isInstanceOf(PlaceResult.Invalid.class);
  }

  @Test
  void cancellingAnInvoiceNeedsApprovalAndUnappliesItsPartialPayments() {
    receivePaymentAndGetId(invoice, 300);

    approve(1300, () -> services.dualControl().cancel(invoice, DECISION));

    assertThat(statusAndPaidAmount(invoice)).isEqualTo("CANCELLED 0");
    assertThat(shop.services.queryStrings("SELECT reason FROM payment WHERE status = 'UNAPPLIED'"))
        .containsExactly("order-cancelled");
    assertThat(
            shop.services.queryStrings(
                "SELECT actor || ': ' || note FROM order_history WHERE type = 'CANCELLED'"))
        .containsExactly("ann: by the statement");
  }

  @ParameterizedTest
  @CsvSource({"1350,1350", "1274,1300", "1,1300"})
  void acceptingADifferenceNeedsApprovalOfAtLeastTheAmountDue(long amount, long approvalMinor) {
    PaymentFact fact = new PaymentFact("bank", "statement-1", invoice, amount, "EUR");

    approve(
        approvalMinor,
        () ->
            services
                .dualControl()
                .markPaid(new MarkOrderPaid(fact, AmountRule.ACCEPT_DIFFERENCE, DECISION)));

    assertThat(statusAndPaidAmount(invoice)).isEqualTo("PAID " + amount);
    assertThat(
            shop.services.queryStrings(
                "SELECT amount_minor FROM order_note WHERE type = 'difference-accepted'"))
        .containsExactly(String.valueOf(amount - 1300));
  }

  @Test
  void onlyTheUncapturedAmountCountsTowardsTheThreshold() {
    invoice = shop.placeManualCaptureOrder();
    String other = shop.placeManualCaptureOrder();
    Stream.of(invoice, other)
        .forEach(order -> bank.pay(shop.openPaymentPage(order, "plain").orElseThrow()));
    shop.deliverWebhooks();

    approve(501, () -> services.dualControl().capture(invoice, new CapturePayment(799L), DECISION));
    assertThat(
            runAs(
                    ANN,
                    () -> services.dualControl().capture(other, new CapturePayment(null), DECISION))
                .approval())
        .isEmpty();
    shop.advanceTime(1, Duration.ofSeconds(5));

    assertThat(List.of(statusAndPaidAmount(invoice), statusAndPaidAmount(other)))
        .containsExactly("PAID 799", "PAID 1300");
  }

  @Test
  void oneTransferPaysThreeInvoicesOnceAndItsRemainderStaysUnapplied() {
    String second = shop.placeInvoice(PAYMENT_TERM);
    String third = shop.placeInvoice(PAYMENT_TERM);
    String transfer = receivePaymentAndGetId("INV-1 INV-2 INV-3", 3500);
    PaymentShare[] shares = {
      new PaymentShare(invoice, 1300, AmountRule.MUST_FIT),
      new PaymentShare(second, 1274, AmountRule.ACCEPT_DIFFERENCE),
      new PaymentShare(third, 700, AmountRule.MUST_FIT)
    };

    approve(3526, () -> split(transfer, shares));
    bank.events.forEach(
        event -> shop.deliver("plain", new GenericAccount.Event("again", event.body())));

    assertThat(runAs(ANN, () -> split(transfer, shares)).result().orElseThrow())
        .isInstanceOfSatisfying(
            ResolutionResult.Resolved.class, again -> assertThat(again.alreadyResolved()).isTrue());
    assertThat(Stream.of(invoice, second, third).map(this::statusAndPaidAmount))
        .containsExactly("PAID 1300", "PAID 1274", "INVENTORY_RESERVED 700");
    assertThat(
            shop.services.queryStrings(
                "SELECT amount_minor FROM payment WHERE status = 'UNAPPLIED'"))
        .containsExactly("226");
    assertThat(
            shop.services.queryStrings(
                "SELECT SUM(amount_minor) FROM payment WHERE status <> 'DISMISSED'"))
        .containsExactly("3500");
  }

  @ParameterizedTest
  @CsvSource({
    "1300,701,amount-mismatch",
    "1301,1,amount-mismatch",
    "9223372036854775807,9223372036854775807,amount-mismatch",
    "1,0,order-not-found"
  })
  void sharesThatExceedThePaymentOrFitNoOrderChangeNothing(
      long first, long second, String problem) {
    String other = second == 0 ? "unknown" : shop.placeInvoice(PAYMENT_TERM);
    String transfer = receivePaymentAndGetId("INV-1", 2000);

    ResultOrApproval<ResolutionResult> result =
        runAs(
            ANN,
            () ->
                split(
                    transfer,
                    new PaymentShare(other, Math.max(1, second), AmountRule.MUST_FIT),
                    new PaymentShare(invoice, first, AmountRule.MUST_FIT)));

    assertThat(
            ((ResolutionResult.Refused) result.result().orElseThrow()).refusal().problem().code())
        .isEqualTo(problem);
    assertThat(shop.services.queryStrings("SELECT status FROM payment"))
        .containsExactly("UNAPPLIED");
  }

  @Test
  void onlyOneOfSeveralConcurrentSplitsSucceeds() {
    String transfer = receivePaymentAndGetId("INV-1", 2000);

    try (Rivals callers = new Rivals()) {
      assertThat(
              callers.race(
                  3,
                  () ->
                      shop.services.ungated.split(
                          transfer,
                          List.of(
                              new PaymentShare(
                                  shop.placeInvoice(PAYMENT_TERM), 1300, AmountRule.MUST_FIT)),
                          DECISION)))
          .filteredOn(ResolutionResult.Resolved.class::isInstance)
          .hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"1300,500,800", "1500,200,1300", "1500,700,800"})
  void aBankRefundOfASplitTransferReducesTheRemainderBeforeTheShares(
      long amount, long refundedMinor, long refundableMinor) {
    String transfer = receivePaymentAndGetId("INV-1", amount);
    shop.services.ungated.split(
        transfer, List.of(new PaymentShare(invoice, 1300, AmountRule.MUST_FIT)), DECISION);

    bank.refundByStaff(bank.payments.get(0).ref(), refundedMinor);
    shop.deliverWebhooks();

    assertThat(shop.services.queryStrings("SELECT id FROM payment WHERE status = 'UNAPPLIED'"))
        .isEmpty();
    assertThat(shop.services.queryStrings("SELECT reason FROM provider_event")).isEmpty();
    assertThat(shop.services.orderJson(invoice).getInt("refundedMinor"))
        .isEqualTo(1300 - refundableMinor);
    assertThat(shop.refund(invoice, refundableMinor + 1, "R-1", null))
        .isInstanceOf(RefundResult.Refused.class);
    assertThat(shop.refund(invoice, refundableMinor, "R-2", null))
        .isInstanceOf(RefundResult.Accepted.class);
    shop.advanceTime(1, Duration.ofSeconds(5));
    assertThat(bank.refunds.values().stream().mapToLong(GenericAccount.Refund::amount).sum())
        .isEqualTo(amount);
  }

  @ParameterizedTest
  @CsvSource({"of-globex,globex,true", "of-globex,acme,false", "plain,globex,false"})
  void aPaymentWithoutAnOrderBelongsToItsProvidersOnlyTenant(
      String provider, String tenant, boolean isVisible) {
    bank = shop.genericAccounts.get(provider);
    String payment = receivePaymentAndGetId("INV-2027-1", 400);
    shop.services.ungated.refundUnapplied(payment, DECISION);
    TenantScope scope = TenantScope.of(tenant);
    Transactions transactions = shop.services.transactions;

    assertThat(
            transactions.commit(
                () ->
                    new PaymentList(transactions.database)
                        .oldestFirst(scope, Payment.Status.UNAPPLIED, null, 9)))
        .hasSize(isVisible ? 1 : 0);
    assertThat(shop.services.refunds.list(scope, null, TimeSlice.oldestFirst(null), 9))
        .hasSize(isVisible ? 1 : 0);
    assertThat(
            transactions.commit(
                () ->
                    new Ownership(transactions.database).owns(scope, TenantTable.PAYMENT, payment)))
        .isEqualTo(isVisible);
  }

  @ParameterizedTest
  @CsvSource({"1.5,100,quantity 1", "1,0.5,quantity 1", "-1,100,adjustments", "1,-100,adjustments"})
  void anInvalidLineIsRejectedWithAdvice(String quantity, String price, String advice) {
    JsonObject body =
        TestedOrders.json(
            "{'currency':'EUR','lines':[{'name':'Hours','quantity':%s,'unitPriceMinor':%s}]}"
                .formatted(quantity, price));

    assertThatThrownBy(() -> PlaceOrder.read(new RequestDocument(body)))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e ->
                assertThat(e.problem().errors())
                    .singleElement()
                    .extracting(FieldError::detail)
                    .asString()
                    .contains(advice));
  }
}
