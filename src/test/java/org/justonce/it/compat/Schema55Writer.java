package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.OrdersClient.json;
import static org.justonce.it.compat.UpgradeStubs.BANK_PROVIDER;
import static org.justonce.it.compat.UpgradeStubs.CARD_PROVIDER;

import jakarta.jms.JMSException;
import jakarta.json.Json;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.activemq.artemis.jms.client.ActiveMQQueue;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.StripeServer;

/**
 * Adds data for features newer than schema 39 to the snapshot that upgrade tests start from: due
 * dates, split transfers, daily limits, searchable metadata, a recovery and a stored JMS reply.
 */
final class Schema55Writer {

  /** The settings that a server needs for this data. Stripe is configured for webhooks only. */
  static final Map<String, String> SETTINGS =
      Map.of(
          "justonce.approval.daily-limits", "300 EUR",
          "justonce.payment.providers.stripe.type", "stripe",
          "justonce.payment.providers.stripe.webhook-secrets", StripeServer.WEBHOOK_SECRET);

  /** The API key of a user who may move only 6.00 EUR more today without an approval. */
  static final String CLERK_KEY = "key-of-the-clerk";

  /** The payment providers with no pending work, so that the upgrade leaves their totals alone. */
  static final Set<String> IDLE_PROVIDERS =
      Set.of(BANK_PROVIDER, CARD_PROVIDER, "stripe", "globex-bank");

  static final String ORDER_MESSAGE =
      json(
          "{'tenant':'acme','reference':'byMessage','currency':'EUR','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':1000}]}");

  private final OrdersClient orders;
  private final Schema30Writer.RequestRecorder recorder;
  private final JsonObjectBuilder recordedValues;
  private final List<String> pathsToRecord;
  private final List<String> orderReferences = new ArrayList<>();
  private int keyCounter;

  Schema55Writer(
      OrdersClient orders,
      Schema30Writer.RequestRecorder recorder,
      JsonObjectBuilder recordedValues,
      List<String> pathsToRecord) {
    this.orders = orders;
    this.recorder = recorder;
    this.recordedValues = recordedValues;
    this.pathsToRecord = pathsToRecord;
  }

  /** Adds the clerk's API key, and marks the database as restored from a backup. */
  static void prepare(Rows rows) {
    ApiKeys.add(rows, CLERK_KEY, "clerk", null, "finance");
    rows.run("UPDATE heartbeat SET copy_id = 'restored'");
  }

  static void assertNewTablesHaveRows(Rows rows) {
    assertThat(
            List.of(
                "work_item WHERE attempts > 0",
                "daily_stake",
                "recovery",
                "order_metadata_index",
                "payment WHERE shared_ref IS NOT NULL",
                "payment WHERE split_id IS NOT NULL",
                "payment WHERE tenant IS NOT NULL",
                "payment_authorization WHERE release_ref IS NOT NULL",
                "money_back WHERE former_states IS NOT NULL",
                "audit_entry WHERE outcome IS NOT NULL",
                "reply WHERE correlation IS NOT NULL"))
        .allSatisfy(table -> assertThat(rows.count("SELECT COUNT(*) FROM " + table)).isPositive());
  }

  /** Confirms the recovery from backup as an operator. No order expires before that. */
  void confirmRecovery() {
    JsonObject recovery =
        await("the recovery")
            .until(() -> orders.adminItems("/recoveries"), all -> !all.isEmpty())
            .get(0);
    send(
        Api.OPERATOR,
        Api.ADMIN + "/recoveries/" + recovery.getString("id") + "/check",
        "{'reason':'compared'}");
    pathsToRecord.add(Api.ADMIN + "/recoveries");
  }

  void write() {
    new Schema55TransfersWriter(this, orders, recordedValues).write();
    nearlyExhaustClerksDailyLimit();
    writeOrdersWithMetadata();
    orderByMessage();
  }

  /** Sends a command that must succeed, and keeps its response for a replay. */
  Answer send(String apiKey, String path, String body) {
    Answer response = recorder.send(apiKey, "money-" + ++keyCounter, path, json(body));
    assertThat(response.status()).as("%s: %s", path, response.text()).isLessThan(300);
    return response;
  }

