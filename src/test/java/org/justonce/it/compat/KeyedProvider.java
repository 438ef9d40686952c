package org.justonce.it.compat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A payment provider whose payments have the names of the keys under which they are asked for: who
 * asks again with the same key, even years later, gets the same payment.
 */
final class KeyedProvider implements AutoCloseable {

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
    if (!silent) {
      respond(
          exchange,
          "{\"id\":\"%s\",\"status\":\"%s\"}"
              .formatted(refund, body.contains("\"slow\"") ? "pending" : "done"));
    }
  }

  private static void respond(HttpExchange exchange, String json) throws IOException {
    byte[] answer = json.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(201, answer.length);
    try (exchange) {
      exchange.getResponseBody().write(answer);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
