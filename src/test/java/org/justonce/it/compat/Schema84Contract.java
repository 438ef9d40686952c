package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.OrdersClient.json;
import static org.justonce.it.compat.Schema84Writer.PRODUCTS;
import static org.justonce.it.compat.Schema84Writer.TREASURER_KEY;
import static org.justonce.it.compat.UpgradeStubs.GIRO_PROVIDER;
import static org.justonce.it.compat.UpgradeStubs.WALLET_PROVIDER;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Extends the upgrade tests to the scenarios that {@link Schema84Writer} stored. */
abstract class Schema84Contract extends Schema71Contract {

  Schema84Contract(TestBed bed, ReleasedData data, String name) {
    super(bed, data, name, Schema84Contract::endBackoffOfReplies);
  }

  private static void endBackoffOfReplies(Rows rows) {
    rows.run("UPDATE reply SET due_at = asked_at WHERE due_at IS NOT NULL");
  }

  private String submit(String path, String body) {
    return books.post(TREASURER_KEY, path, json(body));
  }

  private String pay(String order, String providerRef, int amountMinor) {
    return orders.sendPaymentWebhook(
        GIRO_PROVIDER, "settled", providerRef, amountMinor, Map.of("orderId", orders.id(order)));
  }

  private String takeBack(String order) {
    return submit(books.refundResolutionPath(order), Schema84Writer.TAKE_BACK);
  }

  private String apply(String providerRef, String order) {
    return submit(
        orders.unappliedPaymentPath(providerRef) + "/resolution", Api.applyTo(orders.id(order)));
  }

  /** Returns the sum of a scenario's whole journal at this provider. */
  private int balanceAt(String provider, String scenario) {
    return wholeJournal().stream()
        .filter(entry -> provider.equals(entry.getString("provider", null)))
        .filter(entry -> belongsTo(scenario, entry))
        .mapToInt(entry -> entry.getInt("amountMinor"))
        .sum();
  }

  @Test
  void aTransferWithoutAnOrderCountsOnceWhenItsBankReportsItAndCanBeApplied() {
    orders.sendPaymentWebhook(
        GIRO_PROVIDER, "settled", "noOrder", 1000, Map.of("orderId", "unknown"));

    assertThat(apply("noOrder", "noOrder")).isEqualTo("200");

    assertThat(books.balance("noOrder")).isEqualTo("PAID paid=1000");
    assertThat(balanceAt(GIRO_PROVIDER, "noOrder")).isEqualTo(1000);
  }

  @ParameterizedTest
  @CsvSource({"noOrderApplied, 1000", "recorded, 700", "takenBack, 1000"})
  void whatWasNotRecordedAsRefundedIsRefundedByThePaymentsProvider(String order, int leftMinor) {
    refundExactBalance(order, leftMinor);

    awaitBalance(order, "PAID paid=1000 refunded=1000");
    assertThat(stubs.cardProvider().callsAbout(orders.id(order)))
        .containsExactly("refund " + leftMinor + " " + order);
    assertThat(balanceAt(WALLET_PROVIDER, order)).isEqualTo(leftMinor - 1000);
  }

  @Test
  void aRecordedRefundIsTakenBackAtTheProviderThatItNamed() {
    assertThat(balanceAt(WALLET_PROVIDER, "recordedWrongly")).isEqualTo(-300);

    assertThat(takeBack("recordedWrongly")).isEqualTo("200");

    assertThat(books.balance("recordedWrongly")).isEqualTo("PAID paid=1000");
    assertThat(balanceAt(WALLET_PROVIDER, "recordedWrongly")).isZero();
    assertThat(balanceAt(GIRO_PROVIDER, "recordedWrongly")).isEqualTo(1000);
  }

  @Test
  void aRecordedRefundThatItsProviderHasConfirmedCannotBeTakenBack() {
    assertThat(takeBack("recordConfirmed")).isEqualTo("409 refund-state-conflict");
    assertThat(books.balance("recordConfirmed")).isEqualTo("PAID paid=1000 refunded=300");
  }

  @Test
  void moneyForAnUncollectableOrderReversesItsWriteOff() {
    assertThat(books.balance("uncollectable")).isEqualTo("CANCELLED paid=400 writtenOff=600");
    assertThat(pay("uncollectable", "uncollectable.late", 600)).isEqualTo("UNAPPLIED");

    assertThat(apply("uncollectable.late", "uncollectable")).isEqualTo("200");

    assertThat(books.balance("uncollectable")).isEqualTo("CANCELLED paid=1000");
  }

  @Test
  void aPartPaymentThatWasRefundedIsStillDue() {
    pay("dueAgain", "dueAgain.second", 600);
    assertThat(books.balance("dueAgain"))
        .isEqualTo("INVENTORY_RESERVED paid=1000 refunded=400 due=400");

    pay("dueAgain", "dueAgain.third", 400);
    assertThat(books.balance("dueAgain")).isEqualTo("PAID paid=1400 refunded=400");
  }

