package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.openqa.selenium.Keys;

/** Tests the dialog that shows the plan of a form, and the form that splits a payment. */
@Tag("landing")
class ConsolePlansIT {

  private final String id = UUID.randomUUID().toString().substring(0, 8);
  private final Site app;
  private final ConsolePages console;
  private final ConsoleFixtures fixtures;

  ConsolePlansIT(TestBed bed) {
    app = bed.onPostgres();
    console = ConsolePages.of(app, Api.OPERATOR);
    fixtures = new ConsoleFixtures(app);
  }

  private Browser openInBrowser(String page) {
    Browser browser = new Browser(app.server().uri("/admin/"));
    browser.open(page);
    browser.type("API key", Api.OPERATOR);
    browser.press("Log in");
    return browser;
  }

  @Test
  void aTransferIsSplitByPickingInvoicesAndNamingOneThatIsNotListed() {
    String first = fixtures.placeOrder("A-" + id, 70_000);
    String second = fixtures.placeOrder("B-" + id, 90_000);
    fixtures.placeOrder(app.globex(), "B-" + id, 100);
    String transfer = fixtures.reportPayment("tx-" + id, "unknown", 85_000);
    try (Browser browser = openInBrowser("payment.xhtml?id=" + transfer)) {
      browser.type("Filter the open invoices", "A-" + id + Keys.ENTER);
      assertThat(browser.text())
          .contains("Remainder: €850.00 of €850.00")
          .doesNotContain("B-" + id);
      browser.press("Add A-" + id);
      browser.awaitText("Remainder: €150.00 of €850.00");
      browser.type("Filter the open invoices", "900.00");
      browser.press("Add B-" + id);
      assertThat(browser.fieldValue("Amount 2")).isEqualTo("150.00");
      browser.type("Amount 2", "150,01");
      browser.awaitText("€0.01 more than the €850.00 to split");
      browser.type("Amount 2", "1.000");
      browser.awaitText("Amount 2 must be an amount such as 12.90.");
      browser.type("Amount 2", "100");
      browser.type("Filter the open invoices", id);
      String unlisted = fixtures.placeOrder("C-" + id, 2000);
      browser.type("Order 3", "C-" + id);
      browser.type("Amount 3", "20");
      browser.awaitText("Remainder: €30.00 of €850.00");
      browser.type("Reason for splitting", "remittance advice");
      browser.assertAccessibleAndResponsive("split");

      browser.pressForRejection("Split", "Order B-" + id + ": The order's total is €900.00.");
      browser.choose("If amount 2 differs", "Accept it as full payment");
      assertThat(browser.openConfirmation("Split"))
          .containsSubsequence("€850.00", "A-" + id, "Gets €700.00", "B-" + id, "Gets €100.00")
          .containsSubsequence("Written off €800.00", "C-" + id, "Left unapplied: €30.00");
      browser.assertAccessibleAndResponsive("split-plan");
      assertThat(app.acme().statusOf(first)).isEqualTo("INVENTORY_RESERVED");
      browser.awaitConfirmation().click();
      browser.awaitText("The payment is resolved.");

      assertThat(List.of(first, second, unlisted)).map(app.acme()::statusOf).containsOnly("PAID");
    }
  }

  @Test
  void anOperatorsTextIsShownAndStoredAsItWasTyped() {
    String text = "{amount} {ticked} #{1+1} <b>\"é&amp; " + id;
    String order = fixtures.placeOrder("{ticked}-" + id, 100);
    try (Browser browser = openInBrowser("order.xhtml?id=" + order)) {
      browser.type("Provider", Settlement.PROVIDER);
      browser.type("Payment reference", text);
      browser.type("Reason", text);
      assertThat(browser.openConfirmation("Mark as paid")).contains(text, "Order {ticked}-" + id);
      browser.pressKeys(Keys.ESCAPE);
      browser.awaitConfirmationClosed();
      assertThat(app.acme().statusOf(order)).isEqualTo("INVENTORY_RESERVED");
      browser.pressAndConfirm("Mark as paid");
      browser.awaitText("The order is paid.");

      browser.type("Reason for erasing", "requested");
      assertThat(browser.openConfirmation("Erase personal data")).contains("{ticked}-" + id);
    }
    assertThat(app.rows().run("SELECT provider_ref FROM payment WHERE order_id = ?", order))
        .containsExactly(text);
  }

  @Test
  void aPlanThatHasChangedIsShownAgainAndASecondConfirmationHasNoSecondEffect() {
    String order = fixtures.placeOrder("A-" + id, 10_000);
    Settlement payment = Settlement.of(order).withAmount(10_000).withReference(id);
    app.acme().pay(payment).send().assertStatus(201);
    String page = "order.xhtml?id=" + order;
    Answer shown =
        console.submitOnce(
            page,
            "refund",
            "do",
            Map.of("refund:refundAmount", "30", "refund:refundReason", "late"));
    String refund =
        """
        {"type":"payment.refunded","data":{"providerRef":"%1$s","refundRef":"re-%1$s","amountMinor":3000,"currency":"EUR"}}""";
    app.webhooks().deliver(id, refund.formatted(id)).send().assertStatus(200);
    String refunds = "SELECT amount_minor FROM refund WHERE order_id = ?";

    Answer changed = console.confirming(page, shown).send();

    assertThat(changed.text()).contains("The plan has changed", "Refunded or disputed before");
    assertThat(app.rows().run(refunds, order)).isEmpty();
    Call confirmation = console.confirming(page, changed);
    confirmation.send().assertStatus(302);
    confirmation.send().assertStatus(302);
    assertThat(app.rows().run(refunds, order)).containsExactly("3000");
  }

  @Test
  void aTenantsOperatorIsOfferedOnlyThatTenantsInvoices() {
    String own = fixtures.placeOrder("A-" + id, 700);
    String foreign = fixtures.placeOrder(app.globex(), "G-" + id, 300);
    String page = "payment.xhtml?id=" + fixtures.reportPayment("tx-" + id, own, 1000);
    String key = UUID.randomUUID().toString();
    ApiKeys.add(app.rows(), key, "acme", "finance");
    ConsolePages accountant = ConsolePages.of(app, key);

    assertThat(console.read(page)).contains("G-" + id);
    assertThat(accountant.read(page)).contains("Add A-" + id).doesNotContain("G-" + id);
    assertThat(
            accountant
                .submitOnce(
                    page,
                    "split",
                    "do",
                    Map.of("shareId1", foreign, "shareAmount1", "3", "split:reason", "advice"))
                .text())
        .contains("No order has this reference or id.")
        .doesNotContain("G-" + id, "<dialog");
  }
}
