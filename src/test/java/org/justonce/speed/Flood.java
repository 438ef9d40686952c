package org.justonce.speed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
 * One tenant orders over many connections and ignores {@code Retry-After}; a quiet one orders over
 * one.
 */
final class Flood {

  private final Shop loud;
  private final Shop quiet;
  private final AtomicLong quietSent = new AtomicLong();
  private final AtomicLong quietRejected = new AtomicLong();
  private final AtomicLong loudPlaced = new AtomicLong();
  private final Map<Integer, List<Double>> quietMedians = new TreeMap<>();

  Flood(Site site) {
    loud = Shop.open(site);
    quiet = Shop.open(site);
  }

  /** The orders that were placed once all clients were at work, up to the last of them. */
  Slice measure(int connections, Duration time) {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      Window window = new Window(connections + 1, time);
      List<CompletableFuture<long[]>> clients =
          Stream.concat(Stream.of(quiet), Collections.nCopies(connections, loud).stream())
              .map(shop -> CompletableFuture.supplyAsync(() -> order(shop, window), threads))
              .toList();
      List<long[]> placed = clients.stream().map(CompletableFuture::join).toList();
      long[] beside = placed.get(0);
      quietMedians
          .computeIfAbsent(connections, any -> new ArrayList<>())
          .add(beside.length == 0 ? Double.NaN : Slice.of(time, List.of(beside)).percentileMs(0.5));
      loud.awaitEvents();
      return Slice.of(window.elapsed(), placed);
    } finally {
      threads.shutdownNow();
    }
  }

  private long[] order(Shop shop, Window window) {
    LongStream.Builder latencies = LongStream.builder();
    try (HttpConnection connection = shop.connect()) {
      try {
        place(shop, connection);
      } finally {
        window.arrive(System.nanoTime());
      }
      for (long sent = System.nanoTime(); !window.isOver(sent); sent = System.nanoTime()) {
        if (place(shop, connection)) {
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

  /** False if the order was rejected. */
  private boolean place(Shop shop, HttpConnection connection) throws IOException {
    HttpAnswer answer =
        connection.send(
            shop.order(
                ThreadLocalRandom.current().nextInt(Shop.PRODUCTS), UUID.randomUUID().toString()));
    boolean isRejected = answer.status() == 503 && answer.text().contains("overloaded");
    if (!isRejected) {
      answer.requirePlaced(false);
    }
    if (shop == quiet) {
      quietSent.incrementAndGet();
      quietRejected.addAndGet(isRejected ? 1 : 0);
    } else if (!isRejected) {
      loudPlaced.incrementAndGet();
    }
    return !isRejected;
  }

  /**
   * Measures beside 16, 256 and 1,024 connections, and checks that no rejected order was placed.
   */
  String report(SpeedSettings settings) {
    measure(256, settings.warmUp());
    quietMedians.clear();
    Map<String, Supplier<Slice>> crowds = new LinkedHashMap<>();
    Stream.of(16, 256, 1024)
        .forEach(count -> crowds.put(count.toString(), () -> measure(count, settings.slice())));
    Rounds seen = Rounds.of(settings.rounds(), crowds);
    loud.require(loudPlaced.get(), loudPlaced.get());
    return seen.table()
        + seen.throughput("256", "16").atLeast(0.85)
        + seen.throughput("1024", "16").line()
        + quietBeside(256).atMost(2)
        + quietBeside(1024).line()
        + "quiet tenant: %s of %s rejected%n".formatted(quietRejected, quietSent);
  }

  private Ratio quietBeside(int connections) {
    List<Double> usual = quietMedians.get(16);
    return new Ratio(
        "quiet tenant's median, " + connections + " / 16",
        IntStream.range(0, usual.size())
            .mapToObj(round -> quietMedians.get(connections).get(round) / usual.get(round))
            .toList());
  }
}