  @Test
  void aRefundFromBeforeAnOrderWasPaidIsOwedWhenItsOtherPaymentIsMovedOff() {
    String payment = Api.ADMIN_PAYMENTS + "/" + books.payment("APPLIED", "paidAfterRefund.rest");

    assertThat(submit(payment + "/move", BooksClient.withReason(""))).isEqualTo("200");

    assertThat(books.balance("paidAfterRefund")).isEqualTo("PAID paid=400 refunded=400 owed=1000");
  }

  @Test
  void aPaymentIsFoundUnderItsProvidersValueDate() {
    assertThat(
            orders.adminItems(
                "/journal?valueFrom=%1$s&valueTo=%1$s"
                    .formatted(Schema84Writer.PROVIDERS_VALUE_DATE)))
        .map(entry -> entry.getString("providerRef") + " " + entry.getInt("amountMinor"))
        .containsExactly("valueDated 1000");
  }

  @ParameterizedTest
  @CsvSource({
    "waitingUncollectable, CANCELLED paid=1000 writtenOff=6000, 0",
    "waitingRecord, PAID paid=7000 refunded=6000, -6000",
    "waitingResult, PAID paid=6000 refunded=6000, -6000",
    "waitingTakeBack, PAID paid=7000, 0"
  })
  void aWaitingRequestIsCarriedOutOnceWithAllItsDetails(
      String scenario, String balance, int walletMinor) {
    approveTwice(scenario);

    assertThat(books.balance(scenario)).isEqualTo(balance);
    assertThat(balanceAt(WALLET_PROVIDER, scenario)).isEqualTo(walletMinor);
  }

  @Test
  void aTransferThatWaitedForApprovalIsRecordedOnceWithItsValueDate() {
    approveTwice("waitingTransfer");

    assertNewEntries("waitingTransfer", "PAYMENT 6000 unapplied");
    assertThat(newEntries())
        .filteredOn(entry -> belongsTo("waitingTransfer", entry))
        .map(entry -> entry.getString("valueDate"))
        .containsExactly(Schema71CorrectionsWriter.VALUE_DATE);
  }

  @Test
  void anOrderIsFoundByItsCustomersNameAndCompanyAndByAWordOfThem() {
    for (String filter : List.of("name=zo%C3%AB%20%C3%A5berg", "company=Nordic%20Tools")) {
      assertThat(new Api(server, Api.ACME).get(Api.ORDERS + "?metadata." + filter).send().items())
          .as(filter)
          .map(order -> order.getString("id"))
          .containsExactly(orders.id("named"));
    }
    ConsolePages console = ConsolePages.of(new Site(server, null), Api.OPERATOR);
    assertThat(console.open("orders.xhtml?metadata=tools").text()).contains(orders.id("named"));
  }

  @Test
  void anImportInPreviewCanBeConfirmedAndLeavesSoldUnitsAndLineNamesAlone() {
    Api operator = new Api(server, Api.OPERATOR);
    String preview = recordedValues.getString("preview");

    operator.post(preview + "/confirmation").send().assertStatus(200);

    await().until(() -> operator.get(preview).send().json().getString("state"), "DONE"::equals);
    assertThat(List.of("mate", "chai"))
        .map(sku -> describeProduct(operator.get(PRODUCTS + sku).send().json()))
        .containsExactly("Yerba mate, 450, 38 available", "Chai épicé, 320, 5 withdrawn");
    assertThat(orders.order("mate").getJsonArray("lines").getJsonObject(0).getString("name"))
        .isEqualTo("Mate");
  }

  private static String describeProduct(JsonObject product) {
    return "%s, %d, %d %s"
        .formatted(
            product.getString("name"),
            product.getInt("priceMinor"),
            product.getInt("available"),
            product.getBoolean("withdrawn") ? "withdrawn" : "available");
  }

  /** The release had to guess the id that the sender waits for, so the reply may have either. */
  @ParameterizedTest
  @ValueSource(strings = {"lasting", "expiring"})
  void anUnsentReplyToARequestWithTwoIdsIsSentAndSentAgainOnRequest(String scenario) {
    try (MessagePartner sender =
        MessagePartner.at(
            server.setup().brokerUrl(),
            ServerSetup.BROKER_USER,
            Schema84Writer.REPLY_QUEUES + scenario)) {
      MessagePartner.Reply reply = sender.receive();

      assertThat(reply.status()).isEqualTo(201);
      assertThat(reply.body().getString("id")).isEqualTo(orders.id(scenario));
      assertThat(reply.correlationId()).isIn(scenario, recordedValues.getString(scenario));
    }
    try (MessagePartner sender = MessagePartner.of(new Site(server, null))) {
      assertThat(sender.request("justonce.orders", scenario, Schema84Writer.orderMessage(scenario)))
          .returns(201, MessagePartner.Reply::status)
          .returns(orders.id(scenario), reply -> reply.body().getString("id"));
    }
  }
}
