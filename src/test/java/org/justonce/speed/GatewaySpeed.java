package org.justonce.speed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rivals;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.RedisProcess;
import org.justonce.it.rig.Site;

/** Benchmarks the idempotency gateway, on Redis and PostgreSQL, against direct upstream calls. */
@Tag("speed")
class GatewaySpeed {

  private static final String API_KEY = "key-of-the-measurement";
  private static final String BODY = "{\"guest\":\"somebody\"}";
  private static final Duration MAX_WARM_UP = Duration.ofMinutes(10);
  private static final String DIRECT = "service alone";

  private enum Traffic {
    UNKEYED,
    NEW_KEY,
    REPLAY
  }

  private final SpeedSettings settings = SpeedSettings.given();
  private final AtomicLong expectedUpstreamRequests = new AtomicLong();

  @Test
  void comparesTheGatewayWithDirectCalls() throws Exception {
    try (Laboratory testbed = new Laboratory();
        CountingService upstream = new CountingService();
        RedisProcess redis = RedisProcess.start()) {
      String routes = "justonce.gateway.routes.";
      Map<String, String> route =
          Map.of(
              routes + "shop.url", upstream.uri().toString(),
              routes + "once.url", upstream.uri().toString(),
              routes + "shop.delivery", "at-least-once");
      Map<String, String> withRedis = new HashMap<>(route);
      withRedis.put("justonce.gateway.store", "redis");
      withRedis.put("justonce.gateway.redis.url", redis.url("redis"));
      Site onPostgres = testbed.start(testbed.createDatabase("gateway"), route);
      Site onRedis = testbed.start(testbed.createDatabase("redis"), withRedis);

      Map<String, Supplier<Slice>> scenarios = new LinkedHashMap<>();
      scenarios.put(
          DIRECT, () -> send(upstream.uri().resolve("/b"), Traffic.UNKEYED, settings.clients()));
      scenarios.put("without a key", () -> send(onPostgres, "shop", Traffic.UNKEYED));
      scenarios.put("new key, PostgreSQL", () -> send(onPostgres, "shop", Traffic.NEW_KEY));
      scenarios.put("new key, Redis", () -> send(onRedis, "shop", Traffic.NEW_KEY));
      scenarios.put("at most once, Redis", () -> send(onRedis, "once", Traffic.NEW_KEY));
      scenarios.put("replay, PostgreSQL", () -> send(onPostgres, "shop", Traffic.REPLAY));
      scenarios.put("replay, Redis", () -> send(onRedis, "shop", Traffic.REPLAY));
      for (Site system : List.of(onPostgres, onRedis)) {
        ApiKeys.add(system.rows(), API_KEY, "acme", "gateway");
        warmUp(system);
      }
      Rounds rounds = Rounds.of(settings.rounds(), scenarios);

      System.out.printf(
          "%n== The gateway: %d clients ==%n%sRedis forces each change to disk%n%n%s%n",
          settings.clients(), Laboratory.describe(onPostgres.rows()), rounds.table());
      scenarios.keySet().stream()
          .skip(1)
          .forEach(name -> System.out.print(rounds.throughput(name, DIRECT).line()));
      System.out.print(rounds.throughput("new key, Redis", "new key, PostgreSQL").line());
      System.out.print(rounds.throughput("replay, Redis", "replay, PostgreSQL").line());
      assertThat(upstream.requestCount())
          .as("replays must not reach the upstream")
          .isEqualTo(expectedUpstreamRequests.get());
    }
  }

  /**
   * Sends requests until the JIT compilers use less than a tenth of a CPU. Uses one client, because
   * more would starve the compilers.
   */
  private void warmUp(Site system) {
    long startNs = System.nanoTime();
    double compilerLoad;
    do {
      assertThat(System.nanoTime() - startNs)
          .as("time until JIT compilation settles")
          .isLessThan(MAX_WARM_UP.toNanos());
      double jitSecondsBefore = ServerJvm.compiledSeconds(system.server());
      Stream.of(Traffic.values()).forEach(traffic -> send(uri(system, "shop"), traffic, 1));
      send(uri(system, "once"), Traffic.NEW_KEY, 1);
      compilerLoad =
          (ServerJvm.compiledSeconds(system.server()) - jitSecondsBefore)
              / (4.0 * settings.slice().toSeconds());
    } while (System.nanoTime() - startNs < settings.warmUp().toNanos() || compilerLoad > 0.1);
  }

  private static URI uri(Site system, String route) {
    return system.server().uri("/gateway/" + route + "/b");
  }

  private Slice send(Site system, String route, Traffic traffic) {
    Duration cpuTimeBefore = ServerJvm.busy(system.server());
    Slice measurement = send(uri(system, route), traffic, settings.clients());
    return new Slice(
        measurement.elapsed(),
        measurement.latenciesNs(),
        ServerJvm.busy(system.server()).minus(cpuTimeBefore),
        Duration.ZERO);
  }

  private Slice send(URI uri, Traffic traffic, int clientCount) {
    try (Rivals threads = new Rivals()) {
      long startNs = System.nanoTime();
      long endNs = startNs + settings.slice().toNanos();
      List<long[]> latencies = threads.race(clientCount, () -> sendUntil(endNs, uri, traffic));
      return Slice.of(Duration.ofNanos(System.nanoTime() - startNs), latencies);
    }
  }

  private long[] sendUntil(long endNs, URI uri, Traffic traffic) throws IOException {
    LongStream.Builder latencies = LongStream.builder();
    try (HttpConnection connection = new HttpConnection(uri)) {
      byte[] request = null;
      HttpAnswer firstResponse = null;
      for (long now = System.nanoTime(); now - endNs < 0; now = System.nanoTime()) {
        if (traffic == Traffic.REPLAY && firstResponse != null) {
          connection.send(request).requireReplayOf(firstResponse);
        } else {
          String key = traffic == Traffic.UNKEYED ? null : UUID.randomUUID().toString();
          request = HttpConnection.post(uri, API_KEY, key, BODY);
          firstResponse = connection.send(request).requirePlaced(false);
          expectedUpstreamRequests.incrementAndGet();
        }
        latencies.add(System.nanoTime() - now);
      }
    }
    return latencies.build().toArray();
  }
}
