package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.PayLaterOrders;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests that the console's pages and files tell a tenant's support agent where the money is. */
@Tag("proof")
class ConsoleMoneyPagesIT {

  private final String tenant = UUID.randomUUID().toString();
  private final String agentKey = UUID.randomUUID().toString();
  private final String transfer = "tx-" + tenant;
  private final Site app;
  private final Api shop;
  private final Api operatorApi;
  private final ConsoleFixtures fixtures;
  private final ConsolePages agent;
  private final ConsolePages operator;

  ConsoleMoneyPagesIT(TestBed bed) {
    app = bed.onPostgres();
    String shopKey = UUID.randomUUID().toString();
    ApiKeys.add(app.rows(), shopKey, tenant, "orders,payments");
    ApiKeys.add(app.rows(), agentKey, tenant, "support");
    shop = app.as(shopKey);
    operatorApi = app.as(Api.OPERATOR);
    fixtures = new ConsoleFixtures(app);
    agent = ConsolePages.of(app, agentKey);
    operator = ConsolePages.of(app, Api.OPERATOR);
  }

  private String place(String reference, long totalMinor) {
    return fixtures.placeOrder(shop, reference, totalMinor);
  }

  /** Sends an operator's request, whose body is JSON with single quotes. */
  private void decide(String path, String body) {
    assertThat(operatorApi.post(Api.ADMIN + path, body.replace('\'', '"')).send().status())
        .isIn(200, 201);
  }

  private void deliver(String type, String data) {
    String event = "{'type':'payment.%s','data':{%s}}".formatted(type, data).replace('\'', '"');
    app.webhooks().deliver(UUID.randomUUID().toString(), event).send().assertStatus(200);
  }

  private static List<String> csv(ConsolePages user, String page) {
    return user.open(page + "&format=csv").text().lines().toList();
  }

  @Test
  void aWriteOffIsOnTheOrdersPageInTheListAndInTheFile() {
    String order = place("W-1", 30_000);
    decide(
        "/payments/" + fixtures.reportPayment(transfer, order, 3000) + "/resolution",
        "{'action':'apply','orderId':'%s','acceptDifference':true,'note':'agreed'}"
            .formatted(order));

    assertThat(agent.read("order.xhtml?id=" + order))
        .contains(
            "€300.00 Paid €270.00 written off",
            "Total €300.00 Paid €30.00 Written off €270.00 Due €0.00");
    assertThat(agent.read("orders.xhtml")).contains("Paid €270.00 written off");
    List<String> file = csv(agent, "orders.xhtml?status=PAID");
    assertThat(file.get(0))
        .contains(
            "Currency,Total,Paid,Refunded,Disputed,Due again after disputes,Written off,Open amount,");
    assertThat(file.get(1)).contains("EUR,300.00,30.00,0.00,0.00,0.00,270.00,0.00,");
  }

  @Test
  void theFileOfApprovalsKeepsItsReleasedColumnsAndEndsWithTheMoneyMoved() {
    String order = place("W-1", 90_000);
    app.rows()
        .run(
            """
            INSERT INTO approval (id, kind, subject, order_id, tenant, amount_minor, currency, command, reason, requested_by, requester, requested_at, status)
            VALUES (?, 'REFUND', ?, ?, ?, 160000, 'EUR', '{}', 'late', 'ann', 'ann', CURRENT_TIMESTAMP, 'REJECTED')""",
            order,
            order,
            order,
            tenant);
    app.rows()
        .run(
            "INSERT INTO approval_plan (approval_id, plan) VALUES (?, ?)",
            order,
            "{\"effects\":[],\"movedMinor\":80000,\"remainderMinor\":0}");

    List<String> file = csv(agent, "approvals.xhtml?status=ANY");

    assertThat(file.get(0))
        .endsWith(
            ",Request,Order,Currency,Amount,Requested by,Reason,Decided by,Status,Order reference,Money moved");
    assertThat(file.get(1)).endsWith(order + ",EUR,1600.00,ann,late,,Rejected,W-1,800.00");
  }

  @Test
  void supportReadsThatThePaymentIsADeadLetter() {
    String order = place("W-1", 100);
    try (PaymentQueue queue = app.queue()) {
      queue.send(tenant, "{\"type\":\"payment.settled\",\"data\":{\"orderId\":\"" + order + "\",");
      await("the dead letter").until(() -> queue.deadMessages().contains(tenant));
    }

    assertThat(agent.read("order.xhtml?id=" + order))
        .contains("is a dead letter. Ask somebody with the role ops.")
        .doesNotContain("has arrived", "Open the dead letter");
  }

