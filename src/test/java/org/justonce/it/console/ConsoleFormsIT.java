package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.KeptPayments;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests how console forms parse input, report errors and keep their values after a failure. */
@Tag("proof")
class ConsoleFormsIT {

  private final String id = UUID.randomUUID().toString();
  private final Site app;
  private final ProviderServer provider;
  private final ConsolePages operator;

  ConsoleFormsIT(TestBed bed) {
    this.app = bed.onPostgres();
    this.provider = bed.provider();
    this.operator = ConsolePages.of(app, Api.OPERATOR);
  }

  @Test
  void aSearchFindsTextInAnyLanguage() {
    String reference = "tx-é日本-" + id;
    String order = app.globex().newOrder();
    app.webhooks().deliver(id, Settlement.of(order).withReference(reference).asCallback()).send();
    String html =
        operator.open("orders.xhtml?providerRef=" + ConsolePages.encode(reference)).text();
    assertThat(html).contains(order).contains("value=\"" + reference + "\"");
  }

  @Test
  void aReferenceIsFoundDespiteWhitespaceAndUnicodeForm() {
    String order = app.globex().newOrder();
    app.webhooks()
        .deliver(id, Settlement.of(order).withReference("caf\u00e9-" + id).asCallback())
        .send();
    assertThat(
            operator
                .open("orders.xhtml?providerRef=" + ConsolePages.encode("  cafe\u0301-" + id + " "))
                .text())
        .contains(order);
  }

  @ParameterizedTest
  @CsvSource({
    "createdAfter=2030-12-31, Created after must be a UTC time",
    "providerRef=a%09b, Payment reference must not contain",
    "after=x, This link to a page of the list is not valid"
  })
  void anInvalidFilterShowsAnErrorInsteadOfAnEmptyResult(String query, String message) {
    assertThat(operator.open("orders.xhtml?" + query).text())
        .contains(message)
        .doesNotContain("No orders found");
  }

  @Test
  void aMistypedAddressShowsAPageInsteadOfJson() {
    Answer answer = operator.open("nothing.xhtml");

    assertThat(answer.status()).isEqualTo(404);
    assertThat(answer.text()).contains("<h1>Page not found</h1>");
  }

  @Test
  void anInvalidTimeInAMessageFilterIsRejected() {
    assertThat(operator.read("message-failures.xhtml?failedBefore=yesterday"))
        .contains("must be a UTC time such as");
  }

  /** Browsers require the reason before they submit the form, but the server must check it too. */
  @Test
  void theServerRejectsEachActionWithoutAReason() {
    String order = app.acme().newOrder();
    app.acme().pay(Settlement.of(order)).send();
    String event = app.rows().run("SELECT id FROM outbox WHERE stream = ?", order).get(0);
    ApiKeys.add(app.rows(), id, "acme", "orders");

    String unappliedPaymentId = new KeptPayments(app).lost();
    assertNeedsAReason("payment.xhtml?id=" + unappliedPaymentId, "return", "refund");
    assertNeedsAReason("api-key.xhtml?id=" + id, "revocation", "do");
    assertNeedsAReason("outbox-event.xhtml?id=" + event, "park", "do");
    assertNeedsAReason("dead-letters.xhtml", "all", "do");
    assertNeedsAReason("dead-letter.xhtml", "redrive", "do");
    assertNeedsAReason("endpoint.xhtml", "on", "do");
    Map<String, String> fields = Map.of("refund:refundAmount", "0.30", "refund:refundReason", "");
    assertThat(operator.submit("order.xhtml?id=" + order, "refund", "do", fields).text())
        .contains("Give a reason");
  }

  private void assertNeedsAReason(String page, String form, String button) {
    assertThat(operator.submit(page, form, button, Map.of(form + ":reason", "")).text())
        .as(page)
        .contains("Give a reason");
  }

  @Test
  void aRejectedFormKeepsItsUrlAndInput() {
    String order = app.globex().newOrder();
    String url = "order.xhtml?id=" + order;
    String page = operator.open(url).text();
    assertThat(page).contains("action=\"" + url + "\"");
    Answer rejected =
        operator
            .sending(
                url,
                "payment",
                ConsolePages.view(page),
                Map.of(
                    "payment:provider", "acme-pay",
                    "payment:do", "",
                    "primefaces.nonce", ConsolePages.nonce(page)))
            .send();
    assertThat(rejected.text())
        .contains("Payment reference is required")
        .contains("value=\"acme-pay\"")
        .contains("action=\"" + url + "\"");
  }

