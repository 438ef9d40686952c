package org.justonce.it.compat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A payment provider whose payments have the names of the keys under which they are asked for: who
 * asks again with the same key, even years later, gets the same payment.
 */
final class KeyedProvider implements AutoCloseable {

  private final HttpServer server;
  private volatile boolean silent;
  private volatile String unanswered;

  KeyedProvider() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/payments", this::pay);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** From now on it takes requests and answers none. */
  void fallSilent() {
    silent = true;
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
    byte[] answer =
        "{\"id\":\"%1$s\",\"url\":\"https://pay.example/%1$s\"}"
            .formatted(payment)
            .getBytes(StandardCharsets.UTF_8);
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