  @Test
  void supportReadsWhereAMovedPaymentWent() {
    String order = place("W-1", 12_300);
    String otherTenants = fixtures.placeOrder(app.globex(), "G-" + tenant, 12_300);
    String payment = fixtures.reportPayment(transfer, order, 12_300);
    String move = "{'orderId':'%s','reason':'it is for %1$s'}";
    String page = "order.xhtml?id=" + order;

    decide("/payments/" + payment + "/move", move.formatted(place("W-2", 12_300)));
    assertThat(agent.read(page))
        .contains(
            "€123.00 arrived for this order, and was applied to order W-2.", "Applied to W-2");

    decide("/payments/" + payment + "/move", move.formatted(otherTenants));
    assertThat(agent.open(page).text())
        .contains("A payment for this order was applied elsewhere.")
        .doesNotContain(otherTenants, "G-" + tenant, payment);
    assertThat(operator.read(page)).contains("was applied to order G-" + tenant);
  }

  @Test
  void aTransferThatIsSplitBetweenTenantsShowsEachOnlyItsOwnPart() {
    String named = place("W-1", 99_900);
    String own = place("W-2", 10_000);
    String otherTenants = fixtures.placeOrder(app.globex(), "G-" + tenant, 5678);
    String payment = fixtures.reportPayment(transfer, named, 15_678);
    decide(
        "/payments/" + payment + "/resolution",
        "{'action':'split','note':'€56.78 for %2$s','shares':[{'orderId':'%1$s','amountMinor':10000},{'orderId':'%2$s','amountMinor':5678}]}"
            .formatted(own, otherTenants));
    deliver(
        "refunded",
        "'providerRef':'%1$s','refundRef':'re-%1$s','amountMinor':15678,'currency':'EUR'"
            .formatted(transfer));

    assertThat(agent.read("order.xhtml?id=" + named))
        .contains("was split: €100.00 was applied to order W-2, the rest was applied elsewhere.")
        .doesNotContain("has arrived");
    List<String> pagesWithStatus =
        List.of(
            "order.xhtml?id=" + named,
            "payment.xhtml?id=" + payment,
            "payments.xhtml",
            "search.xhtml?q=" + transfer.substring(1));
    assertThat(pagesWithStatus)
        .allSatisfy(
            page ->
                assertThat(agent.open(page).text())
                    .contains(">Split</span>")
                    .doesNotContain(">Dismissed</span>", otherTenants, "G-" + tenant, "€56.78"));
    assertThat(
            List.of(
                "order.xhtml?id=" + own,
                "refunds.xhtml",
                "refunds.xhtml?format=csv",
                "payments.xhtml?format=csv",
                "money-day.xhtml"))
        .allSatisfy(
            page ->
                assertThat(agent.open(page).assertStatus(200).text())
                    .contains("100.00")
                    .doesNotContain(otherTenants, "G-" + tenant, ",56.78", "€56.78"));
    assertThat(
            List.of(
                "/payments",
                "/payments/" + payment,
                "/payments/" + payment + "/receipt",
                "/orders/" + own + "/history"))
        .allSatisfy(
            path ->
                assertThat(app.as(agentKey).get(Api.ADMIN + path).send().assertStatus(200).text())
                    .doesNotContain(otherTenants, ":5678"));
    assertThat(csv(agent, "payments.xhtml?status=DISMISSED").get(1))
        .endsWith(",Dismissed,EUR,156.78,W-1,Split");
    assertThat(
            operatorApi.get(Api.ADMIN + "/payments/" + payment).send().json().getString("status"))
        .isEqualTo("DISMISSED");
  }

  @Test
  void aPaymentThatWasMergedWithAnotherOrdersIsShownAsMerged() {
    String named = place("W-1", 99_900);
    String claimed = place("W-2", 10_000);
    decide(
        "/orders/" + claimed + "/payments",
        "{'provider':'bank','providerRef':'typed-%s','amountMinor':10000,'currency':'EUR','reason':'statement'}"
            .formatted(tenant));
    String claim = app.rows().run("SELECT id FROM payment WHERE order_id = ?", claimed).get(0);
    String report = fixtures.reportPayment(transfer, named, 10_000);
    decide(
        "/payments/" + report + "/merge",
        "{'paymentId':'%s','reason':'one transfer'}".formatted(claim));

    assertThat(agent.read("order.xhtml?id=" + named))
        .contains("same money: €100.00 was applied to order W-2.");
    assertThat(agent.read("payment.xhtml?id=" + report))
        .contains("€100.00 Merged", "Merged by")
        .doesNotContain("Dismissed");
  }

