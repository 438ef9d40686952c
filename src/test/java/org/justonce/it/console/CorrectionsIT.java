package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests reading receipts and correcting the books, by the admin API and in the console. */
@Tag("landing")
class CorrectionsIT {

  private final String reference = UUID.randomUUID().toString().substring(0, 13);
  private final Site app;
  private final Api operator;
  private final ConsolePages console;
  private final ConsoleFixtures fixtures;
  private final String invoice;

  CorrectionsIT(TestBed bed) {
    app = bed.onPostgres();
    operator = app.as(Api.OPERATOR);
    console = ConsolePages.of(app, Api.OPERATOR);
    fixtures = new ConsoleFixtures(app);
    invoice = fixtures.placeOrder("A-" + reference, 28_000);
  }

  /** Prepares a request with a reason. The other fields are JSON with single quotes. */
  private static Call post(Api caller, String path, String fields) {
    String body = "{'reason':'statement'" + (fields.isEmpty() ? "}" : "," + fields + "}");
    return caller.post(Api.ADMIN + path, body.replace('\'', '"'));
  }

  private JsonObject readOrder(String id) {
    return operator.get(Api.ADMIN_ORDERS + "/" + id).send().json();
  }

  private static JsonObject readReceipt(Api caller, String payment) {
    return caller
        .get(Api.ADMIN + "/payments/" + payment + "/receipt")
        .send()
        .assertStatus(200)
        .json();
  }

  private static String firstId(JsonObject json, String array) {
    return json.getJsonArray(array).getJsonObject(0).getString("id");
  }

  private String firstPaymentOf(String order) {
    return firstId(readOrder(order), "payments");
  }

  /** Records an operator's payment of the invoice, and returns its id. */
  private String markPaid(long amountMinor) {
    String fields =
        "'provider':'bank','providerRef':'typed-%s','amountMinor':%d,'currency':'EUR','partPayment':true";
    post(operator, "/orders/" + invoice + "/payments", fields.formatted(reference, amountMinor))
        .send()
        .assertStatus(201);
    return firstPaymentOf(invoice);
  }

  /**
   * Splits a transfer between the invoice and an order of 50.00. Its provider then refunds 30.00.
   */
  private String splitAndRefund(String otherOrder) {
    String transfer = fixtures.reportPayment(reference, "unknown", 33_000);
    String split =
        """
        {"action":"split","note":"advice","shares":[{"orderId":"%s","amountMinor":28000},{"orderId":"%s","amountMinor":5000}]}""";
    operator.resolve(transfer, split.formatted(invoice, otherOrder)).send().assertStatus(200);
    String refund =
        """
        {"type":"payment.refunded","data":{"providerRef":"%1$s","refundRef":"re-%1$s","amountMinor":3000,"currency":"EUR"}}""";
    app.webhooks().deliver(reference, refund.formatted(reference)).send().assertStatus(200);
    return transfer;
  }

  private static void assertCorrectsOnce(Call correction) {
    assertThat(correction.send().assertStatus(200).json().getBoolean("alreadyCorrected")).isFalse();
    assertThat(correction.send().assertStatus(200).json().getBoolean("alreadyCorrected")).isTrue();
  }

  @Test
  void aPartPaymentIsWrittenOffMergedAndMovedByTheApi() {
    String claim = markPaid(26_500);
    assertCorrectsOnce(post(operator, "/orders/" + invoice + "/write-off", ""));
    assertThat(readOrder(invoice).getInt("writtenOffMinor")).isEqualTo(1500);

    String report = fixtures.reportPayment(reference, invoice, 26_500);
    assertCorrectsOnce(
        post(operator, "/payments/" + report + "/merge", "'paymentId':'" + claim + "'"));
    assertThat(readReceipt(operator, claim)).isEqualTo(readReceipt(operator, report));
    assertThat(readReceipt(operator, claim).getInt("amountMinor")).isEqualTo(26_500);

    String other = fixtures.placeOrder("B-" + reference, 26_500);
    assertCorrectsOnce(post(operator, "/payments/" + claim + "/move", "'orderId':'" + other + "'"));
    assertThat(app.acme().statusOf(other)).isEqualTo("PAID");
    assertThat(readOrder(invoice).getInt("owedMinor")).isEqualTo(28_000);
    assertThat(console.read("order.xhtml?id=" + invoice))
        .contains("€15.00 written off", "Payment of €265.00 taken off the order", "Owed €280.00");
  }

