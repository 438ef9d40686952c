package org.justonce.it.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Tests partial payments ("parts"), and payments that differ from the order's total. An "unapplied"
 * payment is stored for an operator, but counts for no order. Amounts are in cents.
 */
class PartialPaymentsIT {

  private static final long TOTAL = 10 * Api.PRICE;

  private final String id = UUID.randomUUID().toString();
  private final ProviderServer provider;
  private final Site app;
  private final Api shop;
  private final Api operator;

  PartialPaymentsIT(TestBed bed) {
    this.provider = bed.provider();
    this.app = bed.onPostgres();
    this.shop = app.acme();
    this.operator = app.as(Api.OPERATOR);
  }

  private String placeOrder(boolean allowsPartialPayments) {
    String body = Api.orderBody(TestArchive.sku(45), 10).strip();
    return shop.post(
            Api.ORDERS,
            body.substring(0, body.length() - 1)
                + ",\"partialPayments\":"
                + allowsPartialPayments
                + "}")
        .send()
        .assertStatus(201)
        .orderId();
  }

  private Settlement part(String order, long amount) {
    return Settlement.of(order).withAmount(amount).withReference(amount + "-" + id);
  }

  private String balance(String order) {
    JsonObject json = shop.get(Api.ORDERS + "/" + order).send().json();
    return "%s paid %s due %s"
        .formatted(json.getString("status"), json.get("paidMinor"), json.get("dueMinor"));
  }

  private List<String> unappliedReasons(String order) {
    return app.rows()
        .run(
            "SELECT reason FROM payment WHERE claimed_order_id = ? AND status = 'UNAPPLIED'",
            order);
  }

  @ParameterizedTest
  @CsvSource({
    "partPayment, INVENTORY_RESERVED paid 400 due 620",
    "acceptDifference, PAID paid 400 due 0"
  })
  void aPartlyRefundedPartLeavesTheRestDueUnlessThatIsWrittenOff(String choice, String balance) {
    Settlement part = part("nothing", 400);
    app.webhooks().deliver(id, part.asCallback()).send();
    String refundEvent =
        part.withAmount(20)
            .asCallback()
            .replace("payment.settled", "payment.refunded")
            .replace("\"orderId\"", "\"refundRef\":\"re-" + id + "\",\"orderId\"");
    app.webhooks().deliver(id + "-2", refundEvent).send();
    String payment =
        app.rows().run("SELECT id FROM payment WHERE provider_ref = ?", part.providerRef()).get(0);
    String order = placeOrder(true);
    String body = Api.applyTo(order).replaceFirst("\\{", "{\"" + choice + "\":true,");
    assertThat(operator.resolve(payment, body).send().status()).isEqualTo(200);
    assertThat(balance(order)).isEqualTo(balance);
  }

  @Test
  void partsAddUpUntilNothingIsDue() {
    String order = placeOrder(true);
    assertThat(balance(order)).isEqualTo("INVENTORY_RESERVED paid 0 due 1000");
    assertThat(shop.pay(part(order, 400)).send().status()).isEqualTo(201);
    assertThat(shop.pay(part(order, 400)).send().status()).as("the same part").isEqualTo(200);
    assertThat(balance(order)).isEqualTo("INVENTORY_RESERVED paid 400 due 600");
    assertThat(shop.pay(part(order, 601)).send().summary()).isEqualTo("422 amount-mismatch");
    assertThat(app.webhooks().deliver(id, part(order, 700).asCallback()).send().text())
        .contains("UNAPPLIED", "amount-mismatch");
    assertThat(app.webhooks().deliver(id + "-2", part(order, 600).asCallback()).send().text())
        .contains("APPLIED");
    assertThat(balance(order)).isEqualTo("PAID paid 1000 due 0");
    assertThat(shop.pay(part(order, 1)).send().summary()).isEqualTo("409 order-state-conflict");
    assertThat(app.rows().events(order, "order.paid")).isOne();
    assertThat(unappliedReasons(order)).containsExactly("amount-mismatch");
    assertThat(shop.get(Api.ORDERS + "?limit=200").send().status()).isEqualTo(200);
    assertThat(shop.get(Api.ORDERS + "/" + order + "/history").send().text()).contains("part-paid");
  }

