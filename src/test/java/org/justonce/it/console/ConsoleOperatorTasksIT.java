package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.openqa.selenium.Keys;

/**
 * Browser tests of common operator tasks. They also count the clicks that a task takes from the
 * overview page; typing and pasting do not count.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("landing")
class ConsoleOperatorTasksIT {

  private final Site app;
  @AutoClose private final Browser browser;
  private final ConsoleFixtures fixtures;
  private String id;

  ConsoleOperatorTasksIT(TestBed bed) {
    this.app = bed.onPostgres();
    this.fixtures = new ConsoleFixtures(app);
    this.browser = new Browser(app.server().uri("/admin/"));
    browser.open("login.xhtml");
    logIn();
    browser.awaitText("Needs attention");
  }

  private void logIn() {
    browser.type("API key", Api.OPERATOR);
    browser.press("Log in");
  }

  @BeforeEach
  void reset() {
    id = UUID.randomUUID().toString();
    browser.setWidth(1280);
  }

  private void startAtOverview() {
    browser.open("index.xhtml");
    browser.takeClickCount();
  }

  private void assertClicks(int clicks) {
    assertThat(browser.takeClickCount()).as("clicks").isEqualTo(clicks);
  }

  @Test
  void aMissingPaymentIsFoundAndAppliedOnAPhone() {
    long amount = ConsoleFixtures.rareAmount();
    String order = fixtures.placeOrder("W-" + id, amount);
    fixtures.reportPayment("tx-" + id, "mistyped-" + id, amount);
    browser.setWidth(360);
    startAtOverview();
    browser.screenshot("night-1-overview");

    browser.search("W-" + id + " ");
    browser.awaitText("which is what is due, arrived with the reference tx-" + id);
    browser.screenshot("night-2-order");
    browser.follow("Check this payment");
    browser.awaitText("it names an unknown order");
    browser.type("Reason", "the customer has sent the receipt");
    browser.screenshot("night-3-payment");
    browser.press("Apply to this order");
    browser.awaitConfirmation();
    browser.assertAccessible();
    browser.screenshot("night-4-question");
    browser.awaitConfirmation().click();
    browser.awaitText("The order is paid.");

    assertThat(browser.takeClickCount() + 1).as("clicks").isEqualTo(3);
    assertThat(app.acme().statusOf(order)).isEqualTo("PAID");
  }

  @Test
  void anEmailSearchExplainsAnUnpaidOrderAndLeadsToARefundInFiveClicks() {
    String email = id.substring(0, 8) + "@example.org";
    String body =
        """
        {"currency":"EUR","reference":"%s","metadata":{"email":"%s"},"lines":[{"name":"Tea","quantity":2,"unitPriceMinor":1290}]}""";
    String prefix = "W-" + id.substring(0, 8);
    String paid =
        app.acme().post(Api.ORDERS, body.formatted(prefix + "-1", email)).send().orderId();
    String unpaid =
        app.acme().post(Api.ORDERS, body.formatted(prefix + "-2", email)).send().orderId();
    fixtures.reportPayment(prefix + "-full", paid, 2580);
    fixtures.reportPayment(prefix + "-short", unpaid, 2500);
    startAtOverview();

    browser.search(email);
    browser.awaitText("All matching orders");
    browser.assertAccessible();
    browser.follow(prefix + "-2");
    browser.awaitText(
        "€25.00 arrived for this order, but was not applied: it is €0.80 less than is due.");
    browser.follow(prefix + "-1");
    browser.awaitText("Payment of €25.80 received");
    assertThat(browser.fieldValue("Amount")).isEqualTo("25.80");
    browser.type("Reason", "one pack was torn");
    int clicksBeforeMistakes = browser.takeClickCount();
    browser.type("Amount", "1.000");
    browser.pressForRejection("Refund", "Amount must be an amount such as 12.90.");
    browser.type("Amount", "25.81");
    browser.pressForRejection("Refund", "At most €25.80 can be refunded.");
    browser.takeClickCount();
    browser.type("Amount", "12,9");
    browser.assertAccessible();
    assertThat(browser.openConfirmation("Refund"))
        .contains("Order " + prefix + "-1", "Refund €12.90", "at once, and cannot be undone.");
    browser.awaitConfirmation().click();
    browser.awaitText("Refund of €12.90 requested.");

    assertThat(clicksBeforeMistakes + browser.takeClickCount() + 1).as("clicks").isEqualTo(5);
    assertThat(app.rows().run("SELECT amount_minor FROM refund WHERE order_id = ?", paid))
        .containsExactly("1290");
    assertThat(browser.fieldValue("Amount")).isEqualTo("12.90");
  }

  @Test
  void aPaymentIsAppliedWithTheKeyboardAlone() {
    long amount = ConsoleFixtures.rareAmount();
    String order = fixtures.placeOrder("W-" + id, amount);
    fixtures.reportPayment("tx-" + id, order, amount - 50);
    startAtOverview();

    browser.pressKeys("/", "tx-" + id, Keys.ENTER);
    browser.awaitText("The order counts as paid with €0.50 less than is due.");
    browser.tabTo("Reason");
    browser.pressKeys("the bank has kept a fee", Keys.ENTER);
    assertThat(browser.hasElement("dialog.plan")).as("Enter has chosen the write-off").isFalse();
    browser.tabTo("Apply, and write off €0.50");
    browser.pressKeys(Keys.ENTER);
    browser.awaitConfirmation();
    browser.tabTo("Apply, and write off €0.50");
    browser.pressKeys(Keys.ENTER);
    browser.awaitText("The order is paid.");

    assertClicks(0);
    assertThat(app.acme().statusOf(order)).isEqualTo("PAID");
  }

  @Test
  void theOverviewLeadsToAnUnappliedPaymentAndItsOrder() {
    long amount = ConsoleFixtures.rareAmount();
    String order = fixtures.placeOrder("W-" + id, amount);
    fixtures.reportPayment("tx-" + id, "W-" + id, amount);
    startAtOverview();

    assertThat(browser.text())
        .containsSubsequence(
            "Payments", "Needs attention", "unapplied payment", "applies the money to an order");
    browser.followLinkContaining("unapplied payment");
    browser.follow("tx-" + id);
    browser.awaitText("The payment names it");
    assertThat(browser.attribute("#menu [aria-current=true]", "href")).isEqualTo("payments.xhtml");
    browser.type("Reason", "it names the shop's number");
    browser.pressAndConfirm("Apply to this order");
    browser.awaitText("The order is paid.");

    assertClicks(4);
    assertThat(app.acme().statusOf(order)).isEqualTo("PAID");
  }

  @Test
  void theIdempotencyKeyPageExplainsA409() {
    app.acme().order(TestArchive.sku(0), 1).key(id).send();
    app.acme().order(TestArchive.sku(0), 2).key(id).send();
    String rejectionCountSql = "SELECT COUNT(*) FROM key_refusal WHERE idempotency_key = ?";
    await().until(() -> app.rows().count(rejectionCountSql, id) == 1);
    startAtOverview();

    browser.search(id);
    browser.awaitText("Its body or query was not that of the first request");

    assertClicks(0);
    browser.assertAccessibleAndResponsive("record-refused");
  }

  @Test
  void aPartialIdOpensTheOrderAndTheFullIdCanBeCopied() {
    String order = app.acme().newOrder();
    startAtOverview();

    browser.search("…" + order.substring(19).toUpperCase(Locale.ROOT));
    browser.awaitText("Order placed");
    browser.awaitText("matches only a part of an id");
    assertClicks(0);

    assertThat(browser.text())
        .containsPattern("Order placed\n\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d UTC");
    browser.tabTo("Copy " + order);
    browser.awaitAppearance("[data-says=Copied]", () -> browser.pressKeys(Keys.ENTER));
    browser.type("Search", Keys.chord(Keys.CONTROL, "v"));
    assertThat(browser.fieldValue("Search")).isEqualTo(order);
  }

  @Test
  void theOrdersOfTheLastDayAreListedAndSorted() {
    app.acme().newOrder();
    startAtOverview();

    browser.follow("Orders");
    browser.follow("Last 24 hours");
    await().until(() -> browser.url().endsWith("hours=24"));
    browser.awaitText("just now");
    assertClicks(3);

    browser.press("Total");
    await().until(() -> browser.hasElement("th.by-amount[aria-sort=descending]"));
    assertThat(browser.url()).contains("hours=24", "sort=LARGEST");
    browser.follow("Yesterday");
    await().until(() -> browser.url().contains("from="));
    assertThat(browser.url()).contains("sort=LARGEST").doesNotContain("hours");
    browser.open("search.xhtml?q=sku-00");
    assertThat(browser.text()).containsSubsequence("sku-009", "sku-005");
    browser.press("Id");
    assertThat(browser.text()).containsSubsequence("sku-005", "sku-009");
  }

  @Test
  void formInputIsRestoredAfterTheSessionExpires() {
    String order = app.acme().newOrder();
    browser.open("order.xhtml?id=" + order);
    browser.type("Provider", Settlement.PROVIDER);
    browser.type("Payment reference", id);
    browser.type("Reason", "told by telephone");
    browser.deleteCookies();

    browser.press("Mark as paid");
    browser.awaitText("Your session ended. Nothing was changed.");
    logIn();
    browser.awaitText("Your entries are back.");
    browser.openConfirmation("Mark as paid");
    browser.deleteCookies();
    browser.awaitConfirmation().click();
    browser.awaitText("Your session ended. Nothing was changed.");
    logIn();
    browser.awaitText("Your entries are back.");

    assertThat(browser.fieldValue("Payment reference")).isEqualTo(id);
    assertThat(app.acme().statusOf(order)).isEqualTo("INVENTORY_RESERVED");
    browser.pressAndConfirm("Mark as paid");
    browser.awaitText("The order is paid.");
    assertThat(browser.text()).doesNotContain("Your entries are back.");
  }

  @Test
  void anApiKeyIsReplacedAndItsRevocationIsInTheAuditLog() {
    String oldKey = UUID.randomUUID().toString();
    ApiKeys.add(app.rows(), oldKey, "shop-" + id, "acme", "orders");
    startAtOverview();

    browser.search("shop-" + id);
    browser.type("Reason for replacing", "it is old");
    browser.pressAndConfirm("Replace key");
    browser.awaitText("The old key works until ");
    String newKey = browser.firstMatch("jo_[A-Za-z0-9_-]{43}");
    browser.follow("Open the old key");
    browser.awaitStatusBadge("Replaced");
    browser.type("Reason for revoking", "replaced " + id);
    browser.pressAndConfirm("Revoke key");
    browser.awaitText("The key is revoked");
    assertClicks(7);
    assertThat(app.as(oldKey).get(Api.ORDERS).send().status()).isEqualTo(401);
    assertThat(app.as(newKey).get(Api.ORDERS).send().status()).isEqualTo(200);

    startAtOverview();
    browser.follow("Audit log");
    browser.awaitText("replaced " + id);
    browser.follow("API key revoked");
    browser.awaitStatusBadge("Disabled");
    assertClicks(3);
  }

  @Test
  void severalDeadLettersAreDiscardedTogether() {
    List<String> messages = List.of("a-" + id, "b-" + id);
    try (PaymentQueue queue = app.queue()) {
      messages.forEach(message -> queue.send(message, "no JSON"));
      await("the dead letters").until(() -> queue.deadMessages().containsAll(messages));
      startAtOverview();

      browser.followLinkContaining("dead letters of payment-results");
      browser.awaitText("Messages that could not be processed");
      while (!browser.text().contains(messages.get(0))) {
        browser.follow("Next page");
      }
      browser.takeClickCount();
      messages.forEach(message -> browser.tick("Select " + message));
      browser.type("Reason", "they are no payments");
      browser.assertAccessibleAndResponsive("dead-letters-ticked");
      browser.pressAndConfirm("Discard");
      browser.awaitText("Messages discarded: 2.");

      assertClicks(messages.size() + 2);
      assertThat(queue.deadMessages()).doesNotContainAnyElementsOf(messages);
    }
  }

  @Test
  void theTabsOfAccountingKeepLastMonthForItsExports() {
    await("a month that does not end during the test")
        .atMost(Duration.ofMinutes(3))
        .until(
            () ->
                YearMonth.now(ZoneOffset.UTC)
                    .equals(YearMonth.from(OffsetDateTime.now(ZoneOffset.UTC).plusMinutes(2))));
    YearMonth lastMonth = YearMonth.now(ZoneOffset.UTC).minusMonths(1);
    startAtOverview();

    browser.follow("Accounting");
    browser.follow("Last month");
    browser.awaitText(lastMonth.atDay(1) + " to " + lastMonth.atEndOfMonth());
    browser.follow("Daily totals");
    browser.awaitText("in its present state");

    assertClicks(3);
    assertThat(browser.attribute(".files a[href*=movements]", "href"))
        .isEqualTo(
            "money.xhtml?from=%s&to=%s&movements=true&format=xlsx"
                .formatted(lastMonth.atDay(1), lastMonth.atEndOfMonth()));
  }

  @Test
  void aLinkClickedDuringAnAutoRefreshIsFollowed() {
    startAtOverview();

    browser.followLinkDuringRefresh("node.xhtml");

    browser.awaitText("Other nodes have figures of their own");
  }
}
