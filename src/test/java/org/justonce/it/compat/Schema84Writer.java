package org.justonce.it.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.BooksClient.paymentFields;
import static org.justonce.it.compat.BooksClient.withReason;
import static org.justonce.it.compat.OrdersClient.json;
import static org.justonce.it.compat.Schema71CorrectionsWriter.PROVIDER_WITHOUT_URL;
import static org.justonce.it.compat.UpgradeStubs.GIRO_PROVIDER;
import static org.justonce.it.compat.UpgradeStubs.WALLET_PROVIDER;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.jms.client.ActiveMQQueue;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.PaymentQueue;

/**
 * Adds data for features newer than schema 71 to the snapshot that upgrade tests start from:
 * transfers without an order, recorded refunds, debts, value dates, line names, customers' names,
 * an import in preview, and unsent replies to requests with two ids.
 *
 * <p>Each scenario has an order and a payment of its own, whose references are its name.
 */
record Schema84Writer(
    Schema55Writer writer,
    BooksClient books,
    JsonObjectBuilder recordedValues,
    List<String> pathsToRecord) {

  /** The API key of a person whose daily limit no other scenario uses. */
  static final String TREASURER_KEY = "key-of-the-treasurer";

  /** The day on which the provider of the scenario "valueDated" received its money. */
  static final String PROVIDERS_VALUE_DATE = "2020-02-03";

  static final String PRODUCTS = "/api/v1/products/";

  /** The name of a scenario's reply queue begins with this. */
  static final String REPLY_QUEUES = "answers.";

  private static final String ALLOW_PARTIAL = "'partialPayments':true,";
  private static final String UNCOLLECTABLE = withReason("'uncollectable':true");

  static final String TAKE_BACK = "{'note':'statement','outcome':'taken-back'}";

  /** Inserts the key by SQL, because a key created by an operator counts as that operator. */
  static void addTreasurer(Rows rows) {
    ApiKeys.add(rows, TREASURER_KEY, "treasurer", null, "finance");
  }

  static void assertNewColumnsHaveValues(Rows rows) {
    assertThat(
            List.of(
                "pending_refund WHERE payment_id IS NOT NULL",
                "refund WHERE sent_by IS NOT NULL",
                "refund WHERE reversal_id IS NOT NULL",
                "refund WHERE reported_as IS NOT NULL",
                "customer_order WHERE due_again_until IS NOT NULL",
                "customer_order WHERE status = 'CANCELLED' AND paid_minor > 0",
                "journal_entry WHERE is_uncaptured = 1",
                "order_line WHERE product_name IS NOT NULL",
                "order_metadata_index WHERE placed_at IS NOT NULL",
                "indexed_metadata_key WHERE words_until IS NOT NULL",
                "approval WHERE kind = 'RECORD_PAYMENT'",
                "approval WHERE kind = 'WRITE_OFF+'",
                "approval WHERE kind = 'MARK_REFUND_DONE+'",
                "approval WHERE kind = 'MARK_REFUND_FAILED+'",
                "product_import_row",
                "reply WHERE due_at IS NOT NULL AND correlation LIKE '%\"secondId\":\"ID:%'",
                "reply WHERE due_at IS NOT NULL AND correlation LIKE '%\"otherId\":\"expiring\"%'"))
        .allSatisfy(
            table ->
                assertThat(rows.count("SELECT COUNT(*) FROM " + table)).as(table).isPositive());
  }

  /** Returns the command that records a refund which this provider has sent. */
  static String refundRecord(String provider, String scenario, long amountMinor) {
    return "{'action':'refund','note':'statement',%s,'amountMinor':%d}"
        .formatted(refundFields(provider, scenario), amountMinor);
  }

  private static String refundFields(String provider, String scenario) {
    return "'provider':'%s','refundRef':'back-%s','valueDate':'%s'"
        .formatted(provider, scenario, Schema71CorrectionsWriter.VALUE_DATE);
  }

  static String orderMessage(String reference) {
    return Schema55Writer.ORDER_MESSAGE.replace("byMessage", reference);
  }

  void write() {
    writeTransfersWithoutOrder();
    writeRecordedRefunds();
    writeDebts();
    writeValueDate();
    writeWaitingApprovals();
    writer.place("named", 1000, "'metadata':{'name':'Zoë Åberg','company':'Nordic Tools'},");
    leaveAnImportInPreview();
    requestWithTwoIds("lasting", Message.DEFAULT_TIME_TO_LIVE);
    requestWithTwoIds("expiring", Duration.ofHours(1).toMillis());
  }

  private OrdersClient orders() {
    return books.orders();
  }

  private void report(String provider, String scenario, long amountMinor) {
    orders()
        .sendPaymentWebhook(
            provider, "settled", scenario, amountMinor, Map.of("orderId", orders().id(scenario)));
  }

  private void placeAndPay(String scenario, long totalMinor) {
    writer.place(scenario, totalMinor, "");
    report(GIRO_PROVIDER, scenario, totalMinor);
  }

  private void reportRefund(String scenario, long amountMinor) {
    orders()
        .sendPaymentWebhook(
            GIRO_PROVIDER,
            "refunded",
            scenario,
            amountMinor,
            Map.of("refundRef", "back-" + scenario));
  }

  private static String transfer(String scenario, long amountMinor) {
    return withReason(
        "%s,'valueDate':'%s'"
            .formatted(
                paymentFields(GIRO_PROVIDER, scenario, amountMinor),
                Schema71CorrectionsWriter.VALUE_DATE));
  }

  private void writeTransfersWithoutOrder() {
    for (String scenario : List.of("noOrder", "noOrderApplied")) {
      writer.place(scenario, 1000, "");
      writer.send(TREASURER_KEY, Api.ADMIN_PAYMENTS, transfer(scenario, 1000)).assertStatus(201);
    }
    writer.send(
        TREASURER_KEY,
        orders().unappliedPaymentPath("noOrderApplied") + "/resolution",
        Api.applyTo(orders().id("noOrderApplied")));
  }

  private void writeRecordedRefunds() {
    for (String scenario : List.of("recorded", "recordedWrongly", "takenBack")) {
      payAndRecordRefund(scenario, WALLET_PROVIDER);
    }
    writer.send(TREASURER_KEY, books.refundResolutionPath("takenBack"), TAKE_BACK);
    payAndRecordRefund("recordConfirmed", GIRO_PROVIDER);
    reportRefund("recordConfirmed", 300);
  }

  private void payAndRecordRefund(String scenario, String sender) {
    placeAndPay(scenario, 1000);
    writer
        .send(
            TREASURER_KEY,
            books.paymentResolutionPath(scenario),
            refundRecord(sender, scenario, 300))
        .assertStatus(200);
  }

  private String writeOffPath(String scenario) {
    return Api.ADMIN_ORDERS + "/" + orders().id(scenario) + "/write-off";
  }

  private void writeDebts() {
    for (String scenario : List.of("uncollectable", "dueAgain", "paidAfterRefund")) {
      writer.place(scenario, 1000, ALLOW_PARTIAL);
      report(GIRO_PROVIDER, scenario, 400);
    }
    writer.send(TREASURER_KEY, writeOffPath("uncollectable"), UNCOLLECTABLE).assertStatus(200);
    reportRefund("dueAgain", 400);
    reportRefund("paidAfterRefund", 400);
    orders()
        .sendPaymentWebhook(
            GIRO_PROVIDER,
            "settled",
            "paidAfterRefund.rest",
            1000,
            Map.of("orderId", orders().id("paidAfterRefund")));
  }

  private void writeValueDate() {
    orders()
        .sendWebhook(
            GIRO_PROVIDER,
            json(
                """
                {'type':'payment.settled','timestamp':'%sT00:00:00Z','data':\
                {'orderId':'%s','providerRef':'valueDated','amountMinor':1000,'currency':'EUR'}}"""
                    .formatted(PROVIDERS_VALUE_DATE, writer.place("valueDated", 1000, ""))));
  }

  private void writeWaitingApprovals() {
    requestApproval("waitingTransfer", Api.ADMIN_PAYMENTS, transfer("waitingTransfer", 6000));

    writer.place("waitingUncollectable", 7000, ALLOW_PARTIAL);
    report(GIRO_PROVIDER, "waitingUncollectable", 1000);
    requestApproval("waitingUncollectable", writeOffPath("waitingUncollectable"), UNCOLLECTABLE);

    writer.recordApproval("waitingRecord", requestRefundRecord("waitingRecord"));

    String granted = requestRefundRecord("waitingTakeBack").json().getString("id");
    writer.send(
        Schema39Writer.ACCOUNTANT_KEY, Schema39Writer.APPROVALS + granted + "/approval", "");
    requestApproval("waitingTakeBack", books.refundResolutionPath("waitingTakeBack"), TAKE_BACK);

    writer.place("waitingResult", 6000, "");
    report(PROVIDER_WITHOUT_URL, "waitingResult", 6000);
    writer.refund("waitingResult", 6000, "damaged");
    await("an operator is needed")
        .until(() -> books.refundOf("waitingResult").getBoolean("needsOperator"));
    requestApproval(
        "waitingResult",
        books.refundResolutionPath("waitingResult"),
        "{'note':'statement','outcome':'done',%s}"
            .formatted(refundFields(WALLET_PROVIDER, "waitingResult")));
  }

  private Answer requestRefundRecord(String scenario) {
    placeAndPay(scenario, 7000);
    String record = refundRecord(WALLET_PROVIDER, scenario, 6000);
    return writer
        .send(Api.OPERATOR, books.paymentResolutionPath(scenario), record)
        .assertStatus(202);
  }

  private void requestApproval(String scenario, String path, String body) {
    writer.recordApproval(scenario, writer.send(Api.OPERATOR, path, body).assertStatus(202));
  }

  /** The preview renames a product, of which two units are ordered after the file was read. */
  private void leaveAnImportInPreview() {
    importFile(false, "DONE", "SKU,Name,Price,Currency,Stock\nmate,Mate,4.00,EUR,10\n");
    String preview =
        importFile(
            true,
            "PREVIEWED",
            """
            SKU,Name,Price,Currency,Stock,Status
            mate,Yerba mate,4.50,EUR,40,active
            chai,Chai épicé,3.20,EUR,5,archived
            """);
    recordedValues.add("preview", preview);
    writer.send(
        Api.ACME,
        Api.ORDERS,
        "{'currency':'EUR','reference':'mate','lines':[{'sku':'mate','quantity':2}]}");
  }

  /** Returns the import's path when it has reached the state. */
  private String importFile(boolean isDryRun, String state, String file) {
    Api operator = new Api(orders().server(), Api.OPERATOR);
    String path =
        operator
            .call("POST", PRODUCTS + "import?dryRun=" + isDryRun, file.getBytes(UTF_8))
            .header("Content-Type", "text/csv")
            .send()
            .assertStatus(202)
            .header("Location")
            .orElseThrow();
    await()
        .untilAsserted(
            () -> assertThat(operator.get(path).send().text()).contains('"' + state + '"'));
    pathsToRecord.add(path);
    return path;
  }

  /** The reply stays unsent, because the broker rejects all that this server sends. */
  private void requestWithTwoIds(String scenario, long timeToLiveMs) {
    try (PaymentQueue queue =
        PaymentQueue.at(orders().server().setup().brokerUrl(), "justonce.orders")) {
      String jmsMessageId =
          queue.send(
              jms -> jms.createTextMessage(orderMessage(scenario)),
              producer ->
                  producer
                      .setProperty("messageId", scenario)
                      .setTimeToLive(timeToLiveMs)
                      .setJMSReplyTo(new ActiveMQQueue(REPLY_QUEUES + scenario)));
      recordedValues.add(scenario, jmsMessageId);
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
    await("the order").until(() -> !orders().adminItems("/orders?reference=" + scenario).isEmpty());
  }
}
