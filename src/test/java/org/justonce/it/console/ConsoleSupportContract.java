package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;

/** Tests the console as a support agent of one tenant uses it. */
abstract class ConsoleSupportContract {

  private final String tenant = UUID.randomUUID().toString();
  private final String email = "ann." + tenant + "@example.org";
  private final Site app;
  private final Api shop;
  private final ConsolePages agent;
  private final ConsolePages operator;

  ConsoleSupportContract(Site app) {
    this.app = app;
    String shopKey = UUID.randomUUID().toString();
    String agentKey = UUID.randomUUID().toString();
    ApiKeys.add(app.rows(), shopKey, tenant, "orders,payments");
    ApiKeys.add(app.rows(), agentKey, tenant, "support");
    shop = app.as(shopKey);
    agent = ConsolePages.of(app, agentKey);
    operator = ConsolePages.of(app, Api.OPERATOR);
  }

  private Call orderRequest(Api client, String reference, String currency, long totalMinor) {
    return client.post(
        Api.ORDERS,
        """
        {"currency":"%s","reference":"%s","metadata":{"email":"%s"},
         "lines":[{"name":"Tea","quantity":1,"unitPriceMinor":%d}]}"""
            .formatted(currency, reference, email, totalMinor));
  }

  private Settlement placeAndPay(String reference, long totalMinor) {
    String order = orderRequest(shop, reference, "EUR", totalMinor).send().orderId();
    Settlement payment = Settlement.of(order).withAmount(totalMinor);
    assertThat(shop.pay(payment).send().status()).isEqualTo(201);
    return payment;
  }

  private void sendWebhook(Settlement payment, String eventType, String field, long amountMinor) {
    String event =
        payment
            .withAmount(amountMinor)
            .asCallback()
            .replace("settled", eventType)
            .replace("2026-01-01T00:00:00Z", Instant.now().toString())
            .replace(
                "\"orderId\"", "\"%s\":\"%s\",\"orderId\"".formatted(field, eventType + tenant));
    assertThat(app.webhooks().deliver(eventType + tenant, event).send().status()).isEqualTo(200);
  }

  private String search(ConsolePages user, String text) {
    return user.read("search.xhtml?q=" + ConsolePages.encode(text));
  }

  @Test
  void anEmailAddressFindsTheAgentsTenantsOrdersUntilItIsErased() {
    String first = orderRequest(shop, "W-1", "EUR", 100).send().orderId();
    String second = orderRequest(shop, "W-2", "EUR", 200).send().orderId();
    orderRequest(app.globex(), "G-" + tenant, "EUR", 300).send();

    for (String searchTerm :
        List.of(
            email,
            "Ann Example <" + email.toUpperCase(Locale.ROOT) + ">",
            "mailto:" + email,
            email + ",")) {
      assertThat(search(agent, searchTerm))
          .as(searchTerm)
          .containsSubsequence(
              "W-2 " + email + " €2.00 Awaiting payment", "W-1 " + email + " €1.00")
          .doesNotContain("G-");
    }
    assertThat(search(operator, email)).contains("W-1", "G-" + tenant);
    assertThat(operator.read("order.xhtml?id=" + first))
        .contains(email, "W-2 Awaiting payment €2.00")
        .doesNotContain("G-");
    assertThat(agent.open("search.xhtml?q=w-2").header("Location").orElseThrow()).endsWith(second);

    agent.submit("order.xhtml?id=" + first, "erasure", "do", Map.of("erasure:reason", "requested"));

    assertThat(agent.read("orders.xhtml?metadata=" + email)).contains("W-2").doesNotContain("W-1");
    assertThat(agent.read("order.xhtml?id=" + first)).doesNotContain(email);
  }

