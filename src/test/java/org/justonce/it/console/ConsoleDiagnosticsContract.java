package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.rig.ConsolePages.encode;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;

/**
 * Tests that the console explains problems with idempotency keys, payments and messages, and offers
 * only actions that can succeed.
 */
abstract class ConsoleDiagnosticsContract {

  private final String id = UUID.randomUUID().toString();
  private final long amount = ConsoleFixtures.rareAmount();
  private final Site app;
  private final ConsoleFixtures fixtures;
  private final ConsolePages operator;

  ConsoleDiagnosticsContract(Site app) {
    this.app = app;
    this.fixtures = new ConsoleFixtures(app);
    this.operator = ConsolePages.of(app, Api.OPERATOR);
  }

  private String searchResultPage(String text) {
    String location =
        operator
            .open("search.xhtml?q=" + encode(text))
            .header("Location")
            .orElse("/admin/search.xhtml");
    return location.substring(location.indexOf("/admin/") + "/admin/".length());
  }

  @Test
  void theKeyPageShowsTheFirstRequestAndCountsRejectedReuses() {
    String order = app.acme().order(TestArchive.sku(46), 1).key(id).send().orderId();
    String page = searchResultPage(id);
    assertThat(operator.read(page))
        .contains("First request POST /api/v1/orders ", "No request with this key was rejected");

    app.acme().order(TestArchive.sku(46), 2).key(id).send();
    await()
        .untilAsserted(
            () ->
                assertThat(operator.read(page))
                    .contains(
                        "Its body or query was not",
                        "Never give a retry a new key: it would run again. 1 POST /api/v1/orders "));
    app.acme().pay(Settlement.of(order)).key(id).send();
    app.acme().pay(Settlement.of(order)).key(id).send();

    await()
        .untilAsserted(
            () ->
                assertThat(operator.read(page))
                    .contains(
                        "Its method or path was not",
                        " 3 POST /api/v1/orders/" + order + "/payments"));
  }

  @Test
  void aKeyReusedAfterExpiryShowsItsNewRequest() {
    String order = app.acme().order(TestArchive.sku(46), 1).key(id).send().orderId();
    String page = searchResultPage(id);
    operator.submit(page, "expiry", "do", Map.of("expiry:reason", "on purpose"));

    await().until(() -> app.acme().pay(Settlement.of(order)).key(id).send().status() == 201);

    assertThat(operator.read(page))
        .contains("First request POST /api/v1/orders/" + order + "/payments");
  }

  @Test
  void anUnpaidOrderListsPaymentsThatMayBelongToIt() {
    String order = fixtures.placeOrder("W-" + id, amount);
    String page = "order.xhtml?id=" + order;
    assertThat(operator.read(page))
        .doesNotContain("arrived for", "arrived with", "A provider event");

    fixtures.reportPayment("less-" + id, order, amount - 1);
    fixtures.reportPayment("number-" + id, "W-" + id, 77);
    fixtures.reportPayment("lost-" + id, "other-" + id, amount);
    app.webhooks()
        .deliver(
            id, "{\"type\":\"payment.blessed\",\"data\":{\"orderId\":\"%s\"}}".formatted(order))
        .send();

    assertThat(operator.read(page))
        .contains(
            "arrived for this order, but was not applied: it is €0.01 less than is due.",
            "A provider event about this order was ignored.",
            "€0.77 arrived with this order's reference",
            "which is what is due, arrived with the reference lost-" + id);
  }

  @Test
  void onlyOrdersThatCanTakeThePaymentAreProposed() {
    String unpaidOrder = fixtures.placeOrder("W-" + id, amount);
    String paidOrder = fixtures.placeOrder("P-" + id, amount);
    String costlierOrder = fixtures.placeOrder("D-" + id, amount + 1);
    fixtures.reportPayment("first-" + id, paidOrder, amount);
    String page = "payment.xhtml?id=" + fixtures.reportPayment("second-" + id, paidOrder, amount);

    assertThat(operator.open(page).text())
        .contains("name=\"candidate0\" value=\"" + unpaidOrder + "\"")
        .doesNotContain("candidate1", "value=\"" + costlierOrder, "dismissal:dismiss");
    assertThat(operator.read(page)).contains("It comes from the customer whose order it names.");
    assertThat(operator.read("order.xhtml?id=" + unpaidOrder)).doesNotContain("second-" + id);
    Map<String, String> fields = Map.of("candidate0", unpaidOrder, "candidates:reason", "because");
    assertThat(operator.submit(page, "candidates", "apply0", fields).status()).isEqualTo(302);
    assertThat(app.acme().statusOf(unpaidOrder)).isEqualTo("PAID");
  }

