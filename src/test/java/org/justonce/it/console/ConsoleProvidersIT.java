package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.StripeServer;
import org.justonce.it.rig.TestBed;
import org.justonce.stripe.StripeApi.Fault;

/** Browser tests of provider polling, against a Stripe stub that sends no webhooks. */
@Tag("proof")
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleProvidersIT {
  private final StripeServer stripe = new StripeServer();
  private final Site app;
  private final Browser browser;

  ConsoleProvidersIT(TestBed bed) {
    app =
        Site.onDerby(
            bed.start(stripe.applyTo(ServerSetup.derby("polling", bed.testArchive()), "PT1S")));
    browser = new Browser(app.server().uri("/admin/"));
    browser.open("login.xhtml");
    browser.type("API key", Api.OPERATOR);
    browser.press("Log in");
    browser.awaitText("Needs attention");
  }

  @AfterAll
  void close() {
    browser.close();
    app.server().close();
    stripe.close();
  }

  private String openCheckoutSession(String order) {
    return app.acme()
        .post(
            Api.ORDERS + "/" + order + "/payment-requests",
            "{\"provider\":\"stripe\",\"returnUrl\":\"https://shop.example/\"}")
        .send()
        .json()
        .getString("providerPaymentId");
  }

  private void awaitAndOpenPayment(String idQuery, String... parameters) {
    String id =
        await().until(() -> app.rows().run(idQuery, parameters), ids -> !ids.isEmpty()).get(0);
    browser.open("payment.xhtml?id=" + id);
  }

  private void reloadUntilText(String page, String text) {
    await(text)
        .until(
            () -> {
              browser.open(page);
              return browser.text().contains(text);
            });
  }

  @Test
  void pollingFindsAPaymentItsRefundAndItsDispute() {
    String order = app.acme().newOrder();
    String intent = stripe.ledger.pay(openCheckoutSession(order));
    stripe.ledger.refund(intent, 30, "succeeded", Map.of());
    String dispute = stripe.ledger.openDispute(intent);

    reloadUntilText("disputes.xhtml", dispute);
    browser.assertAccessibleAndResponsive("open-disputes");
    browser.open("order.xhtml?id=" + order);
    List.of("Paid", "Partially refunded", "Disputed").forEach(browser::awaitStatusBadge);
    browser.assertAccessibleAndResponsive("disputed-order");
    reloadUntilText("", "open dispute");
    assertThat(browser.text()).contains("missed webhook");
    browser.follow("1 overrefunded order");
    browser.awaitText(order.substring(28));
    browser.awaitStatusBadge("Overrefunded");
    browser.assertAccessibleAndResponsive("overdrawn-orders");
    browser.follow("Payment providers");
    browser.follow("stripe");
    browser.press("Check now");
    browser.awaitText("will be asked within seconds");
    assertThat(browser.text()).contains("Test mode", "None yet", "payment.settled");
    browser.assertAccessibleAndResponsive("polled-provider");
  }

  @Test
  void aCheckoutSessionThatCannotBeFetchedIsShownAsStuck() {
    String order = app.acme().newOrder();
    String session = openCheckoutSession(order);
    stripe.api.injectFaults(
        call -> call.contains(session) ? Fault.ERROR_BEFORE_EFFECT : Fault.NONE);
    app.acme().cancel(order).send();
    String failedItemSql = "work_item WHERE subject = ? AND failure IS NOT NULL";
    await().until(() -> app.rows().count("SELECT COUNT(*) FROM " + failedItemSql, order) == 1);
    app.rows()
        .run(
            "UPDATE work_item SET failing_since = {fn TIMESTAMPADD(SQL_TSI_MINUTE, -10, failing_since)} WHERE subject = ?",
            order);

    reloadUntilText("", "1 stuck item at stripe");
    browser.follow("1 stuck item at stripe");
    browser.awaitText("HTTP status 500");
    browser.assertAccessibleAndResponsive("stuck-items");
    await()
        .until(() -> Metrics.of(app).value("justonce_provider_work_stuck{provider=stripe}") == 1);

    stripe.api.injectFaults(call -> Fault.NONE);
    browser.press("Check now");
    await().until(() -> !stripe.ledger.isOpen(session));
  }

  @Test
  void aSecondReportOfAReferenceIsDismissedAndTheAuditLogHasItsAmount() {
    Settlement first = Settlement.of(app.acme().newOrder());
    try (PaymentQueue queue = app.queue()) {
      queue.send("first-" + first.orderId(), first.asEvent());
      await().until(() -> app.rows().payments(first.orderId()) == 1);
      queue.send(first.orderId(), first.withOrder(app.acme().newOrder()).withAmount(50).asEvent());
    }
    awaitAndOpenPayment("SELECT id FROM payment WHERE shared_ref IS NOT NULL");
    browser.awaitText("has reported this reference before");
    browser.assertAccessibleAndResponsive("shared-reference");
    browser.type("Reason for dismissing", "a duplicate");
    browser.pressAndConfirm("Dismiss");
    browser.awaitText("The payment is resolved");

    browser.open("audit.xhtml?action=PAYMENT_DISMISSED");
    browser.awaitText("€0.50");
    browser.assertAccessibleAndResponsive("audited-amount");
  }

  @Test
  void syncingWithTheProviderMarksTheOrderPaid() {
    String order = app.acme().newOrder();
    String session = openCheckoutSession(order);
    browser.open("order.xhtml?id=" + order);
    browser.screenshot("askable-order");
    stripe.ledger.pay(session);

    browser.press("Sync with provider");

    browser.awaitText("The order is up to date with the provider.");
    browser.awaitStatusBadge("Paid");
  }

  @Test
  void anUnappliedPaymentIsRefundedThroughTheProvider() {
    String intent =
        stripe.ledger.payAnotherApplication(70, Map.of("orderId", app.acme().newOrder()));
    awaitAndOpenPayment("SELECT id FROM payment WHERE provider_ref = ?", intent);
    browser.type("Reason for the refund", "too little");
    browser.screenshot("refundable-payment");

    browser.pressAndConfirm("Refund");

    browser.awaitText("Refund requested.");
    await().until(() -> stripe.ledger.refundedAmount(intent, "succeeded") == 70);
    String refund = app.rows().run("SELECT id FROM refund WHERE provider_ref = ?", intent).get(0);
    reloadUntilText("refund.xhtml?id=" + refund, "too little");
  }
}
