package org.justonce.it.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Subscriber;
import org.justonce.it.rig.WebhookSender;

/** Stores what schema 15 did not have: products, refunds, disputes, endpoints and gateway keys. */
final class Schema30Writer {

  /** Sends a request under a key, and remembers its response for a replay. */
  interface Commands {
    Answer send(String apiKey, String key, String path, String body);
  }

  static final String RETURN =
      """
      {"amountMinor":400,"reference":"R-1","returnLines":[{"sku":"tea","quantity":1}]}""";

  private final AppServer server;
  private final Api shop;
  private final Commands commands;
  private final JsonObjectBuilder memory;
  private final List<String> looks;
  private String unanswered;

  /**
   * Adds to what the writer remembers.
   *
   * @param looks takes the paths of what must read the same later
   */
  Schema30Writer(
      AppServer server,
      String apiKey,
      Commands commands,
      JsonObjectBuilder memory,
      List<String> looks) {
    this.server = server;
    this.shop = new Api(server, apiKey);
    this.commands = commands;
    this.memory = memory;
    this.looks = looks;
  }

  void write() {
    stockAProduct();
    refund();
    dispute();
    subscribe();
    book();
  }

  private void stockAProduct() {
    String tea = "/api/v1/products/tea";
    new Api(server, Api.OPERATOR)
        .call(
            "PUT",
            tea,
            "{\"name\":\"Th\u00e9 vert\",\"currency\":\"EUR\",\"priceMinor\":500}".getBytes(UTF_8))
        .header("Content-Type", "application/json")
        .send();
    commands.send(
        Api.OPERATOR,
        "stock",
        tea + "/stock-movements",
        "{\"quantity\":100,\"reference\":\"delivery-1\"}");
    looks.addAll(List.of(tea, tea + "/stock-movements"));
  }

  /** An order of 1000, whose reference and payment have this name. */
  private String sell(String name) {
    String order =
        commands
            .send(
                shop.apiKey(),
                "place-" + name,
                Api.ORDERS,
                """
        {"currency":"EUR","lines":[{"sku":"tea","quantity":2}],"reference":"%s","metadata":{"customer":"c-1"}}"""
                    .formatted(name))
            .orderId();
    assertThat(shop.pay(new Settlement("test-pay", name, order, 1000, "EUR")).send().status())
        .isEqualTo(201);
    memory.add(name, order);
    return order;
  }

  private void lookAt(String order) {
    String path = Api.ADMIN_ORDERS + "/" + order;
    looks.addAll(List.of(path, path + "/refunds", path + "/history"));
  }

  static String refundsOf(String order) {
    return Api.ORDERS + "/" + order + "/refunds";
  }

  private void refund() {
    lookAt(refund("refunded", RETURN));
    refund("refundPending", "{\"amountMinor\":300,\"reason\":\"slow\"}");
    unanswered = sell("refundUnanswered");
  }

  private String refund(String name, String body) {
    String order = sell(name);
    commands.send(shop.apiKey(), name, refundsOf(order), body);
    await("the provider's response")
        .until(() -> shop.get(refundsOf(order)).send().text().contains("\"refundRef\":\"re-"));
    return order;
  }

  /** The provider makes it, and its response never comes. */
  void leaveARefundUnanswered(Api client, KeyedProvider silent) {
    Set<String> before = silent.refunds();
    client.post(refundsOf(unanswered), "{\"amountMinor\":200}").send();
    await("the provider is asked").until(() -> silent.refunds().size() > before.size());
    silent.refunds().stream()
        .filter(id -> !before.contains(id))
        .forEach(id -> memory.add("unansweredRefundRef", id));
  }

  private void dispute() {
    sell("disputeOpen");
    report(server, "payment.disputed", "disputeOpen", "dp-1", 1000);
    lookAt(sell("disputeLost"));
    report(server, "payment.disputed", "disputeLost", "dp-2", 600);
    report(server, "payment.dispute-lost", "disputeLost", "dp-2", 600);
  }

  /** Sends the provider's webhook about a refund or dispute of a payment. */
  static void report(
      AppServer server, String type, String payment, String reference, long amountMinor) {
    String event =
        """
        {"type":"%s","data":{"providerRef":"%s","%s":"%s","amountMinor":%d,"currency":"EUR"}}"""
            .formatted(
                type,
                payment,
                type.contains("refund") ? "refundRef" : "disputeRef",
                reference,
                amountMinor);
    WebhookSender provider =
        new WebhookSender(new Api(server, null), "test-pay", ServerSetup.WEBHOOK_SECRET);
    assertThat(provider.deliver(UUID.randomUUID().toString(), event).send().text())
        .contains("NOTED");
  }

  /** The endpoint takes the events of one order and is disabled; those of the next wait. */
  private void subscribe() {
    try (Receiver receiver = new Receiver()) {
      JsonObject endpoint =
          shop.post(Subscriber.ENDPOINTS, "{\"url\":\"" + receiver.url() + "\"}").send().json();
      String path = Subscriber.ENDPOINTS + "/" + endpoint.getString("id");
      sell("delivered");
      await("the deliveries")
          .until(() -> shop.get(path).send().json().isNull("oldestWaitingSince"));
      assertThat(Subscriber.patch(shop, path, "{\"enabled\":false}").send().status())
          .isEqualTo(200);
      sell("undelivered");
      memory.add("endpoint", path).add("endpointSecret", endpoint.getString("secret"));
    }
  }

  private void book() {
    String client =
        commands
            .send(
                Api.OPERATOR,
                "web",
                Api.ADMIN + "/api-keys",
                "{\"client\":\"web\",\"roles\":[\"gateway\"],\"reason\":\"new\"}")
            .json()
            .getString("key");
    commands.send(client, "booked", ReleasedPeers.BOOKINGS, "room 1");
    Question lost = new Question(client, ReleasedPeers.BOOKINGS, "in-doubt", "room 2");
    assertThat(
            new Api(server, client)
                .post(lost.path(), lost.body())
                .key(lost.key())
                .header("X-Do", "drop")
                .send()
                .summary())
        .isEqualTo("503 effect-unknown");
    memory.add("bookingInDoubt", lost.json());
  }
}