  @Test
  void aSearchByAmountFindsOrdersOfAnyAgeAndCurrency() {
    long amountMajor = ConsoleFixtures.rareAmount();
    String oldOrder = orderRequest(shop, "W-old", "EUR", amountMajor * 100).send().orderId();
    app.rows()
        .run("UPDATE customer_order SET created_at = '2020-01-01 00:00:00' WHERE id = ?", oldOrder);
    orderRequest(shop, "W-yen", "JPY", amountMajor).send();
    orderRequest(shop, "W-cents", "EUR", amountMajor).send();
    orderRequest(app.globex(), "G-" + tenant, "EUR", amountMajor * 100).send();
    orderRequest(shop, "W-new", "EUR", amountMajor * 100).send();

    assertThat(search(agent, String.format(Locale.GERMAN, "%,d,00 €", amountMajor)))
        .containsSubsequence("W-new", "W-yen", "W-old")
        .doesNotContain("W-cents", "G-");
    assertThat(operator.read("orders.xhtml?sort=OLDEST&total=" + amountMajor))
        .containsSubsequence("W-old", "W-yen", "G-", "W-new");
    assertThat(search(agent, BigDecimal.valueOf(amountMajor, 2).toPlainString()))
        .as("listed, not opened")
        .contains("W-cents");
    new ConsoleFixtures(app).reportPayment("short-" + tenant, oldOrder, amountMajor * 100 - 1);
    assertThat(search(agent, BigDecimal.valueOf(amountMajor * 100 - 1, 2).toPlainString()))
        .contains("short-" + tenant);
    assertThat(agent.read("orders.xhtml?status=INVENTORY_RESERVED&total=" + amountMajor))
        .contains("W-old", "W-yen")
        .doesNotContain("W-cents");
    assertThat(agent.read("orders.xhtml?tenant=globex&total=" + amountMajor))
        .contains("No orders found.");
  }

  @Test
  void theEventFilterRejectsAReferenceSharedBySeveralTenants() {
    orderRequest(shop, tenant, "EUR", 100).send();
    assertThat(operator.read("outbox.xhtml?stream=" + tenant)).contains("order.placed");

    orderRequest(app.globex(), tenant, "EUR", 100).send();

    assertThat(operator.read("outbox.xhtml?stream=" + tenant))
        .contains("Orders of several tenants have this reference.");
  }

  @Test
  void anUnpaidOrderSaysWhatItsProviderHasReported() {
    String order = orderRequest(shop, "W-1", "EUR", 100).send().orderId();
    assertThat(agent.read("order.xhtml?id=" + order))
        .contains(
            "€1.00 is due, and no payment for it has arrived. No payment was started through Justonce.");

    app.webhooks()
        .deliver(
            tenant,
            Settlement.of(order)
                .asCallback()
                .replace("settled", "failed")
                .replace("\"orderId\"", "\"reason\":\"insufficient_funds\",\"orderId\""))
        .send();

    assertThat(agent.read("order.xhtml?id=" + order))
        .contains("Last report of the provider: Payment failed (insufficient funds).");
  }

