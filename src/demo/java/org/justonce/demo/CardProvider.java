package org.justonce.demo;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.BindException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.justonce.demo.provider.TestProvider;
import org.justonce.demo.web.Jsons;

/** Calls the test provider for the demo. It starts the provider, unless that is running already. */
final class CardProvider implements AutoCloseable {

  private final HttpClient http = HttpClient.newHttpClient();
  private final URI address;
  private final Optional<TestProvider> startedHere;

  CardProvider(Addresses addresses) {
    address = addresses.provider();
    startedHere = isRunning() ? Optional.empty() : Optional.of(startTestProvider(addresses));
  }

  /** Whether the test provider listens at its address, rather than nothing or another program. */
  private boolean isRunning() {
    try {
      return send(request("/"), 200).contains("Test provider");
    } catch (DemoException e) {
      return false;
    }
  }

  static TestProvider startTestProvider(Addresses addresses) {
    int port = addresses.provider().getPort();
    try {
      return new TestProvider(
          port,
          addresses.server(),
          TestProvider.DEVELOPMENT_SECRET,
          addresses.dataFolder().resolve("test-provider"));
    } catch (BindException e) {
      throw new DemoException(
          "The test provider needs port "
              + port
              + ", which is taken. Stop the shop, demo or other program that has it, or set"
              + " DEMO_PROVIDER_PORT and restart the server with the provider's new URL: "
              + ServerWait.PORT_ADVICE,
          e);
    } catch (IOException e) {
      throw new DemoException("The test provider cannot start: " + e.getMessage(), e);
    }
  }

  /** Pays as the customer would, and returns what became of each delivery of the webhook. */
  List<Disposition> pay(String paymentId, boolean deliversTwice) {
    String form = "action=pay&webhook=" + (deliversTwice ? "twice" : "once");
    return submit(paymentId, form).lines().map(CardProvider::disposition).toList();
  }

  /** Does nothing unless the payment has had this number of actions, so it can be repeated. */
  void actWithoutWebhook(String paymentId, String action, int earlierActions) {
    submit(paymentId, "webhook=never&action=" + action + "&version=" + earlierActions);
  }

  private String submit(String paymentId, String form) {
    return send(request("/pay/" + paymentId).POST(HttpRequest.BodyPublishers.ofString(form)), 303);
  }

  private static Disposition disposition(String delivery) {
    if (!delivery.startsWith("200 ")) {
      throw new DemoException(delivery);
    }
    return switch (Jsons.parse(delivery.substring("200 ".length())).getString("outcome")) {
      case "DUPLICATE_DELIVERY" -> Disposition.MESSAGE;
      case "ALREADY_PAID" -> Disposition.DOMAIN;
      default -> Disposition.EFFECT;
    };
  }

  /** What the customer was charged, in minor units. */
  long chargedMinor(String paymentId) {
    JsonObject payment = get("/payments/" + paymentId);
    return payment.getString("status").equals("paid") ? Jsons.number(payment, "amountMinor") : 0;
  }

  List<JsonObject> refunds(String paymentId) {
    return Jsons.objects(get("/payments/" + paymentId + "/refunds"), "items");
  }

  private JsonObject get(String path) {
    return Jsons.parse(send(request(path), 200));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(address.resolve(path)).timeout(Wait.TIMEOUT);
  }

  private String send(HttpRequest.Builder request, int expectedStatus) {
    try {
      HttpResponse<String> response =
          http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != expectedStatus) {
        throw new DemoException(
            "The test provider at %s returned %d: %s"
                .formatted(address, response.statusCode(), response.body()));
      }
      return response.body();
    } catch (IOException e) {
      throw new DemoException("The test provider at " + address + " did not respond.", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DemoException("It was interrupted.", e);
    }
  }

  @Override
  public void close() {
    startedHere.ifPresent(TestProvider::close);
  }
}
