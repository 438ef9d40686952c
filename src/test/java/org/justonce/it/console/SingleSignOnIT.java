package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Tests OpenID Connect login for console users and API clients. Approvals are enabled, and console
 * login by API key is disabled.
 */
@Tag("proof")
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SingleSignOnIT {
  private final IdentityProvider provider;
  private final Site app;
  private final Api shop;

  SingleSignOnIT(TestBed bed) throws IOException {
    PostgresDatabase database = bed.postgres().create("sign_on");
    ServerSetup setup = ServerSetup.postgres("sign-on", TestArchive.product(), database);
    provider = bed.keep(new IdentityProvider(setup.httpPort()));
    app =
        new Site(
            bed.start(
                setup
                    .with("justonce.oidc.issuer", provider.issuer())
                    .with("justonce.oidc.client-id", "justonce")
                    .with("justonce.oidc.client-secret", "of-the-tests")
                    .with(
                        "justonce.oidc.groups",
                        "helpdesk=support@acme,accounting=finance,shops=orders@acme,shops=payments-in@acme,partners=orders@initech")
                    .with("justonce.login.keys", "false")
                    .with(
                        "justonce.payment.providers.acme-pay.webhook-secrets",
                        ServerSetup.WEBHOOK_SECRET)
                    .with("justonce.approval.thresholds", "500 EUR")
                    .with("justonce.time-zone", "Europe/Berlin")),
            database.rows());
    shop = app.as(provider.accessToken("justonce-api"));
  }

  @AfterAll
  void stopServer() {
    app.server().close();
  }

  private static Call invoiceRequest(Api client) {
    return client.post(
        Api.ORDERS,
        "{\"currency\":\"EUR\",\"lines\":[{\"name\":\"Consulting\",\"quantity\":1,\"unitPriceMinor\":900000}]}");
  }

  private static void signIn(Browser browser, String user) {
    browser.follow("Log in with single sign-on");
    browser.type("User", user);
    browser.press("Sign in");
  }

  @Test
  void supportRequestsALargeRefundAndFinanceApprovesItOnAPhone() {
    String order = invoiceRequest(shop).send().orderId();
    String otherTenantsOrder = invoiceRequest(app.globex()).send().orderId();
    shop.pay(Settlement.of(order).withAmount(900_000)).send();
    try (Browser browser = new Browser(app.server().uri("/admin/"))) {
      browser.open("orders.xhtml");
      browser.assertAccessibleAndResponsive("sign-on");
      assertThat(browser.text()).doesNotContain("API key");
      signIn(browser, "sam");
      browser.awaitText("sam, acme");
      assertThat(browser.pageSource())
          .contains(order)
          .doesNotContain(otherTenantsOrder, "API keys");
      browser.open("order.xhtml?id=" + order);
      browser.type("Amount", "500");
      browser.type("Reason", "never delivered");
      browser.screenshot("invoice");
      assertThat(browser.openConfirmation("Refund")).contains("€500.00", "cannot be undone.");
      browser.press("Back");
      browser.awaitConfirmationClosed();
      browser.type("Amount", "8000");
      assertThat(browser.openConfirmation("Refund"))
          .contains("€8,000.00", "only requests their approval")
          .doesNotContain("undone");
      browser.press("Request approval");
      browser.awaitText("Approval requested: this amount needs a second person");
      assertThat(app.rows().count("SELECT COUNT(*) FROM refund")).isZero();
      browser.press("Log out");
      browser.press("Sign out");

      await().until(() -> Metrics.of(app).value("justonce_approvals_waiting") == 1);

      browser.setWidth(360);
      signIn(browser, "fiona");
      browser.awaitText("1 approval request");
      browser.open("order.xhtml?id=" + order);
      browser.type("Amount", "600");
      browser.type("Reason", "late");
      browser.openConfirmation("Refund");
      browser.press("Request approval");
      browser.awaitText("waits, by sam");
      browser.follow("Another request");
      browser.awaitText("waits, by fiona");
      browser.assertAccessibleAndResponsive("waiting-approval");
      browser.setWidth(360);
      browser.pressAndConfirm("Approve");
      browser.awaitText("approved and carried out");
      browser.open("index.xhtml");
      browser.awaitText("1 refund needs manual action");
      browser.open("order.xhtml?id=" + order);
      browser.type("Amount", "600");
      browser.type("Reason", "late");
      browser.pressAndRequestApproval("Refund");
      browser.awaitText("of €8,000.00 is pending on this order, by sam");
      browser.follow("A refund");
      browser.type("Reason", "transferred");
      browser.pressAndRequestApproval("Mark as succeeded");
      browser.awaitText("Approval requested: this amount needs a second person");
      browser.assertAccessibleAndResponsive("ending-a-refund");
      browser.open("order.xhtml?id=" + order);
      browser.awaitText("Refund · €8,000.00 · requested by sam · decided by fiona");
      browser.screenshot("approved-order");

      assertThatAMoveShowsItsEffectsForApproval(browser);
      assertThatTheApproverOfASplitSeesEachOrderAndWriteOff(browser);
      assertThatARefundAtTheProviderEndsARequest(browser);
      browser.press("Log out");
      browser.press("Sign out");
      browser.awaitText("Log in with single sign-on");
    }

    assertThat(app.rows().run("SELECT amount_minor FROM refund")).containsExactly("800000");
    assertThat(app.rows().run("SELECT actor || ' ' || action FROM audit_entry"))
        .contains(
            "sam LOGGED_IN",
            "sam APPROVAL_REQUESTED",
            "sam LOGGED_OUT",
            "fiona APPROVAL_GRANTED",
            "sam ORDER_REFUNDED");
    assertThat(app.rows().run("SELECT status FROM refund")).containsExactly("PENDING");
  }

  private void assertThatAMoveShowsItsEffectsForApproval(Browser browser) {
    String paid = invoiceRequest(shop).send().orderId();
    shop.pay(Settlement.of(paid).withAmount(900_000).withReference("misplaced")).send();
    browser.open("order.xhtml?id=" + paid);
    browser.follow("misplaced");
    String target =
        shop.post(
                Api.ORDERS,
                """
 {"currency":"EUR","partialPayments":true,"lines":[{"name":"Consulting","quantity":2,"unitPriceMinor":900000}]}""")
            .send()
            .orderId();
    browser.type("Move to order", target);
    browser.type("Reason for moving", "it is for the other invoice");
    browser.pressAndRequestApproval("Move payment");
    browser.awaitText("Approval requested");
    assertThat(browser.text())
        .containsSubsequence("Move a payment", "Loses\n€9,000.00", "Gets\n€9,000.00");
    browser.assertAccessibleAndResponsive("effects");
  }

  private void assertThatTheApproverOfASplitSeesEachOrderAndWriteOff(Browser browser) {
    String invoice =
        """
        {"currency":"EUR","reference":"%s","lines":[{"name":"Consulting","quantity":1,"unitPriceMinor":%d}]}""";
    String first = shop.post(Api.ORDERS, invoice.formatted("INV-700", 70_000)).send().orderId();
    String second = shop.post(Api.ORDERS, invoice.formatted("INV-900", 90_000)).send().orderId();
    String split =
        """
        {"action":"split","note":"advice","shares":[{"orderId":"%s","amountMinor":70000},
          {"orderId":"%s","amountMinor":10000,"acceptDifference":true}]}""";
    String transfer = new ConsoleFixtures(app).reportPayment("transfer", first, 80_000);
    newFinanceClient().resolve(transfer, split.formatted(first, second)).send().assertStatus(202);

    browser.open("approvals.xhtml");
    assertThat(browser.text())
        .containsSubsequence("Split a payment", "€800.00", "INV-700", "Gets €700.00")
        .containsSubsequence("INV-900", "Gets €100.00, Written off €800.00");
    browser.assertAccessibleAndResponsive("approvals-with-plans");
    browser.follow("Split a payment");
    browser.awaitText("€1,600.00 counts towards the approval limit");
    assertThat(browser.text())
        .containsSubsequence("€800.00", "INV-700", "INV-900", "Written off\n€800.00");
    browser.assertAccessibleAndResponsive("split-request");
    assertThat(browser.openConfirmation("Approve"))
        .containsSubsequence(
            "INV-700", "Gets €700.00", "INV-900", "Gets €100.00 Written off €800.00")
        .doesNotContain("1,600");
    browser.assertAccessibleAndResponsive("split-approval");
    browser.awaitConfirmation().click();
    browser.awaitText("approved and carried out");
    assertThat(shop.statusOf(second)).isEqualTo("PAID");
  }

  private void assertThatARefundAtTheProviderEndsARequest(Browser browser) {
    String order = invoiceRequest(shop).send().orderId();
    shop.pay(Settlement.of(order).withAmount(900_000).withReference("by-card")).send();
    JsonObject request =
        newFinanceClient()
            .post(
                Api.ADMIN_ORDERS + "/" + order + "/refunds",
                "{\"amountMinor\":60000,\"reason\":\"late\",\"reference\":\"R-1\"}")
            .send()
            .assertStatus(202)
            .json();
    browser.open("approval.xhtml?id=" + request.getString("id"));
    String refund =
        """
        {"type":"payment.refunded","data":{"providerRef":"by-card","refundRef":"by-staff","amountMinor":60000,"currency":"EUR"}}""";
    app.webhooks().deliver("by-staff", refund).send().assertStatus(200);

    browser.press("Approve");

    browser.awaitText("The order's balance has changed since it was requested.");
  }

  private Api newFinanceClient() {
    String key = UUID.randomUUID().toString();
    ApiKeys.add(app.rows(), key, key, "acme", "finance");
    return app.as(key);
  }

  @Test
  void aLargeCorrectionByApiWaitsForASecondPerson() {
    String order = invoiceRequest(shop).send().orderId();
    shop.pay(Settlement.of(order).withAmount(900_000).withReference(order)).send();
    Call readOrder = shop.get(Api.ORDERS + "/" + order);
    String payment = readOrder.send().json().getJsonObject("payment").getString("id");
    Api requester = newFinanceClient();
    Call move =
        requester.post(Api.ADMIN + "/payments/" + payment + "/move", "{\"reason\":\"misplaced\"}");

    JsonObject request = move.send().assertStatus(202).json();
    assertThat(request.getString("kind")).isEqualTo("MOVE_PAYMENT");
    assertThat(request.getJsonArray("effects").getJsonObject(0).getInt("amountMinor"))
        .isEqualTo(-900_000);
    String approval = Api.ADMIN + "/approvals/" + request.getString("id") + "/approval";
    requester.post(approval, "{}").send().assertStatus(403);
    assertThat(readOrder.send().json().getInt("owedMinor")).isZero();

    newFinanceClient().post(approval, "{}").send().assertStatus(200);
    assertThat(readOrder.send().json().getInt("owedMinor")).isEqualTo(900_000);
    assertThat(move.send().assertStatus(200).json().getBoolean("alreadyCorrected")).isTrue();
  }

  @Test
  void aRetryWithARenewedTokenIsReplayed() {
    Answer first = invoiceRequest(shop).key("renewed").send();
    Answer retry =
        invoiceRequest(app.as(provider.accessToken("justonce-api"))).key("renewed").send();

    assertThat(retry.isReplay()).isTrue();
    assertThat(retry.orderId()).isEqualTo(first.orderId());
    assertThat(invoiceRequest(app.as(provider.accessToken("other-api"))).send().summary())
        .isEqualTo("401 unauthenticated");
  }

  @Test
  void aTenantKnownOnlyFromAGroupMappingCanOrderByJms() {
    String order =
        """
        {"tenant":"initech","reference":"1","currency":"EUR","lines":[{"name":"Consulting","quantity":1,"unitPriceMinor":100}]}""";
    try (MessagePartner partner = MessagePartner.of(app)) {
      assertThat(partner.request("justonce.orders", "known", order).summary()).isEqualTo("201");
      String unknownTenantsOrder = order.replace("initech", "none");
      assertThat(
              partner.request("justonce.orders", "unknown", unknownTenantsOrder).body().toString())
          .contains("unknown-tenant");
    }
  }

  @Test
  void aUserWithoutARoleAndAnInvalidCallbackCannotLogIn() {
    app.as(null).get("/sso/callback?code=stolen&state=other").send().assertStatus(403);
    assertThat(
            app.as(null)
                .get(
                    "/sso/callback?state=s&error=access_denied&error_description=Not%0Aassigned%3Cb")
                .header("Cookie", "justonce-sso-s=secret.page")
                .send()
                .text())
        .contains("access_denied: Not assigned&lt;b");
    try (Browser browser = new Browser(app.server().uri("/admin/"))) {
      browser.open("index.xhtml");
      signIn(browser, "nemo");
      browser.awaitText("No group of nemo has a role");
      assertThat(browser.attribute("main a", "href")).contains("id_token_hint");
    }
    assertThat(app.rows().run("SELECT actor FROM audit_entry WHERE action = 'LOGIN_FAILED'"))
        .containsExactlyInAnyOrder("(unknown)", "(unknown)", "nemo");
  }
}
