package org.justonce.demo;

import jakarta.json.JsonObject;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.client.JustonceClient;
import org.justonce.client.Outcome;
import org.justonce.demo.provider.TestProvider;
import org.justonce.demo.provider.WebhookSender;

/** A client of the HTTP API, with the development API keys. A call that fails ends the demo. */
final class Api {

  /** The tenant of the shop's API key. */
  static final String TENANT = "acme";

  static final String SHOP_API_KEY = "demo-key-a";
  static final String OPERATOR_API_KEY = "demo-key-ops";
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
  private static final Pattern NEXT_PAGE = Pattern.compile("<([^>]+)>; rel=\"next\"");

  /** The timeout is long, since the demo would count an automatic retry as an extra duplicate. */
  private final JustonceClient client =
      JustonceClient.builder().deadline(Wait.TIMEOUT).tryTimeout(Wait.TIMEOUT).build();

  private final URI server;
  private final WebhookSender webhooks;

  private Api(URI server) {
    this.server = server;
    webhooks = new WebhookSender(server, TestProvider.DEVELOPMENT_SECRET);
  }

  /** Waits for a server that is still starting, and checks that it accepts the shop's API key. */
  static Api connect(URI server, Duration listenTimeout, PrintStream out) {
    ServerWait wait = new ServerWait(server, listenTimeout, PROBE_TIMEOUT, out, System::nanoTime);
    Wait.withoutTimeout(wait::isReady);
    Api api = new Api(server);
    api.requireSuccess(
        api.client.send(api.request(SHOP_API_KEY, "GET", "products", "")), "products");
    return api;
  }

  /** Sends a command of the shop under an idempotency key. */
  Response post(String path, String key, String body) {
    return requireSuccess(client.send(request(SHOP_API_KEY, "POST", path, body), key), path);
  }

  /** Sends a command of the shop under a new idempotency key. */
  Response post(String path, String body) {
    return post(path, JustonceClient.newKey(), body);
  }

  Response sendAsOperator(String method, String path, String body) {
    return requireSuccess(client.send(request(OPERATOR_API_KEY, method, path, body)), path);
  }

  /** Sends a GET request with the operator's API key. */
  JsonObject get(String path) {
    return sendAsOperator("GET", path, "").json();
  }

  /** Reads all pages of a list, as an operator. */
  List<JsonObject> list(String path) {
    List<JsonObject> items = new ArrayList<>();
    Optional<String> page = Optional.of(path);
    while (page.isPresent()) {
      Outcome outcome = client.send(request(OPERATOR_API_KEY, "GET", page.get(), ""));
      items.addAll(requireSuccess(outcome, path).items());
      page =
          outcome
              .response()
              .flatMap(response -> response.headers().firstValue("Link"))
              .map(NEXT_PAGE::matcher)
              .filter(Matcher::find)
              .map(link -> link.group(1));
    }
    return items;
  }

  /** Whether the list has an item with one of these values in the field. */
  boolean contains(String listPath, String field, String... values) {
    return list(listPath).stream()
        .anyMatch(item -> List.of(values).contains(item.getString(field, "")));
  }

  /** Returns the shop's orders with this reference. */
  List<JsonObject> orders(String reference) {
    return list("admin/orders?tenant=" + TENANT + "&reference=" + reference);
  }

  void putProduct(String sku, String name, long priceMinor) {
    sendAsOperator(
        "PUT",
        "products/" + sku,
        "{\"name\":\"%s\",\"currency\":\"EUR\",\"priceMinor\":%s}".formatted(name, priceMinor));
  }

  /**
   * Leaves an existing product alone, because somebody may have changed it in the console. Returns
   * whether the product was missing.
   */
  boolean addProductIfMissing(String sku, String name, long priceMinor) {
    boolean isMissing = !contains("products", "sku", sku);
    if (isMissing) {
      putProduct(sku, name, priceMinor);
    }
    return isMissing;
  }

  Response addStock(String sku, int quantity, String reference) {
    return sendAsOperator(
        "POST",
        "products/" + sku + "/stock-movements",
        "{\"quantity\":%s,\"reference\":\"%s\"}".formatted(quantity, reference));
  }

  /** Returns the provider's id of the payment. */
  String startCardPayment(String orderId) {
    String body = "{\"provider\":\"" + TestProvider.NAME + "\"}";
    return post("orders/" + orderId + "/payment-requests", body)
        .json()
        .getString("providerPaymentId");
  }

  Response reportCardPayment(String orderId, String paymentId, long amountMinor) {
    return post(
        "orders/" + orderId + "/payments",
        """
        {"provider":"%s","providerRef":"%s","amountMinor":%s,"currency":"EUR"}"""
            .formatted(TestProvider.NAME, paymentId, amountMinor));
  }

  void awaitRefunds(String orderId) {
    Wait.until(
        "the end of the refund",
        () -> !contains("admin/orders/" + orderId + "/refunds", "status", "PENDING"));
  }

  /** Sends a webhook in the name of the test provider. */
  void sendWebhook(String id, String body) {
    requireSuccess(client.send(webhooks.request(id, body)), "the webhook " + id);
  }

  private HttpRequest request(String apiKey, String method, String path, String body) {
    return HttpRequest.newBuilder(server.resolve("/api/v1/").resolve(path))
        .header("Authorization", "Bearer " + apiKey)
        .header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(body))
        .build();
  }

  private Response requireSuccess(Outcome outcome, String path) {
    int status = outcome.response().map(HttpResponse::statusCode).orElse(0);
    if (status == 401) {
      throw new DemoException(
          "Justonce at "
              + server
              + " rejects a development API key. If it is another installation, stop it and run"
              + " ./mvnw liberty:run. If the key was revoked, stop the server and delete .data/"
              + " to start afresh.");
    }
    if (outcome.kind() != Outcome.Kind.DONE) {
      throw new DemoException("The call of " + path + " failed: " + outcome + " " + outcome.text());
    }
    return new Response(status, outcome.replayed(), outcome.text());
  }
}
