package org.justonce.demo;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import org.justonce.client.JustonceClient;
import org.justonce.client.Outcome;

/** Runs the example payment provider {@code DemoProvider.java} as a process, and calls it. */
final class CardProvider implements AutoCloseable {

  /** The provider's name in the settings of the development server. */
  static final String NAME = "demo";

  private static final Path SOURCE = Path.of("src/docs/examples/DemoProvider.java");

  private final JustonceClient client =
      JustonceClient.builder().deadline(Wait.TIMEOUT).tryTimeout(Wait.TIMEOUT).build();
  private final URI address;
  private final Process process;

  private CardProvider(URI address, Process process) {
    this.address = address;
    this.process = process;
  }

  static CardProvider start(Addresses addresses) {
    URI address = addresses.provider();
    if (Ports.isOpen(address)) {
      throw new DemoException(
          "Its payment provider needs port %d, which is taken. Is DemoProvider.java, or another demo, running?"
              .formatted(address.getPort()));
    }
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder command =
        new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", SOURCE.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    command.environment().put("DEMO_PROVIDER_PORT", String.valueOf(address.getPort()));
    command.environment().put("JUSTONCE_HTTP_PORT", String.valueOf(addresses.server().getPort()));
    try {
      Process process = command.start();
      Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
      Wait.until("its payment provider", () -> !process.isAlive() || Ports.isOpen(address));
      if (!process.isAlive()) {
        throw new DemoException(SOURCE + " did not start. Run the demo in the project's folder.");
      }
      return new CardProvider(address, process);
    } catch (IOException e) {
      throw new DemoException(SOURCE + " did not start.", e);
    }
  }

  /**
   * Pays as the customer would, and returns whether the provider's webhook took effect or was a
   * duplicate. Each call sends the same webhook again.
   */
  Disposition payAndDeliverWebhook(String paymentId) {
    String[] statusAndBody = get("/pay/" + paymentId).text().strip().split(" ", 2);
    if (!statusAndBody[0].equals("200")) {
      throw new DemoException("A webhook got " + String.join(" ", statusAndBody));
    }
    return switch (Response.parse(statusAndBody[1]).getString("outcome")) {
      case "DUPLICATE_DELIVERY" -> Disposition.MESSAGE;
      case "ALREADY_PAID" -> Disposition.DOMAIN;
      default -> Disposition.EFFECT;
    };
  }

  /** What the customer was charged, in minor units. */
  long chargedMinor(String paymentId) {
    JsonObject payment = get("/payments/" + paymentId).json();
    return payment.getString("status").equals("paid")
        ? payment.getJsonNumber("amountMinor").longValueExact()
        : 0;
  }

  List<JsonObject> refunds(String paymentId) {
    return get("/payments/" + paymentId + "/refunds").items();
  }

  private Response get(String path) {
    Outcome outcome = client.send(HttpRequest.newBuilder(address.resolve(path)).build());
    if (outcome.kind() != Outcome.Kind.DONE) {
      throw new DemoException("Its payment provider failed: " + outcome + " " + outcome.text());
    }
    return new Response(200, false, outcome.text());
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
