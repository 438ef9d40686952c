package org.justonce.demo.provider;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.justonce.demo.web.WebServer;

/**
 * A running test provider. Justonce calls its {@link ProviderApi}, and people use its {@link
 * PaymentPages}. It retries each webhook until Justonce has accepted it, also after a restart.
 */
public final class TestProvider implements AutoCloseable {

  /** The provider's name in the settings of the development server. */
  public static final String NAME = "demo";

  /** The published secret with which the development server verifies this provider's webhooks. */
  public static final String DEVELOPMENT_SECRET = "whsec_anVzdG9uY2UtZGV2ZWxvcG1lbnQtc2VjcmV0LTE=";

  private final PaymentStore store;
  private final WebhookSender webhooks;
  private final WebServer server;
  private final ScheduledExecutorService background = Executors.newSingleThreadScheduledExecutor();
  private final ScheduledFuture<?> deliveries;

  /**
   * Starts the provider.
   *
   * @param port its port on the loopback address, or 0 for any free one
   * @param justonce the address of the server that gets the webhooks
   * @param folder where it keeps its payments
   * @throws java.net.BindException if the port is taken
   */
  public TestProvider(int port, URI justonce, String webhookSecret, Path folder)
      throws IOException {
    store = new PaymentStore(folder);
    webhooks = new WebhookSender(justonce, webhookSecret);
    server = new WebServer(port);

    ProviderApi api = new ProviderApi(store, server.address());
    server.on("POST /payments", api::open);
    server.on("GET /payments/{id}", api::lookUp);
    server.on("POST /payments/{id}/cancel", api::cancel);
    server.on("POST /payments/{id}/capture", api::capture);
    server.on("GET /payments/{id}/refunds", api::listRefunds);
    server.on("POST /refunds", api::refund);

    PaymentPages pages = new PaymentPages(store);
    server.on("GET /", request -> pages.showList());
    server.on("GET /pay/{id}", pages::showPayment);
    server.on("POST /pay/{id}", new PaymentForm(store, webhooks)::submit);
    server.start();

    deliveries =
        background.scheduleWithFixedDelay(this::deliverDueWebhooks, 1, 1, TimeUnit.SECONDS);
  }

  public URI address() {
    return server.address();
  }

  /** Sends the webhooks of what the API has changed, and retries those that have failed. */
  void deliverDueWebhooks() {
    for (String id : store.ids()) {
      try {
        store.with(
            id,
            payment -> {
              webhooks.deliverDue(payment);
              return payment;
            });
      } catch (UncheckedIOException e) {
        // Only the record of a delivery is not saved. At worst, a restart repeats that delivery.
      }
    }
  }

  @Override
  public void close() {
    deliveries.cancel(true);
    background.shutdownNow();
    server.close();
    try {
      // A delivery that was under way still writes to the folder.
      background.awaitTermination(1, TimeUnit.MINUTES);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