  @Test
  void invalidCorrectionsAreRejected() {
    String payment = "/payments/" + markPaid(100);
    assertThat(
            List.of(
                operator.post(Api.ADMIN + payment + "/move", "{}"),
                post(operator, payment + "/move", "'order':'a misspelled field'"),
                post(operator, payment + "/move", "'partPayment':true,'acceptDifference':true"),
                post(operator, payment + "/merge", ""),
                post(operator, "/reversals/none/assignment", "'shares':[]")))
        .extracting(call -> call.send().summary())
        .containsOnly("422 validation-failed");
    assertThat(
            List.of(
                operator.get(Api.ADMIN + "/payments/none/receipt"),
                post(operator, payment + "/merge", "'paymentId':'none'"),
                post(operator, "/orders/none/write-off", ""),
                post(
                    operator,
                    "/reversals/none/assignment",
                    "'shares':[{'paymentId':'none','amountMinor':1}]")))
        .extracting(call -> call.send().summary())
        .containsExactly(
            "404 payment-not-found",
            "404 payment-not-found",
            "404 order-not-found",
            "404 reversal-not-found");
  }

  @Test
  void aTenantsOperatorNeitherSeesNorAssignsAnotherTenantsShare() {
    String otherOrder = fixtures.placeOrder(app.globex(), "B-" + reference, 5000);
    JsonObject whole = readReceipt(operator, splitAndRefund(otherOrder));
    assertThat(whole.getInt("unassignedMinor")).isEqualTo(3000);
    String ownPart = firstPaymentOf(invoice);
    String otherPart = firstPaymentOf(otherOrder);
    String path = "/reversals/" + firstId(whole, "reversals") + "/assignment";
    String shares =
        "'shares':[{'paymentId':'%s','amountMinor':1000},{'paymentId':'%s','amountMinor':2000}]"
            .formatted(ownPart, otherPart);
    String key = newFinanceKeyOfAcme();

    assertThat(post(app.as(key), path, shares).send().summary())
        .isEqualTo("404 reversal-not-found");
    assertCorrectsOnce(post(operator, path, shares));

    assertThat(readReceipt(app.as(key), ownPart).toString())
        .contains(invoice, "\"complete\":false,\"amountMinor\":28000", ":1000")
        .doesNotContain(otherOrder, otherPart, ":2000", ":3000");
    assertThat(ConsolePages.of(app, key).open("payment.xhtml?id=" + ownPart).text())
        .contains("€10.00")
        .doesNotContain(otherOrder, otherPart, "€20.00", "€30.00", "€330.00", "assignment:do");
  }

  @Test
  void aFailedRefundIsAssignedInTheConsoleAndChangesNoAmount() {
    String transfer = splitAndRefund(fixtures.placeOrder("B-" + reference, 5000));
    String failure =
        """
        {"type":"payment.refund-failed","data":{"providerRef":"%1$s","refundRef":"re-%1$s","amountMinor":3000,"currency":"EUR"}}""";
    app.webhooks()
        .deliver("failed-" + reference, failure.formatted(reference))
        .send()
        .assertStatus(200);
    String page = "payment.xhtml?id=" + transfer;
    String refund = firstId(readReceipt(operator, transfer), "reversals");
    String share = "share-" + firstPaymentOf(invoice);

    assertThat(console.read(page)).contains("re-" + reference + " (failed)");
    console
        .submit(
            page,
            "assignment",
            "do",
            Map.of("reversal", refund, share, "30", "assignment:reason", "again"))
        .assertStatus(302);

    assertThat(app.rows().run("SELECT type FROM outbox WHERE stream = ?", invoice))
        .containsOnlyOnce("order.refund-failed");
    assertThat(readOrder(invoice).getInt("refundedMinor")).isZero();
  }

  private String newFinanceKeyOfAcme() {
    String key = UUID.randomUUID().toString();
    ApiKeys.add(app.rows(), key, "acme", "finance");
    return key;
  }

