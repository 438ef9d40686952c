package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.business.TenantScope;
import org.justonce.correction.ResolutionResult;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.generic.GenericAccount.Payment;
import org.justonce.refund.RefundResult;

/** Tests payments that share a reference, and providers or applications that share an account. */
class SharedReferencesAndAccountsTest extends ShopFixture {

  private static final Decision OPERATOR_DECISION = new Decision("ann", "the statement shows it");
  private static final List<String> TWO_PROVIDERS = List.of("stripe", "stripe-b");

  /** The ids of the payments that paid no order, and wait for an operator. */
  private List<String> unappliedIds() {
    return shop.services.queryStrings("SELECT id FROM payment WHERE status = 'UNAPPLIED'");
  }

  /** Pays an order in full, then reports that reference twice more, for this or another order. */
  private List<String> payWithReusedReference(boolean isOtherOrder, long amount) {
    shop.reset(List.of("pay"));
    String first = shop.placeOrder();
    String second = isOtherOrder ? shop.placeOrder() : first;
    GenericAccount provider = shop.genericAccounts.get("pay");
    provider.receivePayment(new Payment("tx", first, TestedShop.ORDER_TOTAL));
    provider.receivePayment(new Payment("tx", second, amount));
    provider.receivePayment(new Payment("tx", second, amount));
    shop.deliverWebhooks();
    return List.of(first, second);
  }

  @ParameterizedTest
  @CsvSource({"true, 500", "true, 1300", "false, 500"})
  void aReusedReferenceBecomesOneUnappliedPaymentThatCanBeDismissed(
      boolean isOtherOrder, int amount) {
    List<String> orders = payWithReusedReference(isOtherOrder, amount);
    assertThat(unappliedIds()).hasSize(1);
    JsonObject payment =
        shop.services.paymentQueries.find(unappliedIds().get(0)).orElseThrow().json();
    assertThat(List.of("providerRef", "reason", "claimedOrderId"))
        .extracting(payment::getString)
        .containsExactly("tx", "payment-reference-used", orders.get(1));
    assertThat(payment.getInt("amountMinor")).isEqualTo(amount);
    shop.services.ungated.dismiss(payment.getString("id"), OPERATOR_DECISION);
    assertThat(unappliedIds()).isEmpty();
  }

  @Test
  void aSecondPaymentWithOneReferencePaysItsOrderAndIsRefundedUnderThatReference() {
    List<String> orders = payWithReusedReference(true, TestedShop.ORDER_TOTAL);
    assertThat(
            shop.services.ungated.apply(
                unappliedIds().get(0), orders.get(1), null, false, OPERATOR_DECISION))
        .isInstanceOf(ResolutionResult.Resolved.class);
    shop.refund(orders.get(1), 400, null, null);
    shop.runJobs();
    shop.deliverWebhooks();
    assertThat(shop.genericAccounts.get("pay").refunds.values())
        .extracting(GenericAccount.Refund::paymentRef)
        .containsExactly("tx");
    assertThat(orders)
        .extracting(order -> shop.services.orderJson(order).getInt("refundedMinor"))
        .containsExactly(0, 400);
  }

  @Test
  void anExcessRefundOfTheFirstPaymentReducesTheRefundableAmountOfTheSecond() {
    payWithReusedReference(true, 500);
    shop.genericAccounts.get("pay").refundByStaff("tx", TestedShop.ORDER_TOTAL + 200);
    shop.deliverWebhooks();
    RefundResult.Accepted refund =
        (RefundResult.Accepted)
            shop.services.ungated.refundUnapplied(unappliedIds().get(0), OPERATOR_DECISION);
    assertThat(refund.parts().get(0).amountMinor()).isEqualTo(300);
  }

