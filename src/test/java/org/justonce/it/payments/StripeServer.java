package org.justonce.it.payments;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;

/**
 * Stripe, as far as orders are paid and refunded there. What it refuses it has not done, and the
 * key is free; any other answer, a 500 too, is repeated for the same key.
 */
final class StripeServer implements AutoCloseable {

  static final String API_KEY = "sk_test_of-the-tests";

  private static final Set<String> CURRENCIES = Set.of("eur", "jpy", "kwd");

  /** How a request ends that is done, or would be. */
  enum Ending {
    /** It is done, and the connection breaks before the answer. */
    LOST,
    /** It is done, and the answer is 500. */
    FAILED_AFTER,
    /** It is not done, and the answer is 500. */
    FAILED_BEFORE
  }

  private final HttpServer server;
  private final Map<String, Kept> answers = new HashMap<>();
  private final Map<String, JsonObject> sessions = new LinkedHashMap<>();
  private final Map<String, JsonObject> paid = new HashMap<>();
  private final List<JsonObject> refunds = new ArrayList<>();
  private final List<Ending> endings = new ArrayList<>();
  private final List<Map<String, String>> asked = new ArrayList<>();
  private int number;

  private record Kept(String request, int status, String body) {}

  /** A request that was refused before anything was done. */
  private static final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;
    private final int status;

