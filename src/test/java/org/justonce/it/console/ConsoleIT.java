package org.justonce.it.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.FailFastFixture;
import org.justonce.it.rig.KeptPayments;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** The console as an operator meets it, in a real browser. */
@Tag("proof")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleIT {

  private static final String UNCLEAR_REFUNDS =
      "SELECT id FROM refund WHERE order_id = ? AND due_at IS NULL";

  private static final String PROVIDER = "test-pay";
  private static final String SESSION = "justonce-console";

  private final TestBed bed;
  private final Site site;
  @AutoClose private final Browser browser;
  private String key;

  ConsoleIT(TestBed bed) {
    this.bed = bed;
    this.site = bed.onPostgres();
    this.browser = new Browser(site.server().uri("/admin/"));
  }

  @BeforeEach
  void newKey() {
    key = "k-" + UUID.randomUUID();
  }

  @AfterEach
  void forgetTheSession() {
    browser.deleteCookies();
  }

  private void logIn(String apiKey) {
    browser.open("login.xhtml");
    browser.type("API key", apiKey);
    browser.press("Log in");
  }

  private void logInAsOperator() {
    logIn(Api.OPERATOR);
    browser.awaitText("Needs attention");
  }

  @Test
  void thePageOfTheNodeMovesUntilItIsPaused() {
    Call order = site.acme().order(TestArchive.sku(0), 1).key(key);
    order.send();
    order.send();
    logInAsOperator();
    browser.follow("This node");
    browser.awaitText("Duplicates stopped by the API layer");
    long before = replays();
    order.send();
    await("without a reload").until(() -> replays() > before);
    assertThat(browser.attribute(".chart canvas", "aria-label"))
        .startsWith("Duplicates stopped by the API layer: ")
        .contains(", Peak ");
    browser.press("Pause updates");
    browser.awaitText("Updates are paused");
    assertThat(browser.hasElement("[id='live:poll']")).isFalse();
    long paused = replays();
    order.send();
    browser.press("Resume updates");
    browser.awaitText("updates every five seconds");
    await("after a pause").until(() -> replays() > paused);
    browser.assertAccessible();
  }

  private long replays() {
    return browser
        .text()
        .lines()
        .filter(line -> line.startsWith("API layer Replayed"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }

  @Test
  void aPriceListIsShownAndThenImported() throws IOException {
    Path file = Files.createTempFile("prices", ".csv");
    Files.writeString(
        file,
        "Artikelnummer;Name;Preis;Preis;Bestand\n" + key + ";Kräutertee;2,00;4,90;12\n",
        ISO_8859_1);
    logInAsOperator();
    browser.follow("Products");
    browser.follow("Import a file");
    browser.assertAccessible();
    browser.chooseFile("File", file);
    browser.press("Show what would change");
    browser.awaitText("Line 2 cannot be read as UTF-8. Choose the file's encoding:");
    browser.assertAccessibleAndResponsive("import-encoding");
    browser.choose("Encoding of a CSV file", "Western Europe (Windows-1252)");
    browser.press("Read again");
    browser.awaitText("can be the price");
    browser.assertAccessibleAndResponsive("import-mapping");
    browser.setFieldValue("Price", "Preis@D");
    browser.press("Read again");
    browser.awaitText("A new product needs a currency");
    browser.type("Currency of new products", "eur");
    browser.press("Read again");
    browser.awaitText("New product. name Kräutertee, price €4.90, stock 0 → 12");
    browser.assertAccessible();
    browser.press("Import");
    browser.awaitText("Imported: 1 new, 0 changed, 0 unchanged.");
    assertThat(site.acme().order(key, 12).send().status()).isEqualTo(201);
    Files.delete(file);
  }

  /** The node that has it is killed while it asks a provider. */
  @Test
  void anOperatorFreesTheKeyOfACallThatWasKilled() {
    ProviderServer provider = bed.provider();
    AppServer other = bed.secondNode().server();
    String order = site.acme().newOrder();
    provider.hold(order);
    try {
      bed.secondNode().acme().requestPayment(order, PROVIDER).key(key).sendAsync();
      await("the provider is asked").until(() -> provider.heldRequestCount(order) == 1);
    } finally {
      other.kill();
      provider.release(order);
    }
    try {
      Call retry = site.acme().requestPayment(order, PROVIDER).key(key);
      assertThat(retry.send().summary()).isEqualTo("409 idempotency-request-in-progress");
      logInAsOperator();
      browser.follow("Idempotency keys");
      browser.type("Key", key);
      browser.applyFilter();
      browser.awaitStatusBadge("Running");
      browser.screenshot("idempotency-keys");
      browser.follow(key);
      browser.type("Reason", "the customer waits");
      browser.pressAndConfirm("Release key");
      browser.awaitText("The key is released. The next retry runs the operation, unless");
      browser.awaitStatusBadge("Abandoned");
      browser.screenshot("idempotency-key-released");
      Answer paying = retry.send();
      assertThat(paying.status()).isEqualTo(202);
      assertThat(paying.isReplay()).isFalse();
      assertThat(provider.distinctKeyCount(order)).as("opened by both under one key").isEqualTo(1);
      browser.follow("Audit log");
      browser.awaitText("the customer waits");
      browser.follow("Idempotency key released");
      browser.awaitText(key);
    } finally {
      other.restart();
    }
  }

  @Test
  void anOperatorSeesWhyAMessageIsDeadAndSendsItAgain() {
    String order = site.acme().newOrder();
    String cause = "dead_" + key.substring(2, 8);
    site.rows()
        .run(
            "ALTER TABLE payment ADD CONSTRAINT %s CHECK (provider_ref <> '%s')"
                .formatted(cause, key));
    try (PaymentQueue queue = site.queue()) {
      queue.send(key, Settlement.of(order).withReference(key).asEvent());
      await("the dead letter").until(() -> queue.deadMessages().contains(key));
    } finally {
      site.rows().run("ALTER TABLE payment DROP CONSTRAINT " + cause);
    }
    logInAsOperator();
    browser.follow("Dead letters");
    browser.type("Message", key);
    browser.applyFilter();
    browser.follow(order);
    browser.awaitText("A payment result for this order failed and is a dead letter.");
    browser.assertAccessible();
    browser.screenshot("order-with-dead-letter");
    browser.follow("Open the dead letter");
    browser.awaitText(cause);
    browser.pressWithoutReason("Send again");
    browser.awaitText(cause);
    browser.assertAccessibleAndResponsive("dead-letter-with-reason");
    browser.type("Reason", "the database takes it now");
    browser.pressAndConfirm("Send again");
    browser.awaitText("The message was sent again.");
    await("it takes effect").until(() -> site.acme().statusOf(order).equals("PAID"));
    browser.follow("Audit log");
    browser.awaitText("Dead letter sent again");
    browser.awaitText("the database takes it now");
  }

  @Test
  void anOperatorReadsWhatAProviderHasSentInVain() {
    String order = site.acme().newOrder();
    String event = "{\"type\":\"payment.blessed\",\"data\":{\"orderId\":\"%s\"}}".formatted(order);
    site.webhooks().deliver(key, event).send();
    logInAsOperator();
    browser.follow("Provider events");
    browser.type("Provider", " " + Settlement.PROVIDER + " ");
    browser.applyFilter();
    browser.awaitText("payment.blessed");
    browser.awaitText("ask the provider to send a known type");
    browser.assertAccessible();
    browser.follow(
        site.rows().run("SELECT id FROM provider_event WHERE delivery_id = ?", key).get(0));
    browser.awaitText(event);
    browser.assertAccessible();
    browser.follow(order);
    browser.awaitText("Timeline");
  }

  @Test
  void anOperatorEndsAnAttemptToPay() {
    String order = site.acme().newOrder();
    bed.provider().respond(order, 500, "");
    site.acme().requestPayment(order, PROVIDER).send();
    logInAsOperator();
    browser.open("order.xhtml?id=" + order);
    browser.awaitText("A payment was started at test-pay, but not completed.");
    browser.assertAccessibleAndResponsive("order-with-attempt.xhtml");
    browser.pressWithoutReason("Close attempt");
    browser.type("Reason for closing", "the provider shows none");
    browser.pressAndConfirm("Close attempt");
    browser.awaitText("The attempt is closed.");
    browser.awaitText("Last payment attempt, at test-pay: Closed.");
    browser.awaitText("the provider shows none");
    browser.assertAccessible();
    assertThat(site.acme().requestPayment(order, PROVIDER).send().status()).isEqualTo(202);
    assertThat(bed.provider().distinctKeyCount(order)).isEqualTo(2);
  }

  @Test
  void anOperatorSendsAllDeadMessagesAgain() {
    try (PaymentQueue queue = site.queue()) {
      queue.send(key, "no JSON");
      await("the dead letter").until(() -> queue.deadMessages().contains(key));
    }
    logInAsOperator();
    browser.follow("Dead letters");
    browser.pressWithoutReason("Send all again");
    browser.type("Reason for sending all", "the new release reads " + key);
    browser.pressAndConfirm("Send all again");
    browser.awaitText("Messages sent again: ");
    assertThat(browser.text()).doesNotContain("Messages sent again: 0.");
    browser.follow("Audit log");
    browser.awaitText("Dead letters sent again");
    browser.awaitText("the new release reads " + key);
  }

  /** It waits behind another one, which is parked from the start: no relay is quicker. */
  @Test
  void anOperatorParksAnEventThatWaitsAndLetsItGo() {
    String stream = UUID.randomUUID().toString();
    String before = UUID.randomUUID().toString();
    String event = UUID.randomUUID().toString();
    site.rows()
        .run(
            """
            INSERT INTO outbox (id, stream, sequence, type, payload, created_at, parked_at)
            VALUES (?, ?, 1, 'test.first', '{}', now(), now()),
              (?, ?, 2, 'test.second', '{}', now(), NULL)""",
            before,
            stream,
            event,
            stream);
    logInAsOperator();
    browser.follow("Events");
    browser.type("Order", stream);
    browser.applyFilter();
    browser.awaitStatusBadge("Parked");
    browser.assertAccessible();
    browser.screenshot("outbox-found");
    browser.follow(event);
    browser.awaitStatusBadge("Waiting");
    browser.pressWithoutReason("Park");
    park("a subscriber is broken");
    browser.awaitText("The event is parked");
    browser.awaitStatusBadge("Parked");
    browser.assertAccessible();
    browser.screenshot("outbox-event-parked");
    retry("an attempt");
    browser.awaitText("Retry that one first");
    park("a subscriber is broken");
    browser.follow(before);
    browser.awaitText("test.first");
    retry("it may go");
    browser.awaitText("The event will be sent as soon as possible");
    awaitSent(before);
    String order = site.acme().newOrder();
    awaitSent(site.rows().run("SELECT id FROM outbox WHERE stream = ?", order).get(0));
    browser.open("outbox-event.xhtml?id=" + event);
    browser.awaitStatusBadge("Parked");
    retry("the subscriber is mended");
    awaitSent(event);
    browser.reload();
    browser.awaitStatusBadge("Sent");
    browser.follow("Show in audit log");
    browser.awaitText("Event parked");
    browser.awaitText("the subscriber is mended");
  }

  private void park(String reason) {
    browser.type("Reason for parking", reason);
    browser.pressAndConfirm("Park");
  }

  private void retry(String reason) {
    browser.type("Reason for retrying", reason);
    browser.pressAndConfirm("Retry");
  }

  private void awaitSent(String event) {
    await("sent")
        .until(
            () ->
                site.rows()
                        .count(
                            "SELECT COUNT(*) FROM outbox WHERE id = ? AND sent_at IS NOT NULL",
                            event)
                    == 1);
  }

  @Test
  void anOperatorFindsAMessageThatHasTakenEffectAndOneThatHasFailed() {
    String order = site.acme().newOrder();
    Settlement payment = Settlement.of(order).withReference(key);
    site.webhooks().deliver(key, payment.asCallback()).send();
    site.webhooks().deliver(key, payment.withAmount(1).asCallback()).send();
    logInAsOperator();
    browser.follow("Messages");
    browser.type("Message", key);
    browser.applyFilter();
    browser.awaitText("webhook:" + Settlement.PROVIDER);
    browser.awaitText(key);
    browser.assertAccessible();
    browser.follow("Failed messages");
    browser.type("Message", key);
    browser.applyFilter();
    browser.awaitText("webhook:" + Settlement.PROVIDER);
    browser.assertAccessibleAndResponsive("message-failures-found");
    browser.type("Reason", "the sender knows");
    browser.press("Acknowledge");
    browser.awaitText("Failures acknowledged: 1.");
    browser.awaitText("No failed messages found.");
    browser.assertAccessible();
  }

  @Test
  void anOperatorResolvesAPaymentThatWasNotApplied() {
    String payment = new KeptPayments(site).lost();
    logInAsOperator();
    browser.open("payment.xhtml?id=" + payment);
    browser.awaitStatusBadge("Unapplied");
    browser.pressWithoutReason("Mark as refunded");
    browser.type("Reason for refunding", "sent back by hand");
    browser.pressAndConfirm("Mark as refunded");
    browser.awaitText("The payment is resolved.");
    browser.awaitStatusBadge("Refunded");
  }

  @Test
  void anOperatorFindsAnOrderAndMarksItAsPaid() {
    String order = site.globex().order(TestArchive.sku(0), 1).key(key).send().orderId();
    site.webhooks()
        .deliver(key, Settlement.of(order).withAmount(1).withReference(key).asCallback())
        .send();
    logInAsOperator();
    browser.follow("Orders");
    browser.type("Payment reference", key);
    browser.applyFilter();
    browser.awaitStatusBadge("Awaiting payment");
    browser.screenshot("orders-found");
    browser.follow(order);
    browser.awaitStatusBadge("Awaiting payment");
    browser.pressWithoutReason("Mark as paid");
    browser.type("Reason", "the bank has told us");
    browser.pressForRejection("Mark as paid", "Payment reference is required");
    enterPayment("1.01", key);
    browser.pressForRejection("Mark as paid", "This reference is already recorded");
    enterPayment("1.01", key + "-2");
    browser.pressForRejection("Mark as paid", "The payment does not match what is due");
    browser.assertAccessible();
    browser.awaitText("Nothing was changed.");
    browser.type("Amount", "1,00");
    browser.pressAndConfirm("Mark as paid");
    browser.awaitText("The order is paid.");
    browser.awaitText("the bank has told us");
    browser.awaitText("Payment of €1.00 received");
    browser.awaitText("another amount or currency is due · via webhook");
    browser.assertAccessible();
    browser.screenshot("order-paid");
    assertThat(site.globex().statusOf(order)).isEqualTo("PAID");
    browser.follow("Audit log");
    browser.awaitText("Order marked as paid");
    browser.awaitText("the bank has told us");
    assertLeadsToTheOrder("payment.xhtml?id=" + paymentWith(key), order);
    assertLeadsToTheOrder("payment.xhtml?id=" + paymentWith(key + "-2"), order);
    browser.follow("Idempotency keys");
    browser.type("Key", key);
    browser.applyFilter();
    browser.follow(key);
    browser.follow(order);
    browser.awaitText("Timeline");
  }

  @Test
  void anOperatorGivesMoneyBackAndEndsARefundThatNoProviderMakes() {
    String order = site.acme().newOrder();
    site.acme().pay(Settlement.of(order).withReference(key)).send();
    logInAsOperator();
    browser.open("order.xhtml?id=" + order);
    browser.type("Amount", "0.30");
    browser.pressWithoutReason("Refund");
    browser.type("Returned units of " + TestArchive.sku(0), "2");
    browser.type("Reason", "too small");
    browser.pressForRejection("Refund", "must be at most 1.");
    browser.type("Returned units of " + TestArchive.sku(0), "1");
    browser.pressAndConfirm("Refund");
    browser.awaitText("Refund of €0.30 requested.");
    browser.assertAccessible();
    browser.screenshot("order-refunded");
    await("an operator is needed").until(() -> !site.rows().run(UNCLEAR_REFUNDS, order).isEmpty());
    browser.open("refund.xhtml?id=" + site.rows().run(UNCLEAR_REFUNDS, order).get(0));
    browser.awaitText("Needs manual action");
    browser.assertAccessible();
    browser.screenshot("refund");
    browser.type("Reason", "transferred");
    browser.pressAndConfirm("Mark as succeeded");
    browser.awaitText("The result of the refund is recorded.");
    browser.awaitStatusBadge("Succeeded");
    assertThat(site.acme().get(Api.ORDERS + "/" + order).send().json().getInt("refundedMinor"))
        .isEqualTo(30);
  }

  private String paymentWith(String reference) {
    return site.rows().run("SELECT id FROM payment WHERE provider_ref = ?", reference).get(0);
  }

  private void assertLeadsToTheOrder(String page, String order) {
    browser.open(page);
    browser.follow(order);
    browser.awaitText("Timeline");
  }

  private void enterPayment(String amount, String reference) {
    browser.type("Provider", Settlement.PROVIDER);
    browser.type("Payment reference", reference);
    browser.type("Amount", amount);
    browser.type("Currency", "EUR");
    browser.type("Reason", "the bank has told us");
  }

  @Test
  void anOperatorMakesAKeySeesItOnceReplacesAndRevokesIt() {
    logInAsOperator();
    browser.follow("API keys");
    browser.type("Client name", "shop-" + key);
    browser.type("Reason", "a new shop");
    browser.press("Create key");
    browser.awaitText("Roles must have");
    browser.tick("orders:");
    browser.press("Create key");
    browser.awaitText("Client tenant is required");
    browser.type("Client tenant", "acme");
    browser.press("Create key");
    browser.awaitText("It will not be shown again");
    String made = browser.firstMatch("jo_[A-Za-z0-9_-]{43}");
    browser.assertAccessible();
    browser.screenshot("api-key-new");
    assertThat(browser.url()).doesNotContain(made);
    assertThat(site.as(made).order(TestArchive.sku(0), 1).send().status()).isEqualTo(201);
    browser.reload();
    browser.awaitText("shop-" + key);
    assertThat(browser.pageSource()).doesNotContain(made);

    browser.type("Reason for replacing", "it is old");
    browser.pressAndConfirm("Replace key");
    browser.awaitText("It will not be shown again");
    String successor = browser.firstMatch("jo_[A-Za-z0-9_-]{43}");
    assertThat(successor).isNotEqualTo(made);
    assertThat(site.as(made).get(Api.ORDERS).send().status()).isEqualTo(200);

    browser.pressWithoutReason("Revoke key");
    assertThat(site.as(successor).get(Api.ORDERS).send().status()).isEqualTo(200);
    browser.type("Reason for revoking", "it has leaked");
    browser.pressAndConfirm("Revoke key");
    browser.awaitText("The key is revoked");
    browser.awaitStatusBadge("Disabled");
    assertThat(site.as(successor).get(Api.ORDERS).send().status()).isEqualTo(401);
    browser.follow("Show in audit log");
    browser.awaitText("it has leaked");
  }

  @Test
  void theLastKeyOfAnOperatorStays() {
    String last = idOf(Api.OPERATOR);
    logInAsOperator();
    site.rows()
        .run(
            "UPDATE api_key SET expires_at = '2999-01-01' WHERE roles LIKE '%ops%'"
                + " AND disabled_at IS NULL AND expires_at IS NULL AND id <> ?",
            last);
    try {
      browser.open("api-key.xhtml?id=" + last);
      browser.type("Reason for revoking", "a mistake");
      browser.pressAndConfirm("Revoke key");
      browser.awaitText("This is the last operator key");
      browser.awaitStatusBadge("Enabled");
    } finally {
      site.rows().run("UPDATE api_key SET expires_at = NULL WHERE expires_at > '2900-01-01'");
    }
  }

  private String idOf(String apiKey) {
    return site.rows()
        .run("SELECT id FROM api_key WHERE key_hash = ?", ApiKeys.sha256(apiKey))
        .get(0);
  }

  @Test
  void anOperatorClosesTheSwitchAndOpensItAgain() {
    logInAsOperator();
    browser.follow("Stop orders");
    try {
      browser.type("Reason", "moving the database");
      browser.pressAndConfirm("Stop taking orders");
      browser.awaitText("All nodes reject orders and payments");
      browser.screenshot("fail-fast-closed");
      FailFastFixture.awaitClosed(bed);
      browser.follow("Products");
      browser.awaitText("New product");
      browser.awaitText("This node rejects orders and payments: stopped by an operator.");
      assertThat(site.acme().order(TestArchive.sku(0), 1).key(key).send().summary())
          .isEqualTo("503 idempotency-unavailable");
    } finally {
      browser.open("fail-fast.xhtml");
      browser.type("Reason", "moved");
      browser.press("Resume");
      browser.awaitText("All nodes accept orders and payments again");
      FailFastFixture.awaitOpen(bed);
    }
    assertThat(site.acme().order(TestArchive.sku(0), 1).key(key).send().status()).isEqualTo(201);
  }

  @Test
  void aProductIsMadeAndItsShelfFilled() {
    logInAsOperator();
    browser.open("products.xhtml");
    browser.assertAccessible();
    browser.type("SKU", "tea & co. " + key);
    browser.type("Name", "Green tea");
    browser.type("Price", "4.90");
    browser.type("Currency", "EUR");
    browser.press("Create product");
    browser.awaitText("The product is created.");
    browser.type("Quantity", "50");
    browser.type("Reference", "delivery-1");
    browser.press("Change stock");
    browser.awaitText("The stock is changed.");
    browser.assertAccessible();
    browser.screenshot("product");
  }

  @Test
  void whoIsNoOperatorGetsInNowhere() {
    for (String page : ConsoleAccessibilityIT.pages()) {
      browser.open(page);
      assertThat(browser.title()).as(page).startsWith("Log in");
    }
    for (String apiKey : List.of(Api.ACME, "no-such-key", "' OR 1=1 --")) {
      logIn(apiKey);
      browser.awaitText("This is not a valid API key with operator rights.");
      browser.assertAccessible();
      browser.open("records.xhtml");
      assertThat(browser.title()).startsWith("Log in");
    }
  }

  @Test
  void theSessionGetsAnotherNameAtLoginAndEndsWithTheLogout() {
    logInAsOperator();
    String before = browser.cookie(SESSION);
    logInAsOperator();
    String session = browser.cookie(SESSION);
    assertThat(session).isNotNull().isNotEqualTo(before);
    assertThat(withSession(before, "/admin/index.xhtml").status()).isEqualTo(302);
    assertThat(withSession(session, "/admin/index.xhtml").status()).isEqualTo(200);
    assertThat(withSession(session, "/api/v1/admin/audit").summary())
        .isEqualTo("401 unauthenticated");

    browser.press("Log out");
    browser.awaitText("Log in to the console");
    assertThat(withSession(session, "/admin/index.xhtml").status()).isEqualTo(302);
    browser.open("index.xhtml");
    assertThat(browser.title()).startsWith("Log in");
  }

  private Answer withSession(String session, String path) {
    return site.as(null).get(path).header("Cookie", SESSION + "=" + session).send();
  }

  @Test
  void aRevokedKeyEndsItsSession() {
    String apiKey = "ops" + key.substring(2, 30);
    String client = "ops-" + key.substring(0, 20);
    ApiKeys.add(site.rows(), apiKey, client, null, "ops");
    logIn(apiKey);
    browser.awaitText("Needs attention");
    site.rows().run("UPDATE api_key SET disabled_at = now() WHERE client = ?", client);
    await("within five seconds")
        .until(
            () -> {
              browser.open("index.xhtml");
              return browser.title().startsWith("Log in");
            });
  }
}
