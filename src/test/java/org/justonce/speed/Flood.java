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
 * One tenant sends over many connections and ignores {@code Retry-After}; a quiet one orders over
 * one.
 */
final class Flood {

  private static final String USUAL = "16, orders";
  private static final int UNPAID = 150_000;

  private final Shop loud;
  private final Shop quiet;
  private final AtomicLong loudPlaced = new AtomicLong();

  /** What both tenants send, and what the quiet one has seen of it. */
  private final class Wave {
    final int connections;
    final Supplier<byte[]> loudRequests;
    final Supplier<byte[]> quietRequests;
    final AtomicLong quietSent = new AtomicLong();
    final AtomicLong quietRejected = new AtomicLong();
    final List<Double> quietMedians = new ArrayList<>();

    Wave(int connections, Supplier<byte[]> loudRequests) {
      this(connections, loudRequests, () -> order(quiet, Shop.PRODUCTS));
    }

    Wave(int connections, Supplier<byte[]> loudRequests, Supplier<byte[]> quietRequests) {
      this.connections = connections;
      this.loudRequests = loudRequests;
      this.quietRequests = quietRequests;
    }
  }

  Flood(Site site) {
    loud = Shop.open(site);
    quiet = Shop.open(site);
  }

  private static byte[] order(Shop shop, int products) {
    return shop.order(ThreadLocalRandom.current().nextInt(products), UUID.randomUUID().toString());
  }

  /** The requests that were served once all clients were at work, up to the last of them. */
  private Slice measure(Wave wave, Duration time) {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      Window window = new Window(wave.connections + 1, time);
      List<CompletableFuture<long[]>> clients =
          Stream.concat(Stream.of(quiet), Collections.nCopies(wave.connections, loud).stream())
              .map(shop -> CompletableFuture.supplyAsync(() -> send(shop, wave, window), threads))
              .toList();
      List<long[]> served = clients.stream().map(CompletableFuture::join).toList();
      long[] beside = served.get(0);
      wave.quietMedians.add(
          beside.length == 0 ? Double.NaN : Slice.of(time, List.of(beside)).percentileMs(0.5));
      loud.awaitEvents();
      return Slice.of(window.elapsed(), served);
    } finally {
      threads.shutdownNow();
    }
  }

  private long[] send(Shop shop, Wave wave, Window window) {
    LongStream.Builder latencies = LongStream.builder();
    try (HttpConnection connection = shop.connect()) {
      try {
        sendOne(shop, wave, connection);
      } finally {
        window.arrive(System.nanoTime());
      }
      for (long sent = System.nanoTime(); !window.isOver(sent); sent = System.nanoTime()) {
        if (sendOne(shop, wave, connection)) {
          long now = System.nanoTime();
          if (window.count(now)) {
            latencies.add(now - sent);
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return latencies.build().toArray();
  }

  /** False if the request was rejected. */
  private boolean sendOne(Shop shop, Wave wave, HttpConnection connection) throws IOException {
    byte[] request = (shop == quiet ? wave.quietRequests : wave.loudRequests).get();
    HttpAnswer answer = connection.send(request);
    boolean isRejected = answer.status() == 503 && answer.text().contains("overloaded");
    boolean isRead = request[0] == 'G' && answer.status() == 200;
    if (!isRejected && !isRead) {
      answer.requirePlaced(false);
      loudPlaced.addAndGet(shop == loud ? 1 : 0);
    }
    if (shop == quiet) {
      wave.quietSent.incrementAndGet();
      wave.quietRejected.addAndGet(isRejected ? 1 : 0);
    }
    return !isRejected;
  }

  /**
   * Measures floods of orders and of reads beside 16 connections that order, and checks that no
   * rejected order was placed.
   */
  String report(SpeedSettings settings) {
    Map<String, Wave> waves = new LinkedHashMap<>();
    waves.put(USUAL, new Wave(16, () -> order(loud, Shop.PRODUCTS)));
    waves.put("256, orders", new Wave(256, () -> order(loud, Shop.PRODUCTS)));
    waves.put("1024, orders", new Wave(1024, () -> order(loud, Shop.PRODUCTS)));
    waves.put("256, one product", new Wave(256, () -> order(loud, 1)));
    waves.put(
        "256, 12 shared products",
        new Wave(256, () -> order(loud, 12), () -> quiet.orderOfMany(loud, 8)));
    waves.put(
        "256, lists of 200 orders", new Wave(256, () -> loud.get("/api/v1/orders?limit=200")));
    waves.put("256, lists of products", new Wave(256, () -> loud.get("/api/v1/products")));
    loud.addUnpaid(UNPAID);

    Map<String, Supplier<Slice>> subjects = new LinkedHashMap<>();
    waves.forEach(
        (name, wave) -> {
          measure(wave, settings.slice());
          wave.quietMedians.clear();
          subjects.put(name, () -> measure(wave, settings.slice()));
        });
    Rounds seen = Rounds.of(settings.rounds(), subjects);
    loud.requireOrders(loudPlaced.get() + UNPAID, loudPlaced.get());

    StringBuilder report = new StringBuilder(seen.table());
    report.append(seen.throughput("256, orders", USUAL).atLeast(0.85));
    report.append(seen.throughput("1024, orders", USUAL).line());
    waves.forEach(
        (name, wave) ->
            report
                .append(
                    "%s: %s of the quiet tenant's %s orders rejected; its median"
                        .formatted(name, wave.quietRejected, wave.quietSent))
                .append(new Ratio(" in ms", wave.quietMedians).line())
                .append(quietBeside(wave, waves.get(USUAL)).line()));
    return report.toString();
  }

  private static Ratio quietBeside(Wave wave, Wave usual) {
    return new Ratio(
        "  by that beside " + USUAL,
        IntStream.range(0, usual.quietMedians.size())
            .mapToObj(round -> wave.quietMedians.get(round) / usual.quietMedians.get(round))
            .toList());
  }
}