  @Test
  void anAmountDifferenceIsAcceptedOnlyAfterItsPlanWasShown() {
    String order = fixtures.placeOrder("W-" + id, amount);
    String page = "payment.xhtml?id=" + fixtures.reportPayment("tx-" + id, order, amount - 1);

    Answer planned =
        operator.submitOnce(
            page,
            "candidates",
            "apply0",
            Map.of("candidate0", order, "candidates:reason", "because"));

    assertThat(planned.text()).contains("<dt>Written off</dt> <dd>€0.01</dd>");
    assertThat(app.acme().statusOf(order)).isEqualTo("INVENTORY_RESERVED");
    operator.submit(
        page,
        "resolution",
        "apply",
        Map.of(
            "resolution:order",
            "W-" + id,
            "applyRule",
            "ACCEPT_DIFFERENCE",
            "resolution:reason",
            "a fee"));
    assertThat(app.acme().statusOf(order)).isEqualTo("PAID");
  }

  @Test
  void aReferenceSharedBySeveralTenantsIsAmbiguous() {
    String acmeOrder = fixtures.placeOrder(id, amount);
    assertThat(app.acme().cancel(acmeOrder).send().status()).isEqualTo(200);
    String globexOrder = fixtures.placeOrder(app.globex(), id, amount);
    String page = "payment.xhtml?id=" + fixtures.reportPayment("tx-" + id, id, amount);

    assertThat(operator.read(page)).doesNotContain("The payment names it.");
    Map<String, String> fields = Map.of("resolution:order", id, "resolution:reason", "because");
    assertThat(operator.submit(page, "resolution", "apply", fields).text())
        .contains("Orders of several tenants have this reference.");
    assertThat(app.globex().statusOf(globexOrder)).isEqualTo("INVENTORY_RESERVED");
  }

  @Test
  void aDiscardedDeadLetterLeavesTheQueueButItsTextIsKept() {
    try (PaymentQueue queue = app.queue()) {
      queue.send(id, "hopeless " + id);
      await().until(() -> queue.deadMessages().contains(id));
      await()
          .untilAsserted(
              () ->
                  assertThat(operator.read("index.xhtml"))
                      .containsPattern("dead letters? of payment-results"));
      String page = searchResultPage(id);
      assertThat(page).startsWith("dead-letter.xhtml");
      assertThat(operator.submit(page, "redrive", "discard", Map.of("redrive:reason", "")).text())
          .contains("Give a reason");
      assertThat(queue.deadMessages()).contains(id);

      operator
          .submit(page, "redrive", "discard", Map.of("redrive:reason", "no payment"))
          .assertStatus(302);

      assertThat(queue.deadMessages()).doesNotContain(id);
    }
    assertThat(app.rows().count("SELECT COUNT(*) FROM message_failure WHERE message_id = ?", id))
        .isZero();
    assertThat(operator.read(searchResultPage(id)))
        .contains("Dead letter discarded", "hopeless " + id, "no payment")
        .doesNotContain("not confirmed");
    assertThat(
            operator.open("audit.xhtml?hours=1&action=DEAD_LETTER_DISCARDED&target=" + id).text())
        .contains("closed-message.xhtml?id=" + id);
    assertThat(operator.read("audit.xhtml?operator=nobody&target=" + id))
        .contains("No actions found.");
  }

  @Test
  void aDiscardedPaymentWaitsAsUnappliedAndItsAmountIsAudited() {
    Settlement payment = Settlement.of(null).withAmount(900_017);
    try (PaymentQueue queue = app.queue()) {
      // A payment message without an order cannot be applied.
      queue.send(id, payment.asEvent().replace("orderId", "note"));
      await().until(() -> queue.deadMessages().contains(id));
      await().until(() -> searchResultPage(id).startsWith("dead-letter.xhtml"));
      operator
          .submit(searchResultPage(id), "redrive", "discard", Map.of("redrive:reason", "no order"))
          .assertStatus(302);
    }

    assertThat(
            app.rows()
                .run("SELECT reason FROM payment WHERE provider_ref = ?", payment.providerRef()))
        .containsExactly("message-discarded");
    assertThat(operator.read("audit.xhtml?target=" + id)).contains("9,000.17");
  }