  @Test
  void anExcessRefundOfTheSecondPaymentReducesTheRefundableAmountOfTheFirst() {
    List<String> orders = payWithReusedReference(true, 500);
    PaymentFact refunded = new PaymentFact("pay", "tx", orders.get(1), 1700, "EUR");
    shop.services.transactions.commit(
        () ->
            shop.services.reversals.record(
                new PaymentReversalFact(PaymentReversalFact.Change.REFUNDED, refunded, "re", null),
                Arrival.byNobody()));
    assertThat(shop.services.orderJson(orders.get(0)).getInt("refundedMinor")).isZero();
    assertThat(shop.refund(orders.get(0), 101, null, null))
        .isInstanceOf(RefundResult.Refused.class);
    assertThat(shop.refund(orders.get(0), 100, null, null))
        .isInstanceOf(RefundResult.Accepted.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void twoProvidersOnOneAccountBookAPaymentAndItsRefundOnce(boolean isRefundFirst) {
    shop.reset(TWO_PROVIDERS);
    String order = shop.placeOrder();
    String intent = shop.stripe.pay(shop.openPaymentPage(order, "stripe-b").orElseThrow());
    shop.stripe.refund(intent, 400, "succeeded", Map.of("orderId", order));
    shop.stripe.payAnotherApplication(700, Map.of());
    if (isRefundFirst) {
      shop.deliver(shop.stripe.all("event", "type", "refund.created").get(0));
    }
    shop.advanceTime(2, Duration.ofMinutes(17));
    assertThat(shop.services.queryStrings("SELECT provider FROM payment WHERE amount_minor = 1300"))
        .containsExactly("stripe-b");
    assertThat(unappliedIds()).as("the other application's payment").hasSize(1);
    assertThat(shop.services.orderJson(order).getInt("refundedMinor")).isEqualTo(400);
  }

  @Test
  void aPaymentWithoutAnInstallationIdIsBookedAtTheTenantsProvider() {
    shop.reset(List.of("stripe", "stripe-of-globex"));
    String order = shop.placeOrder();
    shop.stripe.payAnotherApplication(TestedShop.ORDER_TOTAL, Map.of("orderId", order));
    JsonObject event = shop.stripe.takeWebhooks().get(0);
    shop.deliver("stripe-of-globex", event);
    shop.deliver("stripe", event);
    assertThat(shop.services.orderJson(order).getString("status")).isEqualTo("PAID");
    assertThat(unappliedIds()).isEmpty();
  }

  @Test
  void aPaymentIsKeptAsUnappliedIfItsReferenceIsBookedAtTheOtherProvider() {
    shop.reset(TWO_PROVIDERS);
    String intent = shop.stripe.pay(shop.openPaymentPage(shop.placeOrder()).orElseThrow());
    shop.services.orders.markPaid(
        TenantScope.ALL,
        new PaymentFact("stripe-b", intent, shop.placeOrder(), 500, "EUR"),
        Arrival.byApi());
    shop.deliverWebhooks();
    assertThat(
            shop.services.queryStrings(
                "SELECT amount_minor FROM payment WHERE status = 'UNAPPLIED'"))
        .containsExactly("1300");
  }

  @Test
  void theMigrationDismissesDuplicatesOfAStripePayment() throws IOException {
    shop.reset(TWO_PROVIDERS);
    String order = shop.placeOrder();
    for (String reference : List.of("pi_1", "tx-1")) {
      for (String provider : TWO_PROVIDERS) {
        shop.services.orders.markPaid(
            TenantScope.ALL,
            new PaymentFact(provider, reference, order, 600, "EUR"),
            new Arrival(Door.CALLBACK, "delivery", "{}"));
      }
    }
    String duplicateId =
        shop.services
            .queryStrings(
                "SELECT id FROM payment WHERE provider = 'stripe-b' AND provider_ref = 'pi_1'")
            .get(0);
    assertThat(shop.services.ungated.refundUnapplied(duplicateId, OPERATOR_DECISION))
        .isInstanceOf(RefundResult.Refused.class);
    String migration = Files.readString(Path.of("sql/migration/V42__shared_references.sql"));
    shop.clock.database.execute(migration.substring(migration.indexOf("UPDATE")).replace(";", ""));
    assertThat(
            shop.services.queryStrings(
                "SELECT status FROM payment ORDER BY provider_ref, provider"))
        .containsExactly("APPLIED", "DISMISSED", "APPLIED", "UNAPPLIED");
  }

  @Test
  void aPaymentWithoutOurInstallationIdIsForeignUnlessItNamesOurOrder() {
    shop.reset();
    String order = shop.placeOrder();
    String page = shop.openPaymentPage(order).orElseThrow();
    shop.stripe.payAnotherApplication(700, Map.of("orderId", "WEB-77"));
    shop.stripe.payAnotherApplication(TestedShop.ORDER_TOTAL, Map.of("orderId", order));
    shop.deliverWebhooks();
    shop.runJobs();
    assertThat(shop.services.queryStrings("SELECT reason FROM payment ORDER BY amount_minor"))
        .containsExactly("other-application", null);
    assertThat(shop.services.ungated.refundUnapplied(unappliedIds().get(0), OPERATOR_DECISION))
        .isInstanceOf(RefundResult.Refused.class);
    assertThat(shop.stripe.isOpen(page)).as("our unused checkout page is open").isFalse();
  }
}