  @Test
  void anOrderWithoutPartialPaymentsNeedsTheFullAmount() {
    String order = placeOrder(false);
    assertThat(shop.pay(part(order, 400)).send().summary()).isEqualTo("422 amount-mismatch");
    assertThat(shop.pay(part(order, TOTAL)).send().status()).isEqualTo(201);
  }

  @Test
  void partsOfACancelledOrderBecomeUnapplied() {
    String order = placeOrder(true);
    shop.pay(part(order, 400)).send();
    shop.pay(part(order, 100)).send();
    assertThat(shop.cancel(order).send().status()).isEqualTo(200);
    assertThat(balance(order)).isEqualTo("CANCELLED paid 0 due 0");
    assertThat(unappliedReasons(order)).containsExactly("order-cancelled", "order-cancelled");
    String other = placeOrder(true);
    String payment =
        app.rows()
            .run("SELECT id FROM payment WHERE claimed_order_id = ? AND amount_minor = 400", order)
            .get(0);
    assertThat(operator.resolve(payment, Api.applyTo(other)).send().status()).isEqualTo(200);
    assertThat(balance(other)).isEqualTo("INVENTORY_RESERVED paid 400 due 600");
  }

  @Test
  void anOperatorCanAcceptAnUnderpaymentAsFullPayment() {
    String order = placeOrder(false);
    app.webhooks().deliver(id, part(order, 995).asCallback()).send();
    String payment =
        app.rows().run("SELECT id FROM payment WHERE claimed_order_id = ?", order).get(0);
    String apply = Api.applyTo(order);
    assertThat(operator.resolve(payment, apply).send().summary()).isEqualTo("422 amount-mismatch");
    String acceptingBody = apply.replace("}", ",\"acceptDifference\":true}");
    assertThat(operator.resolve(payment, acceptingBody).send().status()).isEqualTo(200);
    assertThat(operator.resolve(payment, acceptingBody).send().json().getBoolean("alreadyResolved"))
        .isTrue();
    assertThat(balance(order)).isEqualTo("PAID paid 995 due 0");
    assertThat(shop.get(Api.ORDERS + "/" + order + "/history").send().text())
        .contains("\"type\":\"difference-accepted\"", "\"amountMinor\":-5");
  }

  @Test
  void anOperatorSettlesAPartlyPaidOrderByAcceptingTheShortfall() {
    String order = placeOrder(true);
    shop.pay(part(order, 400)).send();
    app.webhooks().deliver(id, part("lost-" + id, 500).asCallback()).send();
    String payment =
        app.rows().run("SELECT id FROM payment WHERE claimed_order_id = ?", "lost-" + id).get(0);
    String acceptingBody = Api.applyTo(order).replace("}", ",\"acceptDifference\":true}");
    assertThat(operator.resolve(payment, acceptingBody).send().status()).isEqualTo(200);
    assertThat(balance(order)).isEqualTo("PAID paid 900 due 0");
  }

  @Test
  void anOperatorCompletesAnUnreadablePaymentAndAcceptsTheDifference() {
    String order = placeOrder(false);
    String unreadable = part(order, 990).asCallback().replace("amountMinor", "amount");
    app.webhooks().deliver(id, unreadable).send();
    String payment =
        app.rows().run("SELECT id FROM payment WHERE claimed_order_id = ?", order).get(0);
    String data = ",\"providerRef\":\"%s\",\"amountMinor\":990,\"currency\":\"EUR\"}".formatted(id);
    String correction = Api.applyTo(order).replace("}", data);
    assertThat(operator.resolve(payment, correction).send().summary())
        .isEqualTo("422 amount-mismatch");
    String acceptingBody = correction.replace("}", ",\"acceptDifference\":true}");
    assertThat(operator.resolve(payment, acceptingBody).send().status()).isEqualTo(200);
    assertThat(operator.resolve(payment, acceptingBody).send().json().getBoolean("alreadyResolved"))
        .isTrue();
    assertThat(balance(order)).isEqualTo("PAID paid 990 due 0");
  }

