package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.openqa.selenium.Keys;

/** Tests the console's statement, and the journal to which its figures lead. */
@Tag("proof")
class ConsoleStatementIT {

  private final Site app;

  ConsoleStatementIT(TestBed bed) {
    this.app = bed.onPostgres();
  }

  private String invoice(String currency, long totalMinor) {
    return app.acme()
        .post(
            Api.ORDERS,
            """
            {"currency":"%s","lines":[{"name":"Advice","quantity":1,"unitPriceMinor":%d}]}"""
                .formatted(currency, totalMinor))
        .send()
        .orderId();
  }

  private void report(String type, String field, Settlement money) {
    String event =
        money
            .asCallback()
            .replace("payment.settled", type)
            .replace("\"orderId\"", field + "\"orderId\"");
    app.webhooks().deliver(UUID.randomUUID().toString(), event).send().assertStatus(200);
  }

  /** Reports a payment of the amount, a refund of a tenth, and a stray transfer of a half. */
  private void moveMoney(String currency, long amountMinor) {
    String reference = UUID.randomUUID().toString();
    Settlement payment =
        new Settlement(
            Settlement.PROVIDER, reference, invoice(currency, amountMinor), amountMinor, currency);
    report("payment.settled", "", payment);
    report(
        "payment.refunded",
        "\"refundRef\":\"re-%s\",".formatted(reference),
        payment.withAmount(amountMinor / 10));
    report(
        "payment.settled",
        "",
        payment.withOrder("INV-7").withReference("stray-" + reference).withAmount(amountMinor / 2));
  }

  /** No other test uses these currencies. */
  @Test
  void eachFigureOfFiveCurrenciesLeadsToItsEntriesOnDeskAndPhone() {
    List.of("TND", "ISK", "PLN", "CZK").forEach(currency -> moveMoney(currency, 1_234_560));
    moveMoney("IDR", 987_654_321_000L);

    try (Browser browser = loggedInBrowser()) {
      browser.open("statement.xhtml");
      assertThat(browser.text())
          .contains("Provisional", "Received TND 1,851.840", "Unapplied at the end ISK 617,280");
      browser.assertAccessibleAndResponsive("statement-of-five-currencies");

      browser.follow("-TND 123.456");
      browser.awaitText("Provider and references");
      assertThat(browser.text()).contains("-TND 123.456").doesNotContain("1,234.560", "ISK");
      browser.open("statement.xhtml");
      browser.follow("TND 617.280");
      browser.awaitText("Provider and references");
      assertThat(browser.text()).contains("TND 617.280", "stray-").doesNotContain("123.456");
      browser.open("journal.xhtml?currency=IDR");
      browser.assertAccessibleAndResponsive("journal-of-large-amounts");
      assertThat(browser.logEntries()).isEmpty();
    }
  }

  @Test
  void anExcelFileHasNumbersForAmountsAndTextForReferences() throws IOException {
    String order = invoice("HUF", 1290);
    app.acme().pay(new Settlement("bank", "0012e3", order, 1290, "HUF")).send().assertStatus(201);

    byte[] file =
        ConsolePages.of(app, Api.OPERATOR).open("journal.xhtml?currency=HUF&format=xlsx").body();
    try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(file))) {
      Row entry = workbook.getFirstSheet().read().get(1);
      assertThat(entry.getCell(6).asNumber()).isEqualByComparingTo(new BigDecimal("12.90"));
      assertThat(entry.getCell(10).getType()).isEqualTo(CellType.STRING);
      assertThat(entry.getCellText(10)).isEqualTo("0012e3");
    }
  }

  @Test
  void aValueDateIsConfirmedAndReachesTheJournal() {
    String order = invoice("RON", 1290);

    try (Browser browser = loggedInBrowser()) {
      browser.open("order.xhtml?id=" + order);
      browser.type("Provider", "bank");
      browser.type("Payment reference", order);
      browser.setFieldValue("Value date (optional)", "2024-02-29");
      browser.type("Reason", "bank statement");
      assertThat(browser.openConfirmation("Mark as paid"))
          .contains("with the value date 2024-02-29");
      browser.pressKeys(Keys.ESCAPE);
      browser.awaitConfirmationClosed();
      browser.pressAndConfirm("Mark as paid");
      browser.awaitStatusBadge("Paid");
      browser.open("journal.xhtml?currency=RON");
      assertThat(browser.text()).contains("Value date", "2024-02-29 Payment RON 12.90");
    }
  }

  private Browser loggedInBrowser() {
    Browser browser = new Browser(app.server().uri("/admin/"));
    browser.open("login.xhtml");
    browser.type("API key", Api.OPERATOR);
    browser.press("Log in");
    browser.awaitText("Needs attention");
    return browser;
  }

  @Test
  void anInvalidDayShowsAnError() {
    ConsolePages operator = ConsolePages.of(app, Api.OPERATOR);
    for (String page : List.of("statement", "journal")) {
      assertThat(operator.open(page + ".xhtml?from=2026-02-30").text())
          .contains("From must be a day such as 2030-12-31.");
    }
  }
}