    Refusal(int status, String code) {
      super(code);
      this.status = status;
    }
  }

  StripeServer() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::serve);
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** How the next requests end that would do something. */
  synchronized void end(Ending... next) {
    Collections.addAll(endings, next);
  }

  /** What was asked last, by the names of the form. */
  synchronized Map<String, String> lastAsked() {
    return asked.get(asked.size() - 1);
  }

  /** How many sessions there are for an order. */
  synchronized long sessions(String orderId) {
    return sessions.values().stream()
        .filter(one -> one.getString("client_reference_id").equals(orderId))
        .count();
  }

  /** The refunds of a payment. */
  synchronized List<JsonObject> refunds(String intent) {
    return refunds.stream().filter(one -> one.getString("payment_intent").equals(intent)).toList();
  }

  synchronized JsonObject session(String id) {
    return sessions.get(id);
  }

  /** The customer pays: the payment intent. */
  synchronized JsonObject pay(String session) {
    JsonObject known = sessions.get(session);
    JsonObject intent =
        Json.createObjectBuilder()
            .add("id", next("pi"))
            .add("object", "payment_intent")
            .add("amount", known.get("amount_total"))
            .add("amount_received", known.get("amount_total"))
            .add("currency", known.get("currency"))
            .add("metadata", known.get("intent_metadata"))
            .add("status", "succeeded")
            .build();
    paid.put(intent.getString("id"), intent);
    return intent;
  }

  private String next(String kind) {
    number++;
    return kind + "_" + number;
  }

  private void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String query = exchange.getRequestURI().getRawQuery();
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    Map<String, String> form = form(query == null ? body : query);
    String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
    synchronized (this) {
      if (key != null && answers.containsKey(key)) {
        exchange.getResponseHeaders().set("Idempotent-Replayed", "true");
      }
    }
    Kept answer;
    try {
      if (!("Bearer " + API_KEY).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
        throw new Refusal(401, "api_key_invalid");
      }
      answer =
          exchange.getRequestMethod().equals("GET")
              ? list(form)
              : answer(path + form, path, form, key);
    } catch (Refusal e) {
      answer = new Kept(null, e.status, "{\"error\":{\"code\":\"" + e.getMessage() + "\"}}");
    }
    if (answer == null) {
      exchange.close();
      return;
    }
    byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(answer.status(), bytes.length == 0 ? -1 : bytes.length);
    try (exchange) {
      exchange.getResponseBody().write(bytes);
    }
  }

  private static Map<String, String> form(String text) {
    Map<String, String> form = new TreeMap<>();
    for (String pair : text.split("&", -1)) {
      String[] both = pair.split("=", 2);
      form.put(decode(both[0]), both.length == 1 ? "" : decode(both[1]));
    }
    return form;
  }

  private static String decode(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  /** Null when the connection is to break. */
  private synchronized Kept answer(
      String request, String path, Map<String, String> form, String key) throws Refusal {
    Kept known = answers.get(key);
    if (known != null && !known.request().equals(request)) {
      throw new Refusal(400, "idempotency_error");
    }
    if (known != null) {
      return known;
    }
    asked.add(form);
    boolean isSession = path.equals("/v1/checkout/sessions");
    if (isSession) {
      checkSession(form);
    } else {
      checkRefund(form);
    }
    Ending ending = endings.isEmpty() ? null : endings.remove(0);
    Kept failure = new Kept(request, 500, "");
    if (ending == Ending.FAILED_BEFORE) {
      answers.put(key, failure);
      return failure;
    }
    JsonObject made = isSession ? makeSession(form) : makeRefund(form);
    Kept answer = ending == Ending.FAILED_AFTER ? failure : new Kept(request, 200, made.toString());
    answers.put(key, answer);
    return ending == Ending.LOST ? null : answer;
  }

  private static void checkSession(Map<String, String> form) throws Refusal {
    if (!form.containsKey("success_url")) {
      throw new Refusal(400, "parameter_missing");
    }
    long seconds = Long.parseLong(form.get("expires_at")) - Instant.now().getEpochSecond();
    if (seconds < 30 * 60 || seconds > 24 * 60 * 60) {
      throw new Refusal(400, "invalid_expires_at");
    }
    checkAmount(
        form.get("line_items[0][price_data][unit_amount]"),
        form.get("line_items[0][price_data][currency]"));
  }

  private static void checkAmount(String amount, String currency) throws Refusal {
    if (!CURRENCIES.contains(currency)) {
      throw new Refusal(400, "invalid_currency");
    }
    if (!amount.matches("[1-9][0-9]*") || (currency.equals("kwd") && !amount.endsWith("0"))) {
      throw new Refusal(400, "invalid_amount");
    }
  }

  private void checkRefund(Map<String, String> form) throws Refusal {
    String intent = form.get("payment_intent");
    if (!paid.containsKey(intent)) {
      throw new Refusal(404, "resource_missing");
    }
    checkAmount(form.get("amount"), paid.get(intent).getString("currency"));
    long gone = refunds(intent).stream().mapToLong(one -> one.getInt("amount")).sum();
    if (gone + Long.parseLong(form.get("amount")) > paid.get(intent).getInt("amount")) {
      throw new Refusal(400, "charge_already_refunded");
    }
  }

  private JsonObject makeSession(Map<String, String> form) {
    String id = next("cs_test");
    JsonObject session =
        Json.createObjectBuilder()
            .add("id", id)
            .add("object", "checkout.session")
            .add("url", "https://checkout.stripe.example/c/pay/" + id)
            .add("client_reference_id", form.get("client_reference_id"))
            .add("amount_total", Long.parseLong(form.get("line_items[0][price_data][unit_amount]")))
            .add("currency", form.get("line_items[0][price_data][currency]"))
            .add("metadata", metadata(form, "metadata["))
            .add("intent_metadata", metadata(form, "payment_intent_data[metadata]["))
            .build();
    sessions.put(id, session);
    return session;
  }

  private static JsonObjectBuilder metadata(Map<String, String> form, String prefix) {
    JsonObjectBuilder metadata = Json.createObjectBuilder();
    form.forEach(
        (name, value) -> {
          if (name.startsWith(prefix)) {
            metadata.add(name.substring(prefix.length(), name.length() - 1), value);
          }
        });
    return metadata;
  }

  private JsonObject makeRefund(Map<String, String> form) {
    JsonObject refund =
        Json.createObjectBuilder()
            .add("id", next("re"))
            .add("object", "refund")
            .add("amount", Long.parseLong(form.get("amount")))
            .add("currency", paid.get(form.get("payment_intent")).get("currency"))
            .add("payment_intent", form.get("payment_intent"))
            .add("metadata", metadata(form, "metadata["))
            .add("status", "succeeded")
            .build();
    refunds.add(refund);
    return refund;
  }

  private synchronized Kept list(Map<String, String> form) {
    JsonArrayBuilder data = Json.createArrayBuilder();
    refunds(form.get("payment_intent")).forEach(data::add);
    JsonObject list =
        Json.createObjectBuilder()
            .add("object", "list")
            .add("url", "/v1/refunds")
            .add("has_more", false)
            .add("data", data)
            .build();
    return new Kept(null, 200, list.toString());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