  @Test
  void eachListAndExportShowsOrderReferencesAndCanBeFiltered() {
    Settlement refunded = placeAndPay("W-refunded", 500);
    Settlement disputed = placeAndPay("W-disputed", 700);
    agent.submit(
        "order.xhtml?id=" + refunded.orderId(),
        "refund",
        "do",
        Map.of("refund:refundAmount", "1", "refund:refundReason", "late"));
    sendWebhook(refunded, "refunded", "refundRef", 50);
    sendWebhook(disputed, "disputed", "disputeRef", 700);
    app.rows()
        .run(
            """
            INSERT INTO approval (id, kind, subject, order_id, tenant, amount_minor, currency, command, reason, requested_by, requester, requested_at, status)
            VALUES (?, 'REFUND', ?, ?, ?, 400, 'EUR', '{}', 'late', 'ann', 'ann', CURRENT_TIMESTAMP, 'REJECTED')""",
            tenant,
            refunded.orderId(),
            refunded.orderId(),
            tenant);
    String tenantFilter = "tenant=" + tenant;

    Map.of(
            "orders.xhtml?status=REFUNDED&" + tenantFilter, refunded,
            "orders.xhtml?status=DISPUTED&" + tenantFilter, disputed,
            "payments.xhtml?order=" + refunded.orderId(), refunded,
            "refunds.xhtml?" + tenantFilter, refunded,
            "approvals.xhtml?status=ANY&" + tenantFilter, refunded,
            "disputes.xhtml?status=ANY&" + tenantFilter, disputed,
            "audit.xhtml?target=" + refunded.orderId(), refunded)
        .forEach(
            (page, payment) -> {
              boolean isRefunded = payment.equals(refunded);
              String reference = isRefunded ? "W-refunded" : "W-disputed";
              assertThat(operator.read(page + "&hours=24"))
                  .as(page)
                  .contains(reference)
                  .doesNotContain(payment.orderId(), isRefunded ? "W-disputed" : "W-refunded");
              assertThat(operator.open(page + "&format=csv").text())
                  .as(page)
                  .contains(payment.orderId(), reference);
              assertThat(operator.read(page + "&to=2020-01-01")).as(page).doesNotContain(reference);
            });
    for (String list : List.of("refunds", "approvals", "disputes")) {
      assertThat(
              operator.read(
                  list + ".xhtml?tenant=nobody" + (list.equals("refunds") ? "" : "&status=ANY")))
          .contains(" found.");
    }
    assertThat(agent.open("money.xhtml?movements=true&format=csv").text())
        .contains(refunded.orderId() + ",EUR,5.00,W-refunded");
    assertThat(agent.read("approvals.xhtml")).contains("No requests found.");
  }

  @Test
  void theOverviewShowsOnlyTheTenantsOwnTotals() {
    waitIfMidnightIsNear();
    sendWebhook(placeAndPay("W-1", 120_000), "refunded", "refundRef", 2_550);
    sendWebhook(placeAndPay("W-2", 700), "disputed", "disputeRef", 700);

    assertThat(agent.read("index.xhtml"))
        .contains("Net change €1,174.50 Received €1,207.00 Refunded -€25.50 Disputed -€7.00")
        .doesNotContain("Duplicates");
  }

  @Test
  void theOverviewCountsEachDuplicateInTheLayerThatStoppedIt() {
    waitIfMidnightIsNear();
    Call orderCall = orderRequest(shop, "W-1", "EUR", 100).key("placing");
    Settlement payment = Settlement.of(orderCall.send().orderId());
    Call webhook = app.webhooks().deliver(tenant, payment.asCallback());
    webhook.send();
    Supplier<Call> refundCall =
        () ->
            shop.post(
                Api.ORDERS + "/" + payment.orderId() + "/refunds",
                "{\"amountMinor\":1,\"reference\":\"R\"}");
    refundCall.get().send();
    long apiBefore = duplicateCount("API");
    long domainBefore = duplicateCount("Domain");
    long messageBefore = duplicateCount("Message");

    orderCall.send();
    webhook.send();
    shop.pay(payment).send();
    orderRequest(shop, "W-1", "EUR", 100).send();
    refundCall.get().send();

    await()
        .until(
            () ->
                duplicateCount("API") > apiBefore
                    && duplicateCount("Domain") >= domainBefore + 3
                    && duplicateCount("Message") > messageBefore);
    assertThat(agent.read("order.xhtml?id=" + payment.orderId()))
        .contains(
            "Duplicate payment ignored Message layer", "Duplicate payment ignored Domain layer");
  }

  /** Duplicates are caught by idempotency key (API), business rule (Domain) or message id. */
  private long duplicateCount(String layer) {
    Matcher count =
        Pattern.compile(layer + " layer Same [a-z ]+ ([0-9,]+)")
            .matcher(operator.read("index.xhtml"));
    assertThat(count.find()).isTrue();
    return Long.parseLong(count.group(1).replace(",", ""));
  }

  private static void waitIfMidnightIsNear() {
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> LocalTime.now(ZoneOffset.UTC).isBefore(LocalTime.of(23, 58)));
  }
}
