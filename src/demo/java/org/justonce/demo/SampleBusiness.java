package org.justonce.demo;

import static java.time.temporal.ChronoUnit.DAYS;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.justonce.client.JustonceClient;
import org.justonce.demo.provider.TestProvider;
import org.justonce.demo.web.Jsons;

/**
 * Sends the business of {@code sample.json}. Each step first asks the server whether it is done,
 * because a repeated step would show up as a stopped duplicate, and a cancelled order's reference
 * can be used again. The file's days count from the placing of each order, so that a later run
 * sends the same events. They become value dates in the journal: the server dates all else itself.
 */
record SampleBusiness(JsonObject business, Api api, Broker broker, CardProvider cardProvider) {

  /** An order that reserves stock must expire within 14 days. */
  private static final int RESERVATION_DAYS = 13;

  private static final int EVIDENCE_DAYS = 9;
  private static final String DELIVERY_NOTE = "DN-1180";

  /** Returns the number of orders that it has placed. */
  int sendMissing() {
    for (JsonObject product : Jsons.objects(business, "products")) {
      String sku = product.getString("sku");
      api.addProductIfMissing(sku, product.getString("name"), product.getInt("priceMinor"));
      if (!api.contains("products/" + sku + "/stock-movements", "reference", DELIVERY_NOTE)) {
        api.addStock(sku, product.getInt("stock"), DELIVERY_NOTE);
      }
    }
    int placed = 0;
    for (JsonObject plan : Jsons.objects(business, "orders")) {
      Optional<JsonObject> existing = api.orders(plan.getString("reference")).stream().findFirst();
      placed += existing.isEmpty() ? 1 : 0;
      complete(plan, existing.orElseGet(() -> place(plan)));
    }
    recordTransferWithoutOrder(business.getJsonObject("transferWithoutOrder"));
    return placed;
  }

  private JsonObject place(JsonObject plan) {
    String email = plan.getString("customer");
    JsonObject customer = business.getJsonObject("customers").getJsonObject(email);
    JsonObjectBuilder order =
        Jsons.object()
            .add("currency", "EUR")
            .add("reference", plan.get("reference"))
            .add("lines", plan.get("lines"))
            .add("metadata", Jsons.object(customer).add("email", email));
    if (plan.containsKey("dueInDays")) {
      order.add("dueAt", Instant.now().plus(plan.getInt("dueInDays"), DAYS).toString());
    } else {
      order.add("expiresAt", Instant.now().plus(RESERVATION_DAYS, DAYS).toString());
      order.add("adjustments", Jsons.array(List.of(Jsons.parse(Scenario.POSTAGE))));
    }
    String key = JustonceClient.newKey();
    String body = order.build().toString();
    Response response = api.post("orders", key, body);
    if (plan.getBoolean("orderRetried", false)) {
      api.post("orders", key, body);
    }
    return response.json();
  }

  private void complete(JsonObject plan, JsonObject order) {
    String path = "orders/" + order.getString("id");
    if (order.getString("status").equals("INVENTORY_RESERVED")) {
      if (plan.getBoolean("cancelled", false)) {
        api.post(path + "/cancellation", "");
      } else if (plan.containsKey("transfer") && !has(order, "door", "QUEUE")) {
        reportTransfer(plan.getJsonObject("transfer"), order);
      } else if (plan.containsKey("cardDaysAgo")) {
        String paymentId = api.startCardPayment(order.getString("id"));
        cardProvider.actWithoutWebhook(paymentId, "pay", /* earlierActions= */ 0);
        sendWebhook("payment.settled", order, plan.getInt("cardDaysAgo"), money(order, paymentId));
      }
    }
    JsonObject current = api.get("admin/" + path);
    if (current.get("payment") instanceof JsonObject payment
        && payment.getString("provider").equals(TestProvider.NAME)) {
      repeatPayment(plan, current, payment.getString("providerRef"));
      reversePayment(plan, current, payment.getString("providerRef"));
    }
  }