  @Test
  void resubmittingTheFormClosesAPaymentAttemptOnlyOnce() {
    String order = app.globex().newOrder();
    provider.respond(order, 500, "");
    app.globex().requestPayment(order, "test-pay").send();
    String url = "order.xhtml?id=" + order;
    String page = operator.open(url).text();
    Map<String, String> fields =
        Map.of(
            "which",
            "test-pay:1",
            "attempt:reason",
            "because " + id,
            "attempt:do",
            "",
            "primefaces.nonce",
            ConsolePages.nonce(page));
    Map<String, String> withoutReason = new HashMap<>(fields);
    withoutReason.put("attempt:reason", "");
    assertThat(
            operator.sending(url, "attempt", ConsolePages.view(page), withoutReason).send().text())
        .contains("Give a reason", "selected=\"selected\">test-pay, attempt 1");
    Call form = operator.sending(url, "attempt", ConsolePages.view(page), fields);
    assertThat(form.send().status()).isEqualTo(302);
    assertThat(operator.open(url).text())
        .contains("test-pay: Closed.", "because " + id)
        .doesNotContain("Close attempt");
    app.globex().requestPayment(order, "test-pay").send();
    assertThat(form.send().status()).isEqualTo(302);
    assertThat(operator.open(url).text()).contains("Close attempt", "In progress");
    assertThat(
            app.rows()
                .count(
                    "SELECT COUNT(*) FROM order_note WHERE order_id = ? AND type = 'payment-attempt-ended'",
                    order))
        .isOne();
  }

  @Test
  void aFormOfAnExpiredSessionChangesNothingAndReopensAfterLogin() {
    String order = app.globex().newOrder();
    String url = "/admin/order.xhtml?id=" + order;
    Answer response = app.as(null).post(url, "payment_SUBMIT=1").send();
    String login = response.header("Location").orElseThrow();
    assertThat(login).endsWith("/admin/login.xhtml?refused=" + ConsolePages.encode(url));
    assertThat(app.as(null).get(login.substring(login.indexOf("/admin/"))).send().text())
        .contains("Your session ended. Nothing was changed.")
        .contains("name=\"page\" value=\"" + url + "\"");
    assertThat(ConsolePages.login(app, Api.OPERATOR, url).header("Location").orElseThrow())
        .endsWith(url);
  }

  @ParameterizedTest
  @CsvSource({
    "https://evil.example/",
    "//evil.example/admin/order.xhtml",
    "/admin/../api/v1/orders",
    "/admin/order.xhtml.evil.example"
  })
  void loginRedirectsOnlyToConsolePages(String page) {
    assertThat(ConsolePages.login(app, Api.OPERATOR, page).header("Location").orElseThrow())
        .endsWith("/admin/index.xhtml");
  }

  @Test
  void anUnreadablePaymentShowsItsRawEventAndTheAvailableActions() {
    String unreadablePaymentId = new KeptPayments(app).unreadable(app.globex().newOrder());
    assertThat(operator.open("payment.xhtml?id=" + unreadablePaymentId).text())
        .contains("Event as received", "payment.settled", "Dismiss")
        .doesNotContain("Apply to order");
    String unappliedPaymentId = new KeptPayments(app).lost();
    String page = operator.open("payment.xhtml?id=" + unappliedPaymentId).text();
    assertThat(page).contains("Apply to order").doesNotContain("id=\"dismissal:dismiss\"");
    assertThat(
            operator
                .sending(
                    "payment.xhtml?id=" + unappliedPaymentId,
                    "resolution",
                    ConsolePages.view(page),
                    Map.of(
                        "resolution:reason",
                        "because " + id,
                        "resolution:order",
                        "nope",
                        "resolution:apply",
                        "",
                        "primefaces.nonce",
                        ConsolePages.nonce(page)))
                .send()
                .text())
        .contains("value=\"because " + id + "\"", "value=\"nope\"");
  }
}