  /** Places an order, and returns its id. Each extra JSON field must end with a comma. */
  String place(String name, long totalMinor, String fields) {
    orderReferences.add(name);
    return send(
            Api.ACME,
            Api.ORDERS,
            "{%s'currency':'EUR','reference':'%s','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':%d}]}"
                .formatted(fields, name, totalMinor))
        .orderId();
  }

  void refund(String name, long amountMinor, String reason) {
    send(
        Api.ACME,
        orders.path(name, "refunds"),
        "{'amountMinor':%d,'reason':'%s'}".formatted(amountMinor, reason));
  }

  Answer postAdminAction(String apiKey, String order, String operation, String body) {
    return send(apiKey, Api.ADMIN_ORDERS + "/" + order + "/" + operation, body);
  }

  void recordApproval(String name, Answer response) {
    String path = Schema39Writer.APPROVALS + response.json().getString("id");
    recordedValues.add(name, path);
    pathsToRecord.add(path);
  }

  private void nearlyExhaustClerksDailyLimit() {
    for (int i = 0; i < 6; i++) {
      Answer cancellation =
          postAdminAction(
              CLERK_KEY,
              place("voidedByClerk" + i, 4900, ""),
              "cancellation",
              "{'reason':'credit note'}");
      assertThat(cancellation.status()).isEqualTo(200);
      orderReferences.remove("voidedByClerk" + i);
    }
    place("withinTheDailyLimit", 600, "");
    place("aboveTheDailyLimit", 601, "");
  }

  private void writeOrdersWithMetadata() {
    place("searchable", 1000, "'metadata':{'email':'ann@example.com'},");
    // This response is not kept for a replay, since the erasure changes it.
    String erasedOrder =
        new Api(orders.server(), Api.ACME)
            .post(
                Api.ORDERS,
                json(
                    "{'currency':'EUR','reference':'erased','metadata':{'email':'bob@example.com'},'lines':[{'sku':'licence','quantity':1}]}"))
            .send()
            .orderId();
    postAdminAction(Api.OPERATOR, erasedOrder, "erasure", "{'reason':'requested'}");
    orderReferences.add("erased");
  }

  private void orderByMessage() {
    try (PaymentQueue queue =
        PaymentQueue.at(orders.server().setup().brokerUrl(), "justonce.orders")) {
      queue.send(
          jms -> jms.createTextMessage(ORDER_MESSAGE),
          producer ->
              producer
                  .setProperty("messageId", "byMessage")
                  .setJMSReplyTo(new ActiveMQQueue("answers.partner")));
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
    await("the order").until(() -> !orders.adminItems("/orders?reference=byMessage").isEmpty());
    orderReferences.add("byMessage");
  }

  /** Records the events, totals and GET paths that must be the same after an upgrade. */
  void recordExpectedState() {
    orderReferences.remove("dueInTheOutage");
    JsonObjectBuilder events = Json.createObjectBuilder();
    for (String name : orderReferences) {
      String id = orders.id(name);
      Stream.of("", "/refunds", "/history", "/payment-requests")
          .forEach(part -> pathsToRecord.add(Api.ADMIN_ORDERS + "/" + id + part));
      events.add(id, Json.createArrayBuilder(orders.events(name)));
    }
    orders.adminItems("/payments?limit=200").stream()
        .filter(payment -> IDLE_PROVIDERS.contains(payment.getString("provider")))
        .forEach(payment -> pathsToRecord.add(Api.ADMIN_PAYMENTS + "/" + payment.getString("id")));
    pathsToRecord.add(Api.ADMIN + "/provider-events?provider=" + BANK_PROVIDER);
    orders.adminItems("/audit?limit=200").stream()
        .filter(entry -> entry.get("amountMinor") instanceof JsonNumber)
        .map(entry -> Api.ADMIN + "/audit?target=" + entry.getString("target"))
        .distinct()
        .forEach(pathsToRecord::add);
    recordedValues.add("firstEvents", events).add("totals", orders.totals(IDLE_PROVIDERS));
  }
}
