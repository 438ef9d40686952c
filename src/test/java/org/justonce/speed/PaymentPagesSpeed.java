package org.justonce.speed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;

/** Benchmarks whether status polling keeps up with new hosted payment pages at a slow provider. */
@Tag("speed")
class PaymentPagesSpeed {

  private static final String PROVIDER = "slow-pay";
  private static final int PAGES_PER_SECOND = Integer.getInteger("speed.pages", 50);
  private static final int LOAD_SECONDS = 30;
  private static final long PROVIDER_LATENCY_MS = 200;

  /** The time from opening a payment page to its webhook. */
  private static final long WEBHOOK_DELAY_MS = 3000;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicLong statusLookupCount = new AtomicLong();
  private final AtomicLong busyResponses = new AtomicLong();

  @Test
  void measuresReconciliationWithAndWithoutWebhooks() throws IOException {
    HttpServer provider =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1000);
    provider.createContext("/", this::respond);
    provider.setExecutor(threads);
    provider.start();
    String prefix = "justonce.payment.providers." + PROVIDER;
    try (Laboratory testbed = new Laboratory()) {
      Site system =
          testbed.start(
              testbed.createDatabase("pages"),
              Map.of(
                  prefix + ".url",
                  "http://127.0.0.1:" + provider.getAddress().getPort(),
                  prefix + ".lookups",
                  "true",
                  prefix + ".poll-interval",
                  "PT15S",
                  prefix + ".webhook-secrets",
                  ServerSetup.WEBHOOK_SECRET));
      system
          .rows()
          .run(
              "INSERT INTO product (sku, currency, price_minor, available) SELECT 'page-' || n, 'EUR', 100, 1000000 FROM generate_series(0, 99) n");
      System.out.printf(
          "%n== Payment pages at a provider that takes %d ms per call ==%n%s%n",
          PROVIDER_LATENCY_MS, Laboratory.describe(system.rows()));
      Consumer<String> webhookWithoutPageId = order -> sendWebhook(system, order, "");
      Consumer<String> webhookWithPageId = order -> sendWebhook(system, order, order);
      measure("warm-up", system, PAGES_PER_SECOND / 2, webhookWithoutPageId);
      measure("warm-up", system, PAGES_PER_SECOND, webhookWithPageId);
      measure("webhooks name their page", system, PAGES_PER_SECOND, webhookWithPageId);
      measure("webhooks name no page", system, PAGES_PER_SECOND, webhookWithoutPageId);
      measure("webhooks are lost", system, PAGES_PER_SECOND, order -> {});
    } finally {
      provider.stop(0);
      threads.shutdownNow();
    }
  }

  private void measure(String name, Site system, int perSecond, Consumer<String> webhook) {
    statusLookupCount.set(0);
    busyResponses.set(0);
    int pageCount = perSecond * LOAD_SECONDS;
    long startNs = System.nanoTime();
    CompletableFuture<Void> allCheckouts =
        CompletableFuture.allOf(
            IntStream.range(0, pageCount)
                .mapToObj(
                    i ->
                        CompletableFuture.supplyAsync(
                                () -> openPaymentPage(system, i), delayedBy(i * 1000L / perSecond))
                            .thenAcceptAsync(webhook, delayedBy(WEBHOOK_DELAY_MS)))
                .toArray(CompletableFuture<?>[]::new));
    AtomicLong longestWaitMs = new AtomicLong();
    await()
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofMillis(500))
        .until(
            () -> {
              longestWaitMs.accumulateAndGet(oldestWaitMs(system), Math::max);
              return allCheckouts.isDone()
                  && system.rows().count("SELECT count(checked_at) FROM payment_attempt") == 0;
            });
    allCheckouts.join();
    assertThat(system.rows().count("SELECT count(*) FROM customer_order WHERE status <> 'PAID'"))
        .isZero();
    System.out.printf(
        "%s: %,d pages at %d a second, all paid after %.0f s; %,d lookups; %,d times 503; the longest wait for a thread %.1f s%n",
        name,
        pageCount,
        perSecond,
        (System.nanoTime() - startNs) / 1e9,
        statusLookupCount.get(),
        busyResponses.get(),
        longestWaitMs.get() / 1e3);
  }

  private static long oldestWaitMs(Site system) {
    return system
        .rows()
        .count(
            "SELECT GREATEST(0, CAST(1000 * EXTRACT(EPOCH FROM now() - MIN(due_at)) AS BIGINT)) FROM work_item");
  }

  private Executor delayedBy(long ms) {
    return CompletableFuture.delayedExecutor(ms, MILLISECONDS, threads);
  }

  /** Retries under the same key while the server is busy. */
  private Answer send(Call call) {
    Answer response = call.send();
    while (response.status() == 503) {
      busyResponses.incrementAndGet();
      response = CompletableFuture.supplyAsync(call::send, delayedBy(1000)).join();
    }
    return response;
  }

  private String openPaymentPage(Site system, int number) {
    Api api = system.acme();
    String order =
        send(api.order("page-" + number % 100, 1).key(UUID.randomUUID().toString())).orderId();
    assertThat(send(api.requestPayment(order, PROVIDER).key(order)).status()).isEqualTo(202);
    return order;
  }

  private void sendWebhook(Site system, String order, String pageId) {
    String event =
        Settlement.of(order)
            .withReference("money-" + order)
            .asCallback()
            .replace("\"orderId\"", "\"paymentId\":\"" + pageId + "\",\"orderId\"");
    assertThat(send(system.webhooks().as(PROVIDER).deliver(order, event)).status()).isEqualTo(200);
  }

  /** Acts as the provider: a page gets its order's id, and every lookup reports it as paid. */
  private void respond(HttpExchange exchange) throws IOException {
    String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    String response;
    if (exchange.getRequestMethod().equals("POST")) {
      response =
          request.replaceFirst(
              ".*\"orderId\":\"([^\"]+)\".*", "{\"id\":\"$1\",\"url\":\"https://pay.example/$1\"}");
    } else {
      statusLookupCount.incrementAndGet();
      response =
          "{\"status\":\"paid\",\"providerRef\":\"money-%s\",\"amountMinor\":100,\"currency\":\"EUR\"}"
              .formatted(exchange.getRequestURI().getPath().substring("/payments/".length()));
    }
    byte[] body =
        CompletableFuture.supplyAsync(
                () -> response.getBytes(UTF_8), delayedBy(PROVIDER_LATENCY_MS))
            .join();
    try (exchange) {
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
