package org.justonce.it.payments;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.PayLaterOrders;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests capturing and releasing card authorizations, and invoices, by HTTP, JMS and console. */
class CaptureIT {

  private static final String ORDERS = "justonce.orders";

  private final ProviderServer provider;
  private final Site app;
  private final Api shop;
  private final Api operator;
  private final PayLaterOrders orders;

  CaptureIT(TestBed bed) {
    provider = bed.provider();
    app = bed.onPostgres();
    shop = app.acme();
    operator = app.as(Api.OPERATOR);
    orders = new PayLaterOrders(app, shop);
  }

  private static Answer post(Api caller, String order, String action, String body) {
    return caller.post(Api.ORDERS + "/" + order + "/" + action, body).send();
  }

  @Test
  void aCaptureByHttpIsMadeOnce() {
    String order = orders.placeAuthorizedOrder();
    assertThat(post(app.globex(), order, "capture", "{}").status()).isEqualTo(404);
    assertThat(post(shop, order, "capture", "{\"amountMinor\":10001}").text())
        .contains("capture-too-high");
    assertThat(post(shop, order, "capture", "{\"amountMinor\":null}").text())
        .contains("validation-failed");

    assertThat(post(shop, order, "capture", "{\"amountMinor\":9000}").status()).isEqualTo(202);

    assertThat(orders.awaitAuthorization(order, "CAPTURED").getInt("paidMinor")).isEqualTo(9000);
    assertThat(post(shop, order, "capture", "{\"amountMinor\":9000}").status()).isEqualTo(200);
    assertThat(post(shop, order, "capture", "{}").status()).isEqualTo(409);
    assertThat(provider.requestCount(order)).isOne();
  }

  @Test
  void ordersAreCapturedExtendedAndReleasedByMessage() {
    String captured = orders.placeAuthorizedOrder();
    String released = orders.placeAuthorizedOrder();
    String invoice = orders.placeOverdueInvoice();
    String message = "{\"type\":\"%s\",\"tenant\":\"%s\",\"orderId\":\"%s\"%s}";
    try (MessagePartner partner = MessagePartner.of(app)) {
      assertThat(
              Stream.of(
                      message.formatted("capture", "globex", captured, ""),
                      message.formatted("capture", "acme", captured, ""),
                      message.formatted("capture", "acme", captured, ""),
                      message.formatted("cancellation", "acme", released, ""),
                      message.formatted(
                          "extension", "acme", invoice, ",\"dueAt\":\"2099-01-01T00:00:00Z\""),
                      message.formatted("shipment", "acme", captured, ""))
                  .map(
                      body -> partner.request(ORDERS, UUID.randomUUID().toString(), body).status()))
          .containsExactly(404, 202, 200, 200, 200, 422);
    }

    assertThat(orders.awaitAuthorization(captured, "CAPTURED").getString("status"))
        .isEqualTo("PAID");
    assertThat(orders.awaitAuthorization(released, "RELEASED").getString("status"))
        .isEqualTo("CANCELLED");
    assertThat(orders.read(invoice).getBoolean("overdue")).isFalse();
  }

  @Test
  void operatorsSeeExpiringAuthorizationsAndCaptureOrCancelInTheConsole() {
    String captured = orders.placeAuthorizedOrder();
    String released = orders.placeAuthorizedOrder();
    ConsolePages console = ConsolePages.of(app, Api.OPERATOR);
    assertThat(console.read("index.xhtml")).contains("lapsing authorization");
    assertThat(console.open("orders.xhtml?status=LAPSING").text()).contains(captured, released);

    console.submit(
        "order.xhtml?id=" + captured,
        "capture",
        "do",
        Map.of("capture:captureAmount", "90.50", "capture:reason", "one is missing"));
    console.submit(
        "order.xhtml?id=" + released,
        "cancellation",
        "do",
        Map.of("cancellation:reason", "sold out"));

    assertThat(orders.awaitAuthorization(captured, "CAPTURED").getInt("paidMinor")).isEqualTo(9050);
    orders.awaitAuthorization(released, "RELEASED");
    assertThat(console.read("order.xhtml?id=" + captured))
        .contains("Capture of €90.50 requested", "one is missing");
  }

  @Test
  void theHoldThatAShopHasClaimedAsAPaymentIsCapturedInTheConsole() {
    String order = orders.place("\"capture\":\"manual\"");
    String claim =
        "{\"provider\":\"test-pay\",\"providerRef\":\"%s\",\"amountMinor\":10000,\"currency\":\"EUR\"}";
    post(shop, order, "payments", claim.formatted(order)).assertStatus(201);
    assertThat(orders.read(orders.authorize(order)).getString("status")).isEqualTo("PAID");
    ConsolePages console = ConsolePages.of(app, Api.OPERATOR);
    String page = "order.xhtml?id=" + order;
    assertThat(console.read(page)).contains("Amount to capture");
    Function<String, String> plan =
        amount ->
            console
                .submitOnce(
                    page,
                    "capture",
                    "do",
                    Map.of("capture:captureAmount", amount, "capture:reason", "shipped"))
                .text();
    assertThat(plan.apply("600"))
        .contains("At most €100.00 can be captured.")
        .doesNotContain("<dialog");
    assertThat(plan.apply("90"))
        .contains("<dt>Written off</dt> <dd>€10.00</dd>")
        .doesNotContain("Overpaid");

    console.submit(
        page, "capture", "do", Map.of("capture:captureAmount", "90", "capture:reason", "shipped"));

    orders.awaitAuthorization(order, "CAPTURED");
    assertThat(console.read(page))
        .contains("Paid €90.00 Written off €10.00")
        .doesNotContain("Amount to capture");
    assertThat(provider.requestCount(order)).isOne();
  }