  @Test
  void aTenantsOperatorLearnsThatASharedRefundIsUnassignedButNotItsAmount() {
    splitAndRefund(fixtures.placeOrder(app.globex(), "B-" + reference, 5000));
    String key = newFinanceKeyOfAcme();
    String ownPart = firstPaymentOf(invoice);

    assertThat(readReceipt(app.as(key), ownPart).toString())
        .contains("re-" + reference)
        .doesNotContain(":3000");
    assertThat(ConsolePages.of(app, key).read("payment.xhtml?id=" + ownPart))
        .contains("must assign it")
        .doesNotContain("€30.00");
  }

  @Test
  void theSearchForADividedRefundOpensAPaymentThatTheOperatorMaySee() {
    String transfer = splitAndRefund(fixtures.placeOrder(app.globex(), "B-" + reference, 5000));
    String search = "search.xhtml?q=re-" + reference;

    assertThat(console.open(search).assertStatus(302).header("Location"))
        .asString()
        .contains("payment.xhtml?id=" + transfer);
    assertThat(ConsolePages.of(app, newFinanceKeyOfAcme()).open(search).header("Location"))
        .asString()
        .contains("payment.xhtml?id=" + firstPaymentOf(invoice));
  }

  @Test
  void theMetricCountsAnUnassignedRefund() {
    splitAndRefund(fixtures.placeOrder("B-" + reference, 5000));

    await()
        .untilAsserted(
            () ->
                assertThat(Metrics.of(app).value("justonce_reversals_unassigned"))
                    .isPositive()
                    .isEqualTo(
                        (double)
                            app.rows()
                                .count(
                                    "SELECT COUNT(*) FROM money_back WHERE unassigned_minor > 0")));
  }

  @Test
  void shopsAndOperatorsListOwedOrders() {
    String payment = markPaid(28_000);
    String query = "?owed=true&reference=A-" + reference;
    List<Call> lists =
        List.of(app.acme().get(Api.ORDERS + query), operator.get(Api.ADMIN_ORDERS + query));
    assertThat(lists).noneMatch(list -> list.send().assertStatus(200).text().contains(invoice));

    post(operator, "/payments/" + payment + "/move", "").send().assertStatus(200);

    assertThat(lists).allMatch(list -> list.send().text().contains(invoice));
    assertThat(app.globex().get(Api.ORDERS + query).send().text()).doesNotContain(invoice);
    app.acme().get(Api.ORDERS + "?owed=perhaps").send().assertStatus(400);
  }

  @Test
  void moneyThatWasWrittenOffIsProposedForItsInvoiceAndNotForARefund() {
    markPaid(26_500);
    post(operator, "/orders/" + invoice + "/write-off", "").send().assertStatus(200);
    String page = "payment.xhtml?id=" + fixtures.reportPayment(reference, invoice, 1500);

    assertThat(console.read(page))
        .contains("The payment names it €0.00 owed and €15.00 written off")
        .doesNotContain("Refund it", "may be the same money");
    console.submit(
        page,
        "candidates",
        "apply0",
        Map.of("candidate0", invoice, "candidates:reason", "the rest"));
    assertThat(console.read("order.xhtml?id=" + invoice)).contains("Paid €280.00 Due €0.00");
  }

  @Test
  void aFalseClaimIsMovedOffAndDismissedAndItsOrderIsPaidAgain() {
    String page = "payment.xhtml?id=" + markPaid(28_000);
    String orderPage = "order.xhtml?id=" + invoice;
    assertThat(console.read(orderPage)).doesNotContain("Mark as paid", "Write off");

    console.submit(page, "move", "do", Map.of("move:reason", "never arrived")).assertStatus(302);
    assertThat(console.read(page)).contains("Reason for dismissing").doesNotContain("Refund it");
    console
        .submit(page, "dismissal", "dismiss", Map.of("dismissal:reason", "never arrived"))
        .assertStatus(302);
    assertThat(console.read(orderPage)).contains("€280.00 is owed", "Mark as paid");
    console
        .submit(
            orderPage,
            "payment",
            "do",
            Map.of(
                "payment:provider",
                "bank",
                "payment:reference",
                reference,
                "payment:amount",
                "200",
                "payment:currency",
                "EUR",
                "payment:reason",
                "statement"))
        .assertStatus(302);

    assertThat(readOrder(invoice).getInt("owedMinor")).isEqualTo(8000);
  }