  @Test
  void aRefundInTheProvidersDashboardIsListedAndExported() {
    String order = place("W-1", 10_000);
    String payment = fixtures.reportPayment(transfer, order, 10_000);
    deliver(
        "refunded",
        "'providerRef':'%s','refundRef':'=1+%s','amountMinor':2500,'currency':'EUR'"
            .formatted(transfer, tenant));

    assertThat(agent.read("refunds.xhtml?status=DONE"))
        .contains("€25.00", "W-1", "Made at the provider.");
    assertThat(agent.open("refunds.xhtml").text()).contains("payment.xhtml?id=" + payment);
    assertThat(agent.read("refunds.xhtml?to=2020-01-01")).contains("No refunds found.");
    List<String> file = csv(operator, "refunds.xhtml?tenant=" + tenant);
    assertThat(file).hasSize(2);
    assertThat(file.get(1))
        .contains("'=1+" + tenant)
        .endsWith("EUR,25.00,,W-1,Provider," + transfer);
    assertThat(app.as(agentKey).get(Api.ADMIN + "/refunds").send().text()).doesNotContain(order);
  }

  @Test
  void overdueAndAuthorizedOrdersAreListedWithWhatIsNeededToCollectThem() {
    PayLaterOrders orders = new PayLaterOrders(app, shop);
    String invoice =
        orders.place(
            "\"dueAt\":\"2020-01-02T12:00:00Z\",\"partialPayments\":true,\"metadata\":{\"email\":\"=ann@example.org\"}");
    fixtures.reportPayment(transfer, invoice, 4000);
    String held =
        orders.authorize(
            orders.place("\"capture\":\"manual\",\"metadata\":{\"customer\":\"00042\"}"));
    String deadline = orders.read(held).getJsonObject("authorization").getString("captureBefore");

    assertThat(agent.read("orders.xhtml?status=OVERDUE"))
        .contains(
            "Customer Total Open amount Status Due date",
            "=ann@example.org €100.00 €60.00 Overdue 2 Jan 2020, 12:00");
    assertThat(agent.read("orders.xhtml?status=HELD"))
        .contains("Status Capture before", "00042 €100.00 €100.00 Awaiting payment Authorized in ");
    assertThat(csv(agent, "orders.xhtml?status=OVERDUE").get(1))
        .contains(",60.00,'=ann@example.org,2020-01-02");
    assertThat(csv(agent, "orders.xhtml?status=HELD").get(1))
        .contains(",100.00,00042,," + deadline.substring(0, 10));
  }

  @Test
  void largeAmountsInFiveCurrenciesFitOnADeskAndOnAPhone() {
    for (String currency : List.of("EUR", "USD", "CHF", "JPY", "KWD")) {
      String body =
          "{'currency':'%s','lines':[{'name':'Ship','quantity':1,'unitPriceMinor':987654321098}]}"
              .formatted(currency);
      String order =
          shop.post(Api.ORDERS, body.replace('\'', '"')).send().assertStatus(201).orderId();
      String money =
          "'orderId':'%s','providerRef':'%s','currency':'%s','amountMinor':123456789012"
              .formatted(order, order, currency);
      deliver("settled", money.replace("123456789012", "987654321098"));
      deliver("settled", money.replace("'providerRef':'", "'providerRef':'second-"));
      deliver("refunded", money + ",'refundRef':'%s'".formatted(order));
      deliver("dispute-lost", money + ",'disputeRef':'%s'".formatted(order));
    }

    try (Browser browser = new Browser(app.server().uri("/admin/"))) {
      browser.open("index.xhtml");
      browser.type("API key", agentKey);
      browser.press("Log in");
      browser.awaitText("Needs attention");
      for (String page :
          List.of("index.xhtml", "money.xhtml", "refunds.xhtml", "orders.xhtml?status=OWED")) {
        browser.setWidth(1280);
        browser.open(page);
        assertThat(browser.hasElement("td.number, .figures dd")).as(page).isTrue();
        assertThat(browser.text())
            .as("the titles of " + page)
            .containsPattern("Net|Amount|Open amount");
        assertThat(browser.isWiderThanItsWindow()).as(page).isFalse();
        browser.assertAccessibleAndResponsive("currencies-" + page);
      }
    }
  }
}