  @Test
  void operatorsCaptureCancelAndAcceptAnUnderpaymentByApi() {
    String authorizedOrder = orders.placeAuthorizedOrder();
    String voidedInvoice = orders.placeOverdueInvoice();
    String discountedInvoice = orders.placeOverdueInvoice();
    String admin = "/api/v1/admin/orders/";
    assertThat(operator.get("/api/v1/admin/orders?overdue=true").send().text())
        .contains(voidedInvoice)
        .doesNotContain(authorizedOrder);
    assertThat(shop.get(Api.ORDERS + "?overdue=true").send().text())
        .contains(voidedInvoice)
        .doesNotContain(authorizedOrder);

    operator.post(admin + authorizedOrder + "/capture", "{\"reason\":\"shipped\"}").send();
    operator.post(admin + voidedInvoice + "/cancellation", "{\"reason\":\"credited\"}").send();
    operator
        .post(
            admin + discountedInvoice + "/payments",
            """
        {"provider":"bank","providerRef":"%s","amountMinor":9800,"currency":"EUR","acceptDifference":true,"reason":"discount"}"""
                .formatted(discountedInvoice))
        .send();

    orders.awaitAuthorization(authorizedOrder, "CAPTURED");
    assertThat(
            Stream.of(voidedInvoice, discountedInvoice)
                .map(order -> orders.read(order).getString("status")))
        .containsExactly("CANCELLED", "PAID");
  }

  @Test
  void aBankTransferIsSplitAcrossInvoicesInTheConsoleAndByApi() {
    String first = orders.placeOverdueInvoice();
    String second = orders.placeOverdueInvoice();
    String third = orders.placeOverdueInvoice();
    String event =
        "{\"type\":\"payment.settled\",\"data\":{\"orderId\":\"INV-1\",\"providerRef\":\"%s\",\"amountMinor\":29800,\"currency\":\"EUR\"}}";
    app.webhooks().as("test-pay").deliver(first, event.formatted(first)).send();
    String transfer = app.rows().run("SELECT id FROM payment WHERE provider_ref = ?", first).get(0);
    ConsolePages console = ConsolePages.of(app, Api.OPERATOR);

    console.submit(
        "payment.xhtml?id=" + transfer,
        "split",
        "do",
        Map.of(
            "shareOrder1",
            first,
            "shareAmount1",
            "100",
            "shareOrder3",
            second,
            "shareAmount3",
            "98.00",
            "shareRule3",
            "ACCEPT_DIFFERENCE",
            "split:reason",
            "advice"));
    String remainderId =
        app.rows()
            .run("SELECT id FROM payment WHERE shared_ref = ? AND status = 'UNAPPLIED'", first)
            .get(0);
    operator
        .post(
            "/api/v1/admin/payments/" + remainderId + "/resolution",
            "{\"action\":\"split\",\"note\":\"advice\",\"shares\":[{\"orderId\":\"%s\",\"amountMinor\":10000}]}"
                .formatted(third))
        .send();

    assertThat(Stream.of(first, second, third).map(order -> orders.read(order).getString("status")))
        .containsOnly("PAID");
    assertThat(console.read("payment.xhtml?id=" + transfer)).contains("Split", "€98.00");
  }

  @Test
  void onlyTheProvidersOwnTenantFindsAPaymentWithoutAnOrder() {
    String reference = UUID.randomUUID().toString();
    String event =
        "{\"type\":\"payment.settled\",\"data\":{\"orderId\":\"INV-1\",\"providerRef\":\"%s\",\"amountMinor\":700,\"currency\":\"EUR\"}}";
    app.webhooks().as("globex-bank").deliver(reference, event.formatted(reference)).send();
    String payment =
        app.rows().run("SELECT id FROM payment WHERE provider_ref = ?", reference).get(0);

    for (String tenant : List.of("globex", "acme")) {
      String apiKey = (tenant + reference).substring(0, 36);
      ApiKeys.add(app.rows(), apiKey, tenant, "finance");
      ConsolePages console = ConsolePages.of(app, apiKey);
      assertThat(
              Stream.of(
                      "payments.xhtml?providerRef=" + reference,
                      "search.xhtml?q=" + reference.substring(9),
                      "payment.xhtml?id=" + payment)
                  .map(console::open)
                  .map(
                      page ->
                          page.status() == 302
                              || (page.status() == 200 && page.text().contains(payment))))
          .as(tenant)
          .containsOnly(tenant.equals("globex"));
    }
  }
}
