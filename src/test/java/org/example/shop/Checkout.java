package org.example.shop;

import java.net.URI;
import java.net.http.HttpRequest;
import org.justonce.client.JustonceClient;
import org.justonce.client.Outcome;

/** Places orders with {@code java.net.http}. */
public final class Checkout {

  private final JustonceClient client = JustonceClient.create();
  private final URI server;
  private final String apiKey;

  public Checkout(URI server, String apiKey) {
    this.server = server;
    this.apiKey = apiKey;
  }

  public String place(String json) {
    Outcome outcome = client.send(order(json));
    return switch (outcome.kind()) {
      case DONE -> "placed " + outcome.text();
      case REFUSED -> "refused " + outcome.text();
      case NOT_DONE -> "not placed";
      case UNKNOWN -> "unknown " + outcome.key().orElseThrow();
    };
  }

  /** Resumes an order request from the idempotency key and body that the shop has stored. */
  public Outcome finish(String storedKey, String storedJson) {
    return client.send(order(storedJson), storedKey);
  }

  private HttpRequest order(String json) {
    return HttpRequest.newBuilder(server.resolve("/api/v1/orders"))
        .header("Authorization", "Bearer " + apiKey)
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(json))
        .build();
  }
}