  @Test
  void aPaymentThatWasMarkedAsRefundedIsReopened() {
    String payment = fixtures.reportPayment(reference, "unknown", 700);
    operator.resolve(payment, Api.refund()).send().assertStatus(200);
    String page = "payment.xhtml?id=" + payment;

    assertThat(console.read(page)).contains("Reopen");
    console.submit(page, "reopening", "do", Map.of("reopening:reason", "the refund failed"));
    assertThat(console.read(page)).contains("€7.00 Unapplied").doesNotContain("Reopen");
  }

  @Test
  void anOwedOrderIsProposedByItsAmountUnlessTheProviderMayNotPayIt() {
    long amount = ConsoleFixtures.rareAmount();
    String owed = fixtures.placeOrder("B-" + reference, amount);
    post(
            operator,
            "/payments/" + fixtures.reportPayment("wrong-" + reference, owed, amount) + "/move",
            "")
        .send()
        .assertStatus(200);
    Settlement toGlobex = Settlement.of("unknown").withAmount(amount).withReference(reference);
    app.webhooks().as("globex-bank").deliver(reference, toGlobex.asCallback()).send();
    String notAllowed =
        app.rows().run("SELECT id FROM payment WHERE provider_ref = ?", reference).get(0);
    String allowed = fixtures.reportPayment("right-" + reference, "unknown", amount);

    assertThat(ConsolePages.field(console.open("payment.xhtml?id=" + allowed).text(), "candidate0"))
        .isEqualTo(owed);
    assertThat(console.read("payment.xhtml?id=" + notAllowed)).doesNotContain("B-" + reference);
  }

  @Test
  void aClaimAndItsReportAreOfferedAsTheSameMoney() {
    String claim = markPaid(28_000);
    String page = "payment.xhtml?id=" + fixtures.reportPayment(reference, invoice, 28_000);

    assertThat(console.read(page))
        .contains("may be the same money as typed-")
        .doesNotContain("Refund it");
    assertThat(ConsolePages.field(console.open(page).text(), "otherPayment")).isEqualTo(claim);
    console.submit(
        page, "merge", "do", Map.of("otherPayment", claim, "merge:reason", "one transfer"));
    assertThat(readReceipt(operator, claim).getString("providerRef")).isEqualTo(reference);
  }

  @Test
  void anOperatorCorrectsTheBooksInABrowser() {
    String transfer = splitAndRefund(fixtures.placeOrder("B-" + reference, 5000));
    String underpaid = fixtures.placeOrder("C-" + reference, 28_000);
    try (Browser browser = new Browser(app.server().uri("/admin/"))) {
      browser.open("payment.xhtml?id=" + transfer);
      browser.type("API key", Api.OPERATOR);
      browser.press("Log in");
      browser.awaitText("Not assigned: €30.00");
      browser.type("From A-", "20");
      browser.type("Reason for assigning", "credit note");
      browser.pressForRejection("Assign", "The shares must add up to €30.00");
      browser.assertAccessibleAndResponsive("receipt");
      browser.type("From B-", "10");
      browser.pressAndConfirm("Assign");
      browser.awaitText("A-" + reference + ": €20.00");

      browser.open(
          "payment.xhtml?id=" + fixtures.reportPayment("short-" + reference, underpaid, 26_500));
      browser.type("Reason", "the rest follows");
      browser.assertAccessibleAndResponsive("part-payment");
      browser.pressAndConfirm("Apply as partial payment");
      browser.awaitText("€15.00 is still due.");
      browser.type("Move to order", "A-" + reference);
      browser.type("Reason for moving", "a mistake");
      browser.pressForRejection("Move payment", "The order is already paid.");
      browser.screenshot("move");

      browser.open("order.xhtml?id=" + underpaid);
      browser.type("Reason for writing off", "bank fee");
      browser.pressAndConfirm("Write off");
      browser.awaitText("€15.00 written off");
      browser.type("Payment reference", "rest-" + reference);
      browser.assertAccessibleAndResponsive("written-off");
    }
    assertThat(console.open("audit.xhtml?action=REVERSAL_ASSIGNED").text())
        .contains("payment.xhtml?id=" + transfer);
  }
}