  /** A "page" is the provider's hosted checkout page. The first page asks for the full amount. */
  @Test
  void afterAPartialPaymentANewPageAsksForTheRest() {
    String order = placeOrder(true);
    Answer fullAmountPage = shop.requestPayment(order, "test-pay").send();
    assertThat(fullAmountPage.status()).isEqualTo(202);
    shop.pay(part(order, 400)).send();
    Answer remainderPage = shop.requestPayment(order, "test-pay").send();
    assertThat(remainderPage.json().getString("providerPaymentId"))
        .isNotEqualTo(fullAmountPage.json().getString("providerPaymentId"));
    assertThat(provider.lastRequest(order).body()).contains("\"amountMinor\":600");
    assertThat(shop.requestPayment(order, "test-pay").send().json())
        .isEqualTo(remainderPage.json());
  }

  /** Two providers use the same reference for two different payments. */
  @Test
  void anOperatorBooksThePaymentOfASecondProvider() {
    String order = placeOrder(true);
    shop.pay(part(order, 400).withReference(id)).send();
    Settlement second = part(order, 600).withReference(id).withProvider("test-pay");
    assertThat(app.webhooks().as("test-pay").deliver(id, second.asCallback()).send().text())
        .contains("UNAPPLIED", "payment-reference-used");
    String payment =
        app.rows()
            .run("SELECT id FROM payment WHERE provider = 'test-pay' AND provider_ref = ?", id)
            .get(0);
    assertThat(operator.resolve(payment, Api.applyTo(order)).send().status()).isEqualTo(200);
    assertThat(
            operator
                .resolve(payment, Api.applyTo(order))
                .send()
                .json()
                .getBoolean("alreadyResolved"))
        .isTrue();
    assertThat(balance(order)).isEqualTo("PAID paid 1000 due 0");
  }

  @Test
  void partsOfAnExpiredOrderBecomeUnapplied() {
    String order = placeOrder(true);
    shop.pay(part(order, 400)).send();
    app.rows().run("UPDATE customer_order SET expires_at = created_at WHERE id = ?", order);
    await("the order has expired").until(() -> shop.statusOf(order).equals("EXPIRED"));
    assertThat(balance(order)).isEqualTo("EXPIRED paid 0 due 0");
    assertThat(unappliedReasons(order)).containsExactly("order-expired");
  }

  @Test
  void anOperatorCannotAcceptAnotherCurrency() {
    String order = placeOrder(false);
    Settlement dollars = new Settlement(Settlement.PROVIDER, id, order, 995, "USD");
    app.webhooks().deliver(id, dollars.asCallback()).send();
    String payment =
        app.rows().run("SELECT id FROM payment WHERE claimed_order_id = ?", order).get(0);
    String acceptingBody = Api.applyTo(order).replace("}", ",\"acceptDifference\":true}");
    assertThat(operator.resolve(payment, acceptingBody).send().summary())
        .isEqualTo("422 amount-mismatch");
    assertThat(balance(order)).isEqualTo("INVENTORY_RESERVED paid 0 due 1000");
  }

  @Test
  void anUnreadablePaymentCannotTakeTheReferenceOfAnAppliedOne() {
    shop.pay(part(placeOrder(false), TOTAL).withReference(id)).send();
    String order = placeOrder(false);
    String unreadable = part(order, 990).asCallback().replace("amountMinor", "amount");
    app.webhooks().deliver(id, unreadable).send();
    String payment =
        app.rows().run("SELECT id FROM payment WHERE claimed_order_id = ?", order).get(0);
    String correction =
        ",\"providerRef\":\"%s\",\"amountMinor\":990,\"currency\":\"EUR\",\"acceptDifference\":true}"
            .formatted(id);
    assertThat(
            operator.resolve(payment, Api.applyTo(order).replace("}", correction)).send().summary())
        .isEqualTo("409 payment-reference-used");
    assertThat(balance(order)).isEqualTo("INVENTORY_RESERVED paid 0 due 1000");
  }

  @Test
  void aPaymentPageIsDiscardedIfAPartIsPaidWhileItOpens() {
    String order = placeOrder(true);
    provider.hold(order);
    CompletableFuture<Answer> fullAmountPage = shop.requestPayment(order, "test-pay").sendAsync();
    await("the request reaches the provider").until(() -> provider.heldRequestCount(order) == 1);
    shop.pay(part(order, 400)).send();
    provider.release(order);
    assertThat(fullAmountPage.join().summary()).isEqualTo("502 provider-failed");
    assertThat(shop.requestPayment(order, "test-pay").send().status()).isEqualTo(202);
    assertThat(provider.lastRequest(order).body()).contains("\"amountMinor\":600");
  }
}
