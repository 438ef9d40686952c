package org.justonce.it.compat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A payment provider whose payments have the names of the keys under which they are asked for: who
 * asks again with the same key, even years later, gets the same payment.
 */
final class KeyedProvider implements AutoCloseable {

  /** The amounts whose capture is rejected, or stays pending. */
  static final int REJECTED_CAPTURE = 1313;

  static final int PENDING_CAPTURE = 7777;

  private final Map<String, List<String>> calls = new ConcurrentHashMap<>();
  private volatile boolean failsHolds;
  private final HttpServer server;
  private volatile boolean silent;
  private final Set<String> refunds = ConcurrentHashMap.newKeySet();
  private volatile String unanswered;

  KeyedProvider() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/payments", this::pay);
    server.createContext("/payments/", this::endHold);
    server.createContext("/refunds", this::refund);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** From now on it takes requests and answers none. */
  void fallSilent() {
    silent = true;
  }

  void speakAgain() {
    silent = false;
  }

  /** The payment that was asked for last and not answered. */
  Optional<String> unanswered() {
    return Optional.ofNullable(unanswered);
  }

  private void pay(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    String payment = "pay-" + exchange.getRequestHeaders().getFirst("Idempotency-Key");
    if (silent) {
      unanswered = payment;
      return;
    }
    respond(exchange, "{\"id\":\"%1$s\",\"url\":\"https://pay.example/%1$s\"}".formatted(payment));
  }

  /** The ids of the refunds that it was asked for, with or without a response. */
  Set<String> refunds() {
    return Set.copyOf(refunds);
  }

  /** A refund with the reason {@code slow} stays pending. */
  private void refund(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String refund = "re-" + exchange.getRequestHeaders().getFirst("Idempotency-Key");
    refunds.add(refund);
    JsonObject request = parse(body);
    String providerRef = request.getString("providerRef");
    note(
        request.getString("orderId", providerRef),
        "refund " + request.getInt("amountMinor") + " " + providerRef);
    if (!silent) {
      respond(
          exchange,
          "{\"id\":\"%s\",\"status\":\"%s\"}"
              .formatted(refund, body.contains("\"slow\"") ? "pending" : "done"));
    }
  }

  /** From now on, captures and releases get 503. */
  void failHolds() {
    failsHolds = true;
  }

  /**
   * The calls so far, as {@code capture <amount> <key>}, {@code cancel} or {@code refund <amount>
   * <providerRef>}.
   *
   * @param subject the page of a hold, or the order of a refund, or its payment if it has no order
   */
  List<String> callsAbout(String subject) {
    return List.copyOf(calls.getOrDefault(subject, List.of()));
  }

  private void note(String subject, String call) {
    calls.computeIfAbsent(subject, first -> new CopyOnWriteArrayList<>()).add(call);
  }

  /** Captured money gets another reference than its hold. */
  private void endHold(HttpExchange exchange) throws IOException {
    String[] path = exchange.getRequestURI().getPath().split("/", -1);
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String result = "{}";
    if (path[3].equals("capture")) {
      int amount = parse(body).getInt("amountMinor");
      note(
          path[2],
          "capture " + amount + " " + exchange.getRequestHeaders().getFirst("Idempotency-Key"));
      result =
          switch (amount) {
            case REJECTED_CAPTURE -> "{'status':'failed','reason':'declined'}";
            case PENDING_CAPTURE -> "{'status':'pending'}";
            default ->
                "{'status':'done','providerRef':'money-%s','amountMinor':%d,'currency':'EUR'}"
                    .formatted(path[2], amount);
          };
    } else {
      note(path[2], path[3]);
    }
    respond(exchange, failsHolds ? 503 : 200, failsHolds ? "{}" : NamedOrders.json(result));
  }

  private static JsonObject parse(String body) {
    try (JsonReader reader = Json.createReader(new StringReader(body))) {
      return reader.readObject();
    }
  }

  private static void respond(HttpExchange exchange, String json) throws IOException {
    respond(exchange, 201, json);
  }

  private static void respond(HttpExchange exchange, int status, String json) throws IOException {
    byte[] answer = json.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, answer.length);
    try (exchange) {
      exchange.getResponseBody().write(answer);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
