package org.justonce.speed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.justonce.it.rig.Site;

/**
 * A noisy-neighbour benchmark. One tenant sends requests over many connections and ignores {@code
 * Retry-After}, while a quiet tenant places orders over one connection.
 */
final class NoisyNeighbourBenchmark {

  private static final String BASELINE = "16, orders";
  private static final int UNPAID_ORDERS = 150_000;

  private final Shop noisyShop;
  private final Shop quietShop;
  private final AtomicLong noisyOrderCount = new AtomicLong();

  /** The requests of both tenants in one scenario, and the quiet tenant's results. */
  private final class Scenario {
    final int connections;
    final Supplier<byte[]> noisyRequests;
    final Supplier<byte[]> quietRequests;
    final AtomicLong quietSent = new AtomicLong();
    final AtomicLong quietRejected = new AtomicLong();
    final List<Double> quietMediansMs = new ArrayList<>();

    Scenario(int connections, Supplier<byte[]> noisyRequests) {
      this(connections, noisyRequests, () -> order(quietShop, Shop.PRODUCTS));
    }

    Scenario(int connections, Supplier<byte[]> noisyRequests, Supplier<byte[]> quietRequests) {
      this.connections = connections;
      this.noisyRequests = noisyRequests;
      this.quietRequests = quietRequests;
    }
  }

  NoisyNeighbourBenchmark(Site system) {
    noisyShop = Shop.open(system);
    quietShop = Shop.open(system);
  }

  private static byte[] order(Shop shop, int products) {
    return shop.order(ThreadLocalRandom.current().nextInt(products), UUID.randomUUID().toString());
  }

  /** Runs one round, and measures the successful requests once all clients are active. */
  private Slice measure(Scenario scenario, Duration time) {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      MeasurementWindow window = new MeasurementWindow(scenario.connections + 1, time);
      List<CompletableFuture<long[]>> clients =
          Stream.concat(
                  Stream.of(quietShop),
                  Collections.nCopies(scenario.connections, noisyShop).stream())
              .map(
                  shop ->
                      CompletableFuture.supplyAsync(() -> send(shop, scenario, window), threads))
              .toList();
      List<long[]> latenciesByClient = clients.stream().map(CompletableFuture::join).toList();
      long[] quietLatencies = latenciesByClient.get(0);
      scenario.quietMediansMs.add(
          quietLatencies.length == 0
              ? Double.NaN
              : Slice.of(time, List.of(quietLatencies)).percentileMs(0.5));
      noisyShop.awaitEvents();
      return Slice.of(window.elapsed(), latenciesByClient);
    } finally {
      threads.shutdownNow();
    }
  }

  private long[] send(Shop shop, Scenario scenario, MeasurementWindow window) {
    LongStream.Builder latencies = LongStream.builder();
    try (HttpConnection connection = shop.connect()) {
      try {
        sendOne(shop, scenario, connection);
      } finally {
        window.markClientReady(System.nanoTime());
      }
      for (long sentNs = System.nanoTime(); !window.isOver(sentNs); sentNs = System.nanoTime()) {
        if (sendOne(shop, scenario, connection)) {
          long now = System.nanoTime();
          if (window.recordResponse(now)) {
            latencies.add(now - sentNs);
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return latencies.build().toArray();
  }

  /** Sends one request, and returns false if the server rejected it as overloaded. */
  private boolean sendOne(Shop shop, Scenario scenario, HttpConnection connection)
      throws IOException {
    byte[] request = (shop == quietShop ? scenario.quietRequests : scenario.noisyRequests).get();
    HttpAnswer response = connection.send(request);
    boolean isRejected = response.status() == 503 && response.text().contains("overloaded");
    boolean isRead = request[0] == 'G' && response.status() == 200;
    if (!isRejected && !isRead) {
      response.requirePlaced(false);
      noisyOrderCount.addAndGet(shop == noisyShop ? 1 : 0);
    }
    if (shop == quietShop) {
      scenario.quietSent.incrementAndGet();
      scenario.quietRejected.addAndGet(isRejected ? 1 : 0);
    }
    return !isRejected;
  }

  /**
   * Compares floods of orders and reads with a baseline of 16 ordering connections, and checks that
   * no rejected order was placed.
   */
  String runAndReport(SpeedSettings settings) {
    Map<String, Scenario> scenarios = new LinkedHashMap<>();
    scenarios.put(BASELINE, new Scenario(16, () -> order(noisyShop, Shop.PRODUCTS)));
    scenarios.put("256, orders", new Scenario(256, () -> order(noisyShop, Shop.PRODUCTS)));
    scenarios.put("1024, orders", new Scenario(1024, () -> order(noisyShop, Shop.PRODUCTS)));
    scenarios.put("256, one product", new Scenario(256, () -> order(noisyShop, 1)));
    scenarios.put(
        "256, 12 shared products",
        new Scenario(256, () -> order(noisyShop, 12), () -> quietShop.orderOfMany(noisyShop, 8)));
    scenarios.put(
        "256, lists of 200 orders",
        new Scenario(256, () -> noisyShop.get("/api/v1/orders?limit=200")));
    scenarios.put(
        "256, lists of products", new Scenario(256, () -> noisyShop.get("/api/v1/products")));
    noisyShop.addUnpaid(UNPAID_ORDERS);

    Map<String, Supplier<Slice>> measurements = new LinkedHashMap<>();
    scenarios.forEach(
        (name, scenario) -> {
          measure(scenario, settings.slice());
          scenario.quietMediansMs.clear();
          measurements.put(name, () -> measure(scenario, settings.slice()));
        });
    Rounds results = Rounds.of(settings.rounds(), measurements);
    noisyShop.requireOrders(noisyOrderCount.get() + UNPAID_ORDERS, noisyOrderCount.get());

    StringBuilder report = new StringBuilder(results.table());
    report.append(results.throughput("256, orders", BASELINE).atLeast(0.85));
    report.append(results.throughput("1024, orders", BASELINE).line());
    scenarios.forEach(
        (name, scenario) ->
            report
                .append(
                    "%s: %s of the quiet tenant's %s orders rejected; its median"
                        .formatted(name, scenario.quietRejected, scenario.quietSent))
                .append(new Ratio(" in ms", scenario.quietMediansMs).line())
                .append(quietLatencyRatio(scenario, scenarios.get(BASELINE)).line()));
    return report.toString();
  }

  private static Ratio quietLatencyRatio(Scenario scenario, Scenario baseline) {
    return new Ratio(
        "  by that beside " + BASELINE,
        IntStream.range(0, baseline.quietMediansMs.size())
            .mapToObj(
                round -> scenario.quietMediansMs.get(round) / baseline.quietMediansMs.get(round))
            .toList());
  }
}
