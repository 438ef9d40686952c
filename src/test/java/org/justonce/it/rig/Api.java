package org.justonce.it.rig;

import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;

/**
 * The HTTP API as one client sees it.
 *
 * @param server where it is sent
 * @param apiKey of the client; null for none
 */
public record Api(AppServer server, String apiKey) {

  public static final String ORDERS = "/api/v1/orders";
  public static final String ADMIN = "/api/v1/admin";
  public static final String ADMIN_ORDERS = ADMIN + "/orders";
  public static final String ADMIN_PAYMENTS = ADMIN + "/payments";
  public static final String DEAD_LETTERS = ADMIN + "/dead-letters";
  public static final String ACME = "demo-key-a";
  public static final String GLOBEX = "demo-key-b";
  public static final String OPERATOR = "demo-key-ops";

  /** The price of {@code sku-…}. */
  public static final long PRICE = 100;

  public Call get(String path) {
    return call("GET", path, null);
  }

  public Call post(String path, String json) {
    return call("POST", path, json.getBytes(StandardCharsets.UTF_8))
        .header("Content-Type", "application/json");
  }

  public Call post(String path) {
    return call("POST", path, null);
  }

  public Call call(String method, String path, byte[] body) {
    return publishing(
        method,
        path,
        body == null
            ? HttpRequest.BodyPublishers.noBody()
            : HttpRequest.BodyPublishers.ofByteArray(body));
  }

  /** Sends a body whose length the server is not told: in chunks. */
  public Call chunked(String path, byte[] body) {
    return publishing(
        "POST",
        path,
        HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)));
  }

  private Call publishing(String method, String path, HttpRequest.BodyPublisher body) {
    Call call = new Call(server.http(), server.uri(path), method, body);
    return apiKey == null ? call : call.header("Authorization", "Bearer " + apiKey);
  }

  /** An order of one line. */
  public Call order(String sku, int quantity) {
    return post(ORDERS, orderBody(sku, quantity));
  }

  public static String orderBody(String sku, int quantity) {
    return """
        {"currency":"EUR","lines":[{"sku":"%s","quantity":%d}]}"""
        .formatted(sku, quantity);
  }

  /** The id of a new order of one piece of a test product. */
  public String newOrder() {
    Answer answer = order(TestArchive.sku(0), 1).send();
    if (answer.status() != 201) {
      throw new IllegalStateException(answer.text());
    }
    return answer.orderId();
  }

  public Call pay(Settlement settlement) {
    return post(ORDERS + "/" + settlement.orderId() + "/payments", settlement.asRequest());
  }

  /** By an operator's word, for an order of any tenant. */
  public Call markPaid(Settlement settlement) {
    return post(
        ADMIN_ORDERS + "/" + settlement.orderId() + "/payments",
        settlement.asRequest().replace("}", ",\"reason\":\"the bank says so\"}"));
  }

  public Call requestPayment(String orderId, String provider) {
    return post(ORDERS + "/" + orderId + "/payment-requests", paymentRequestBody(provider));
  }

  public static String paymentRequestBody(String provider) {
    return "{\"provider\":\"" + provider + "\"}";
  }

  public Call moveStock(String sku, long quantity, String reference) {
    return post(
        "/api/v1/products/" + sku + "/stock-movements",
        "{\"quantity\":%d,\"reference\":\"%s\"}".formatted(quantity, reference));
  }

  public Call cancel(String orderId) {
    return post(ORDERS + "/" + orderId + "/cancellation");
  }

  /** An operator's decision about a payment. */
  public Call resolve(String paymentId, String decision) {
    return post(ADMIN_PAYMENTS + "/" + paymentId + "/resolution", decision);
  }

  /** Sends a dead letter again. */
  public Call redrive(String deadLetter) {
    return post(DEAD_LETTERS + "/" + deadLetter + "/redrive");
  }

  public static String applyTo(String orderId) {
    return "{\"action\":\"apply\",\"orderId\":\"" + orderId + "\",\"note\":\"the bank says so\"}";
  }

  public static String refund() {
    return "{\"action\":\"refund\",\"note\":\"sent back by hand\"}";
  }

  public String statusOf(String orderId) {
    return get(ORDERS + "/" + orderId).send().json().getString("status");
  }
}