  @Test
  void anUnassignedDisputeIsOnTheOverviewInTheMoneyCheckAndInTheApi() {
    Settlement transfer = Settlement.of("unknown").withAmount(2 * Api.PRICE);
    app.webhooks().deliver(id, transfer.asCallback()).send();
    String payment =
        app.rows()
            .run("SELECT id FROM payment WHERE provider_ref = ?", transfer.providerRef())
            .get(0);
    String split =
        """
        {"action":"split","note":"two invoices","shares":[{"orderId":"%s","amountMinor":100},{"orderId":"%s","amountMinor":100}]}"""
            .formatted(app.acme().newOrder(), app.acme().newOrder());
    Api api = app.as(Api.OPERATOR);
    api.post("/api/v1/admin/payments/" + payment + "/resolution", split).send().assertStatus(200);
    String dispute =
        """
        {"type":"payment.disputed","data":{"providerRef":"%s","disputeRef":"%s","amountMinor":30,"currency":"EUR"}}"""
            .formatted(transfer.providerRef(), id);
    app.webhooks().deliver(id + "-open", dispute).send();

    assertThat(api.get("/api/v1/admin/reversals").send().text()).contains(payment);
    assertThat(api.get("/api/v1/admin/money/check").send().text())
        .contains("UNASSIGNED_REVERSAL", payment);
    assertThat(operator.open("money.xhtml?check=true").text())
        .contains("Unassigned refund or dispute", "payment.xhtml?id=" + payment);
    await()
        .untilAsserted(
            () -> assertThat(operator.read("index.xhtml")).contains("unassigned refund"));
    assertThat(operator.read("orders.xhtml?providerRef=" + transfer.providerRef()))
        .contains("1.00");

    app.webhooks().deliver(id + "-won", dispute.replace("disputed", "dispute-won")).send();
    assertThat(api.get("/api/v1/admin/reversals").send().text()).doesNotContain(payment);
  }

  @Test
  void anAcknowledgedFailureReappearsWhenTheMessageFailsAgain() {
    Settlement payment = Settlement.of(app.acme().newOrder());
    app.webhooks().deliver(id, payment.asCallback()).send();
    app.webhooks().deliver(id, payment.withAmount(1).asCallback()).send();
    String listPage = "message-failures.xhtml?messageId=" + id;
    assertThat(operator.read("index.xhtml")).containsPattern("[0-9] failed message");
    Matcher checkbox =
        Pattern.compile("name=\"ticked\" value=\"([^\"]+)\"")
            .matcher(operator.open(listPage).text());
    assertThat(checkbox.find()).isTrue();
    assertThat(operator.submit(listPage, "chosen", "do", Map.of("chosen:reason", "known")).text())
        .contains("Select at least one message.");

    operator.submit(
        listPage, "chosen", "do", Map.of("ticked", checkbox.group(1), "chosen:reason", "known"));

    assertThat(operator.read(listPage)).contains("No failed messages found.");
    assertThat(operator.read("closed-message.xhtml?id=" + id))
        .contains("Failure acknowledged", "known", "another body");
    app.webhooks().deliver(id, payment.withAmount(1).asCallback()).send();
    assertThat(operator.read(listPage)).contains("another body");
  }

  @Test
  void aStuckKeyIsShownOnTheOverview() {
    String insertSql =
        """
        INSERT INTO idempotency_record (tenant, idempotency_key, fingerprint, state, owner, lease_until, created_at, expires_at)
        VALUES ('acme', ?, 'v1:f', 'PROCESSING', 'run', '2999-01-01 00:00:00', '2020-01-01 00:00:00', '2999-01-01 00:00:00')""";
    app.rows().run(insertSql, id);
    try {
      assertThat(operator.read("index.xhtml"))
          .containsPattern("stuck keys? (oldest: )?1 Jan 2020, 00:00");
      assertThat(operator.open("orders.xhtml").text())
          .containsPattern("Idempotency keys</a>\\s*<span class=\"count\">");
    } finally {
      app.rows()
          .run("DELETE FROM idempotency_record WHERE tenant = 'acme' AND idempotency_key = ?", id);
    }
    assertThat(operator.read("index.xhtml")).doesNotContain("1 Jan 2020");
  }

  @Test
  void hourlyFiguresAreComparedWithTheDayAndTheWeekBefore() {
    LocalDate day = LocalDate.now(ZoneOffset.UTC).minusDays(20);
    String backdateSql = "UPDATE customer_order SET created_at = '%s' WHERE id = ?";
    for (String time :
        List.of(day + " 05:00:00", day + " 05:59:59", day.minusDays(1) + " 06:00:00")) {
      app.rows().run(backdateSql.formatted(time), app.acme().newOrder());
    }
    app.rows()
        .run(
            "INSERT INTO hourly_figure VALUES ('%s 05:00:00', 'ORDERS_PLACED', 1700)"
                .formatted(day.minusDays(7)));

    assertThat(operator.read("hours.xhtml?day=" + day))
        .containsSubsequence(
            "Orders placed This day 2 Day before 1 Week before 1,700",
            "05:00 2 0 1,700 06:00 0 1 0");
    assertThat(
            app.rows()
                .count(
                    "SELECT amount FROM hourly_figure WHERE begins_at = '%s 05:00:00' AND figure = 'ORDERS_PLACED'"
                        .formatted(day)))
        .isEqualTo(2);
    assertThat(operator.read("hours.xhtml?day=2020-01-01")).contains("Day must be between");
  }
}