  private void repeatPayment(JsonObject plan, JsonObject order, String paymentId) {
    if (plan.getBoolean("webhookRepeated", false) && !has(order, "stoppedBy", "message")) {
      sendWebhook("payment.settled", order, plan.getInt("cardDaysAgo"), money(order, paymentId));
    }
    if (plan.getBoolean("alsoReportedByShop", false) && !has(order, "stoppedBy", "domain")) {
      api.reportCardPayment(order.getString("id"), paymentId, order.getInt("totalMinor"));
    }
  }

  private void reversePayment(JsonObject plan, JsonObject order, String paymentId) {
    if (has(order, "type", "refund-requested", "refunded", "disputed")) {
      return;
    }
    JsonObjectBuilder data = money(order, paymentId);
    if (plan.containsKey("refund")) {
      api.post("orders/" + order.getString("id") + "/refunds", plan.get("refund").toString());
      api.awaitRefunds(order.getString("id"));
    } else if (plan.containsKey("providerRefundDaysAgo")) {
      cardProvider.actWithoutWebhook(paymentId, "refund", /* earlierActions= */ 1);
      data.add("refundRef", paymentId + "-refund-1");
      sendWebhook("payment.refunded", order, plan.getInt("providerRefundDaysAgo"), data);
    } else if (plan.containsKey("disputeDaysAgo")) {
      cardProvider.actWithoutWebhook(paymentId, "dispute", /* earlierActions= */ 1);
      data.add("disputeRef", paymentId + "-dispute").add("reason", "product_not_received");
      data.add("dueBy", placedAt(order).plus(EVIDENCE_DAYS, DAYS).toString());
      sendWebhook("payment.disputed", order, plan.getInt("disputeDaysAgo"), data);
    }
  }

  private void reportTransfer(JsonObject transfer, JsonObject order) {
    String providerRef = transfer.getString("providerRef");
    JsonObjectBuilder data =
        money(order, providerRef)
            .add("provider", "bank")
            .add("amountMinor", transfer.getOrDefault("amountMinor", order.get("totalMinor")));
    broker.reportPayment(
        providerRef, event("payment.settled", order, transfer.getInt("daysAgo"), data));
    Wait.until("the transfer " + providerRef, () -> has(order, "door", "QUEUE"));
  }

  /** A message must name an order, so a bookkeeper enters this transfer from the statement. */
  private void recordTransferWithoutOrder(JsonObject transfer) {
    if (!api.contains("admin/payments", "providerRef", transfer.getString("providerRef"))) {
      LocalDate day = LocalDate.now(ZoneOffset.UTC).minusDays(transfer.getInt("daysAgo"));
      JsonObjectBuilder body = Jsons.object(transfer).remove("daysAgo");
      body.add("provider", "bank").add("currency", "EUR").add("valueDate", day.toString());
      api.sendAsOperator("POST", "admin/payments", body.build().toString());
    }
  }

  /** Speaks for the test provider, whose own webhooks have neither a past time nor a deadline. */
  private void sendWebhook(String type, JsonObject order, int daysAgo, JsonObjectBuilder data) {
    String id = order.getString("id") + "-" + type.replace('.', '-');
    api.sendWebhook(id, event(type, order, daysAgo, data));
  }

  private static String event(String type, JsonObject order, int daysAgo, JsonObjectBuilder data) {
    return Jsons.object()
        .add("type", type)
        .add("timestamp", placedAt(order).minus(daysAgo, DAYS).toString())
        .add("data", data)
        .build()
        .toString();
  }

  private static JsonObjectBuilder money(JsonObject order, String providerRef) {
    return Jsons.object()
        .add("orderId", order.get("id"))
        .add("providerRef", providerRef)
        .add("amountMinor", order.get("totalMinor"))
        .add("currency", "EUR");
  }

  private static Instant placedAt(JsonObject order) {
    return Instant.parse(order.getString("createdAt"));
  }

  /** Whether the order's history has an entry with one of these values in the field. */
  private boolean has(JsonObject order, String field, String... values) {
    return api.contains("admin/orders/" + order.getString("id") + "/history", field, values);
  }
}
