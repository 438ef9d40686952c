package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.NamedOrders.json;
import static org.justonce.it.compat.ReleasedPeers.BANK;
import static org.justonce.it.compat.ReleasedPeers.CARDS;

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
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Rows;
import org.justonce.it.rig.StripeServer;

/**
 * Stores what schema 39 did not have: due dates, splits, shared references, daily limits,
 * searchable metadata, a recovery, a reply with two correlation ids, and {@linkplain Schema55Holds
 * holds}.
 */
final class Schema55Writer {

  /** What a server needs to write these data, and to open them. It cannot call Stripe. */
  static final Map<String, String> SETTINGS =
      Map.of(
          "justonce.approval.daily-limits", "300 EUR",
          "justonce.payment.providers.stripe.type", "stripe",
          "justonce.payment.providers.stripe.webhook-secrets", StripeServer.SECRET);

  /** The API key of a person who has 6.00 left of the daily limit. */
  static final String CLERK = "key-of-the-clerk";

  /** The providers whose totals do not change until a test acts. */
  static final Set<String> AT_REST = Set.of(BANK, CARDS, "stripe", "globex-bank");

  static final String ORDER_MESSAGE =
      json(
          "{'tenant':'acme','reference':'byMessage','currency':'EUR','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':1000}]}");

  private final NamedOrders orders;
  private final Schema30Writer.Commands commands;
  private final JsonObjectBuilder memory;
  private final List<String> looks;
  private final List<String> names = new ArrayList<>();
  private int keys;

  /** The parameters are those of {@link Schema30Writer}. */
  Schema55Writer(
      NamedOrders orders,
      Schema30Writer.Commands commands,
      JsonObjectBuilder memory,
      List<String> looks) {
    this.orders = orders;
    this.commands = commands;
    this.memory = memory;
    this.looks = looks;
  }

  /** Adds the clerk, and marks the database as restored, as the manual says. */
  static void prepare(Rows rows) {
    ApiKeys.add(rows, CLERK, "clerk", null, "finance");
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

  /** No order expires until this is done. */
  void checkTheRecovery() {
    JsonObject recovery =
        await("the recovery")
            .until(() -> orders.items("/recoveries"), all -> !all.isEmpty())
            .get(0);
    send(
        Api.OPERATOR,
        Api.ADMIN + "/recoveries/" + recovery.getString("id") + "/check",
        "{'reason':'compared'}");
    looks.add(Api.ADMIN + "/recoveries");
  }

  void write() {
    new Schema55Transfers(this, orders, memory).write();
    useUpADailyLimit();
    keepMetadata();
    orderByMessage();
  }

  /** Sends a command that must succeed, and keeps its response for a replay. */
  Answer send(String apiKey, String path, String body) {
    Answer response = commands.send(apiKey, "money-" + ++keys, path, json(body));
    assertThat(response.status()).as("%s: %s", path, response.text()).isLessThan(300);
    return response;
  }

  /** Places an order in euros. Each of the extra fields ends with a comma. */
  String place(String name, long totalMinor, String fields) {
    names.add(name);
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

  Answer decide(String apiKey, String order, String operation, String body) {
    return send(apiKey, Api.ADMIN_ORDERS + "/" + order + "/" + operation, body);
  }

  void keepApproval(String name, Answer waiting) {
    String path = Schema39Writer.APPROVALS + waiting.json().getString("id");
    memory.add(name, path);
    looks.add(path);
  }

  private void useUpADailyLimit() {
    for (int i = 0; i < 6; i++) {
      Answer voided =
          decide(
              CLERK,
              place("voidedByClerk" + i, 4900, ""),
              "cancellation",
              "{'reason':'credit note'}");
      assertThat(voided.status()).isEqualTo(200);
      names.remove("voidedByClerk" + i);
    }
    place("withinTheDailyLimit", 600, "");
    place("aboveTheDailyLimit", 601, "");
  }

  private void keepMetadata() {
    place("searchable", 1000, "'metadata':{'email':'ann@example.com'},");
    // This response is not kept for a replay, since the erasure changes it.
    String erased =
        new Api(orders.server(), Api.ACME)
            .post(
                Api.ORDERS,
                json(
                    "{'currency':'EUR','reference':'erased','metadata':{'email':'bob@example.com'},'lines':[{'sku':'licence','quantity':1}]}"))
            .send()
            .orderId();
    decide(Api.OPERATOR, erased, "erasure", "{'reason':'requested'}");
    names.add("erased");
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
    await("the order").until(() -> !orders.items("/orders?reference=byMessage").isEmpty());
    names.add("byMessage");
  }

  /** Notes what must read the same after an upgrade, of all that has been placed so far. */
  void remember() {
    names.remove("dueInTheOutage");
    JsonObjectBuilder events = Json.createObjectBuilder();
    for (String name : names) {
      String id = orders.id(name);
      Stream.of("", "/refunds", "/history", "/payment-requests")
          .forEach(part -> looks.add(Api.ADMIN_ORDERS + "/" + id + part));
      events.add(id, Json.createArrayBuilder(orders.events(name)));
    }
    orders.items("/payments?limit=200").stream()
        .filter(payment -> AT_REST.contains(payment.getString("provider")))
        .forEach(payment -> looks.add(Api.ADMIN_PAYMENTS + "/" + payment.getString("id")));
    looks.add(Api.ADMIN + "/provider-events?provider=" + BANK);
    orders.items("/audit?limit=200").stream()
        .filter(entry -> entry.get("amountMinor") instanceof JsonNumber)
        .map(entry -> Api.ADMIN + "/audit?target=" + entry.getString("target"))
        .distinct()
        .forEach(looks::add);
    memory.add("firstEvents", events).add("totals", orders.totals(AT_REST));
  }
}
