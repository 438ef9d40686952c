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

/**
 * Adds data for features newer than database schema 15 to the snapshot that upgrade tests start
 * from: products, refunds, disputes, webhook endpoints and the gateway's idempotency keys.
 */
final class Schema30Writer {

  /** Sends a POST with an idempotency key, and records the response that a replay must return. */
  interface RequestRecorder {
    Answer send(String apiKey, String key, String path, String body);
  }

  static final String REFUND_WITH_RETURN =
      """
      {"amountMinor":400,"reference":"R-1","returnLines":[{"sku":"tea","quantity":1}]}""";

  private final AppServer server;
  private final Api shop;
  private final RequestRecorder recorder;
  private final JsonObjectBuilder recordedValues;
  private final List<String> pathsToRecord;
  private String orderForUnansweredRefund;

  /**
   * Creates a writer for a running server.
   *
   * @param recordedValues collects the ids and values that the upgrade tests need
   * @param pathsToRecord collects the GET paths whose responses must be the same after an upgrade
   */
  Schema30Writer(
      AppServer server,
      String apiKey,
      RequestRecorder recorder,
      JsonObjectBuilder recordedValues,
      List<String> pathsToRecord) {
    this.server = server;
    this.shop = new Api(server, apiKey);
    this.recorder = recorder;
    this.recordedValues = recordedValues;
    this.pathsToRecord = pathsToRecord;
  }

  void write() {
    stockAProduct();
    createRefunds();
    createDisputes();
    createWebhookEndpoint();
    bookThroughGateway();
  }

  private void stockAProduct() {
    String teaPath = "/api/v1/products/tea";
    new Api(server, Api.OPERATOR)
        .call(
            "PUT",
            teaPath,
            "{\"name\":\"Th\u00e9 vert\",\"currency\":\"EUR\",\"priceMinor\":500}".getBytes(UTF_8))
        .header("Content-Type", "application/json")
        .send();
    recorder.send(
        Api.OPERATOR,
        "stock",
        teaPath + "/stock-movements",
        "{\"quantity\":100,\"reference\":\"delivery-1\"}");
    pathsToRecord.addAll(List.of(teaPath, teaPath + "/stock-movements"));
  }

  /** Places and pays an order of 10.00 EUR, with the name as order and payment reference. */
  private String placePaidOrder(String name) {
    String order =
        recorder
            .send(
                shop.apiKey(),
                "place-" + name,
                Api.ORDERS,
                """
        {"currency":"EUR","lines":[{"sku":"tea","quantity":2}],"reference":"%s","metadata":{"customer":"c-1"}}"""
                    .formatted(name))
            .orderId();
    shop.pay(new Settlement("test-pay", name, order, 1000, "EUR")).send().assertStatus(201);
    recordedValues.add(name, order);
    return order;
  }

  private void recordOrder(String order) {
    String path = Api.ADMIN_ORDERS + "/" + order;
    pathsToRecord.addAll(List.of(path, path + "/refunds", path + "/history"));
  }

  static String refundsPath(String order) {
    return Api.ORDERS + "/" + order + "/refunds";
  }

  private void createRefunds() {
    recordOrder(placeAndRefundOrder("refunded", REFUND_WITH_RETURN));
    placeAndRefundOrder("refundPending", "{\"amountMinor\":300,\"reason\":\"slow\"}");
    orderForUnansweredRefund = placePaidOrder("refundUnanswered");
  }

  private String placeAndRefundOrder(String name, String body) {
    String order = placePaidOrder(name);
    recorder.send(shop.apiKey(), name, refundsPath(order), body);
    await("the provider's response")
        .until(() -> shop.get(refundsPath(order)).send().text().contains("\"refundRef\":\"re-"));
    return order;
  }

  /** Requests a refund that the provider receives but never responds to. */
  void leaveARefundUnanswered(Api client, KeyedProvider silentProvider) {
    Set<String> before = silentProvider.refundIds();
    client
        .post(refundsPath(orderForUnansweredRefund), "{\"amountMinor\":200}")
        .key("unanswered")
        .send();
    await("a provider call").until(() -> silentProvider.refundIds().size() > before.size());
    silentProvider.refundIds().stream()
        .filter(id -> !before.contains(id))
        .forEach(id -> recordedValues.add("unansweredRefundRef", id));
  }

  private void createDisputes() {
    placePaidOrder("disputeOpen");
    sendWebhook(server, "payment.disputed", "disputeOpen", "dp-1", 1000);
    recordOrder(placePaidOrder("disputeLost"));
    sendWebhook(server, "payment.disputed", "disputeLost", "dp-2", 600);
    sendWebhook(server, "payment.dispute-lost", "disputeLost", "dp-2", 600);
  }

  /** Sends the provider's webhook about a refund or dispute of a payment. */
  static void sendWebhook(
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

  /** Creates an endpoint and disables it after one order, so that later events stay pending. */
  private void createWebhookEndpoint() {
    try (Receiver receiver = new Receiver()) {
      JsonObject endpoint =
          shop.post(Subscriber.ENDPOINTS, "{\"url\":\"" + receiver.url() + "\"}").send().json();
      String path = Subscriber.ENDPOINTS + "/" + endpoint.getString("id");
      placePaidOrder("delivered");
      await("the deliveries")
          .until(() -> shop.get(path).send().json().isNull("oldestWaitingSince"));
      Subscriber.patch(shop, path, "{\"enabled\":false}").send().assertStatus(200);
      placePaidOrder("undelivered");
      recordedValues.add("endpoint", path).add("endpointSecret", endpoint.getString("secret"));
    }
  }

  private void bookThroughGateway() {
    String gatewayKey =
        recorder
            .send(
                Api.OPERATOR,
                "web",
                Api.ADMIN + "/api-keys",
                "{\"client\":\"web\",\"roles\":[\"gateway\"],\"reason\":\"new\"}")
            .json()
            .getString("key");
    recorder.send(gatewayKey, "booked", UpgradeStubs.BOOKINGS_PATH, "room 1");
    RecordedRequest booking =
        new RecordedRequest(gatewayKey, UpgradeStubs.BOOKINGS_PATH, "in-doubt", "room 2");
    assertThat(
            new Api(server, gatewayKey)
                .post(booking.path(), booking.body())
                .key(booking.key())
                .header("X-Do", "drop")
                .send()
                .summary())
        .isEqualTo("503 effect-unknown");
    recordedValues.add("bookingInDoubt", booking.toJson());
  }
}
