package org.justonce.it.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import org.justonce.fixture.UncheckedIo;
import org.justonce.stripe.StripeApi;
import org.justonce.stripe.StripeLedger;

/** Serves a fake Stripe API on loopback. The {@link #ledger} holds the fake account's objects. */
public final class StripeServer implements AutoCloseable {

  public static final String WEBHOOK_SECRET = "whsec_of-the-tests";
  private static final String SETTING_PREFIX = "justonce.payment.providers.stripe.";

  public final StripeLedger ledger = new StripeLedger(Instant::now);
  public final StripeApi api = new StripeApi(ledger);

  private final HttpServer server;

  public StripeServer() {
    server =
        UncheckedIo.get(
            () -> HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
    server.createContext("/", this::serve);
    server.start();
  }

  /** Returns the setup with this server as its provider {@code stripe}. */
  public ServerSetup applyTo(ServerSetup setup, String pollInterval) {
    return setup
        .with(SETTING_PREFIX + "api-key", StripeApi.API_KEY)
        .with(SETTING_PREFIX + "webhook-secrets", WEBHOOK_SECRET)
        .with(SETTING_PREFIX + "type", "stripe")
        .with(SETTING_PREFIX + "poll-interval", pollInterval)
        .with(SETTING_PREFIX + "url", url());
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Pays the session as a customer, and returns the payment intent. */
  public JsonObject pay(String session) {
    return ledger.get(ledger.pay(session));
  }

  /** The checkout sessions of an order, oldest first. */
  public List<JsonObject> sessions(String orderId) {
    return ledger.all("checkout.session", "client_reference_id", orderId);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      StripeApi.Response response =
          api.serve(
              exchange.getRequestMethod(),
              exchange.getRequestURI(),
              exchange.getRequestHeaders()::getFirst,
              new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      if (response.isReplay()) {
        exchange.getResponseHeaders().set("Idempotent-Replayed", "true");
      }
      if (response.status() != 0) { // Status 0 simulates a broken connection.
        exchange.sendResponseHeaders(response.status(), 0);
        exchange.getResponseBody().write(response.body().getBytes(UTF_8));
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
