package org.justonce.it.compat;

import static org.justonce.it.compat.OrdersClient.json;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.WebhookSender;

/** A test client for balances, receipts and the journal. It names orders by their reference. */
record BooksClient(OrdersClient orders) {

  /** The largest page that the API returns. */
  static final int MAX_PAGE_SIZE = 200;

  /** Returns the body of a command. The fields are JSON with single quotes, and may be empty. */
  static String withReason(String fields) {
    return json("{'reason':'statement'" + (fields.isEmpty() ? "}" : "," + fields + "}"));
  }

  /** Returns the fields that describe a payment in EUR. */
  static String paymentFields(String provider, String providerRef, long amountMinor) {
    return "'provider':'%s','providerRef':'%s','amountMinor':%d,'currency':'EUR'"
        .formatted(provider, providerRef, amountMinor);
  }

  /** Returns a provider's event, for example of the type {@code settled}. */
  static String event(
      String type, String providerRef, long amountMinor, Map<String, String> extraFields) {
    JsonObjectBuilder data =
        Json.createObjectBuilder()
            .add("providerRef", providerRef)
            .add("amountMinor", amountMinor)
            .add("currency", "EUR");
    extraFields.forEach(data::add);
    return Json.createObjectBuilder()
        .add("type", "payment." + type)
        .add("data", data)
        .build()
        .toString();
  }

  /** Returns the field that names the refund or dispute in an event of this type. */
  static Map<String, String> reversalField(String type, String reversalRef) {
    return Map.of(type.startsWith("refund") ? "refundRef" : "disputeRef", reversalRef);
  }

  /** Returns the order's status and the amounts that are not zero: "PAID paid=900 owed=100". */
  String balance(String order) {
    JsonObject json = orders.order(order);
    return Stream.of("paid", "refunded", "disputed", "due", "owed", "writtenOff")
        .filter(name -> json.getInt(name + "Minor") != 0)
        .map(name -> " " + name + "=" + json.getInt(name + "Minor"))
        .collect(Collectors.joining("", json.getString("status"), ""));
  }

  /** Returns the id of the order's first payment. */
  String paymentOf(String order) {
    return orders.order(order).getJsonArray("payments").getJsonObject(0).getString("id");
  }

  /** Returns the id of the payment with this status and reference. */
  String payment(String status, String providerRef) {
    return orders.adminItems("/payments?limit=" + MAX_PAGE_SIZE + "&status=" + status).stream()
        .filter(payment -> providerRef.equals(payment.getString("providerRef", null)))
        .findFirst()
        .orElseThrow()
        .getString("id");
  }

  String unapplied(String providerRef) {
    return payment("UNAPPLIED", providerRef);
  }

  JsonObject receiptOf(String order) {
    return orders.getAdminJson("/payments/" + paymentOf(order) + "/receipt");
  }

  /** Returns the path that assigns the only refund or dispute of the order's receipt. */
  String assignmentPath(String order) {
    String reversal = receiptOf(order).getJsonArray("reversals").getJsonObject(0).getString("id");
    return "/reversals/" + reversal + "/assignment";
  }

  /** Returns the field that divides a refund or dispute among the payments of these orders. */
  String sharesField(Map<String, Integer> amountsMinorByOrder) {
    return amountsMinorByOrder.entrySet().stream()
        .map(
            share ->
                "{'paymentId':'%s','amountMinor':%d}"
                    .formatted(paymentOf(share.getKey()), share.getValue()))
        .collect(Collectors.joining(",", "'shares':[", "]"));
  }

  /** Returns the path at which an operator records a refund of the order's first payment. */
  String paymentResolutionPath(String order) {
    return Api.ADMIN_PAYMENTS + "/" + paymentOf(order) + "/resolution";
  }

  /** Returns the first refund that was requested for the order. */
  JsonObject refundOf(String order) {
    return orders.adminItems("/orders/" + orders.id(order) + "/refunds").get(0);
  }

  /** Returns the path at which an operator records the result of that refund. */
  String refundResolutionPath(String order) {
    return Api.ADMIN + "/refunds/" + refundOf(order).getString("id") + "/resolution";
  }

  /** Sends a webhook, and returns its outcome. */
  String deliver(String provider, String webhookId, String event) {
    return new WebhookSender(new Api(orders.server(), null), provider, ServerSetup.WEBHOOK_SECRET)
        .deliver(webhookId, event)
        .send()
        .assertStatus(200)
        .json()
        .getString("outcome");
  }

  /**
   * Sends a command under a new key. Returns the status with the problem code, or with the flag
   * that marks a repeat, as in "200 alreadyCorrected".
   */
  String post(String apiKey, String path, String body) {
    Answer response =
        new Api(orders.server(), apiKey).post(path, body).key(UUID.randomUUID().toString()).send();
    return Stream.of("alreadyPaid", "alreadyResolved", "alreadyCorrected")
        .filter(flag -> JsonValue.TRUE.equals(response.json().get(flag)))
        .map(flag -> " " + flag)
        .collect(Collectors.joining("", response.summary(), ""));
  }

  /** Sends a recorded webhook or command again under a new id, and returns its result. */
  String repeat(JsonObject request) {
    String body = request.getString("body");
    return request.containsKey("webhookId")
        ? orders.sendWebhook(request.getString("provider"), body)
        : post(request.getString("apiKey"), request.getString("path"), body);
  }

  /** Returns the journal's page behind a cursor, or its first page if the cursor is empty. */
  JsonObject journalPage(String cursor, int size) {
    return orders.getAdminJson(
        "/journal?limit=" + size + (cursor.isEmpty() ? "" : "&after=" + cursor));
  }

  /** Follows the journal from a cursor to its end, as an accounting system does. */
  List<JsonObject> journalPages(String cursor, int size) {
    List<JsonObject> pages = new ArrayList<>();
    JsonObject page = journalPage(cursor, size);
    while (!page.getJsonArray("items").isEmpty()) {
      pages.add(page);
      page = journalPage(page.getString("cursor"), size);
    }
    return pages;
  }

  static List<JsonObject> entriesOf(List<JsonObject> pages) {
    return pages.stream()
        .flatMap(page -> page.getJsonArray("items").getValuesAs(JsonObject.class).stream())
        .toList();
  }
}
