package org.justonce.speed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Ports;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.Site;

/**
 * Benchmarks how much hundreds of failing webhook endpoints, with millions of pending events, slow
 * down a healthy endpoint. {@link Kind#FIRST} is a new order; a {@link Slice} is one measurement.
 */
@Tag("speed")
class EndpointsSpeed {

  private static final int DEAD_ENDPOINTS = Integer.getInteger("speed.endpoints", 300);
  private static final int PENDING_EVENTS = Integer.getInteger("speed.waiting", 2_000_000);
  private static final int CATCH_UP_EVENTS = 20_000;

  /** Longer than the delivery timeout, so that silent endpoints fail during the measurement. */
  private static final Duration MEASUREMENT_TIME = Duration.ofSeconds(15);

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void measuresAHealthyEndpointAmongManyFailingOnes() throws Exception {
    try (Laboratory testbed = new Laboratory();
        Receiver healthy = new Receiver();
        Receiver unresponsive = new Receiver();
        Receiver broken = new Receiver()) {
      unresponsive.setResponder(Receiver.neverResponding());
      broken.setResponder(Receiver.responding(500, "broken"));
      Site system =
          testbed.start(
              testbed.createDatabase("endpoints"),
              Map.of("justonce.endpoints.allowed-networks", "127.0.0.1"));
      Rows tables = system.rows();
      Shop shop = Shop.open(system);
      List<String> urls =
          List.of(unresponsive.url(), broken.url(), "http://127.0.0.1:" + Ports.free());
      for (int i = 0; i < DEAD_ENDPOINTS; i++) {
        addEndpoint(
            tables, "dead-" + i, urls.get(i % urls.size()), PENDING_EVENTS / DEAD_ENDPOINTS);
      }
      addEndpoint(tables, "good", healthy.url(), 0);
      tables.run(
          "INSERT INTO webhook_subscription VALUES (?, 'order.placed', 'good')", shop.tenant());
      tables.run("UPDATE webhook_endpoint SET state = 'ENABLED' WHERE id = 'good'");
      tables.run("VACUUM ANALYZE");
      Clients client = new Clients(shop, 1);
      client.send(Slice.Limit.of(settings.warmUp().multipliedBy(3)), Kind.FIRST);

      Map<String, Supplier<Slice>> scenarios = new LinkedHashMap<>();
      scenarios.put("alone", () -> measureDelivery("state = 'DISABLED'", tables, client, healthy));
      scenarios.put(
          "as all others fail",
          () ->
              measureDelivery(
                  "state = 'ENABLED', failures = 0, paused_until = NULL", tables, client, healthy));
      scenarios.put(
          "others long dead",
          () ->
              measureDelivery(
                  "state = 'ENABLED', failures = 1000, paused_until = now()",
                  tables,
                  client,
                  healthy));
      Rounds rounds = Rounds.of(settings.rounds(), scenarios);
      System.out.printf(
          "%n== From an order to its event at an endpoint: 1 client; %d dead endpoints, %,d waiting events ==%n%s%n%s%n",
          DEAD_ENDPOINTS, PENDING_EVENTS, Laboratory.describe(tables), rounds.table());
      scenarios.keySet().stream()
          .skip(1)
          .forEach(name -> System.out.print(rounds.throughput(name, "alone").line()));
      measureCatchUp(tables, healthy);
    }
  }

  /** Inserts a disabled endpoint with this many pending events, two for each order. */
  private static void addEndpoint(Rows tables, String id, String url, int events) {
    tables.run(
        """
        INSERT INTO webhook_endpoint (id, tenant, url, events, secrets, state, created_at, failures)
        VALUES (?, 'any', ?, 'order.placed', 'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw@9999999999', 'DISABLED', now(), 0)""",
        id,
        url);
    tables.run(
        """
        INSERT INTO webhook_delivery (endpoint_id, event_id, stream, sequence, type, payload, state, tries, sending, due_at, waiting_since)
        SELECT '%1$s', lpad(n::text, 36, '0'), '%1$s-' || n / 2, 1 + mod(n, 2), 'order.placed', repeat('x', 250), 'NEW', 0, 0, at, at
        FROM generate_series(0, %2$d - 1) n, LATERAL (SELECT now() - interval '1 day' + n * interval '1 second' AS at) time"""
            .formatted(id, events));
  }

  /**
   * Applies the SQL assignments to the failing endpoints, then places orders and measures the time
   * from each order to the arrival of its event.
   */
  private static Slice measureDelivery(
      String assignments, Rows tables, Clients client, Receiver healthy) {
    awaitAllDelivered(tables, "good");
    tables.run("UPDATE webhook_endpoint SET " + assignments + " WHERE id LIKE 'dead-%'");
    int requestsBefore = healthy.requests().size();
    Slice orders = client.send(Slice.Limit.of(MEASUREMENT_TIME), Kind.FIRST);
    awaitAllDelivered(tables, "good");
    long[] latencies =
        healthy.requests().stream()
            .skip(requestsBefore)
            .mapToLong(
                request ->
                    Duration.between(
                            Instant.parse(request.event().getString("timestamp")),
                            request.arrivedAt())
                        .toNanos())
            .toArray();
    assertThat(latencies).hasSameSizeAs(orders.latenciesNs());
    System.out.printf(
        "%s: the slowest took %d ms%n",
        assignments, LongStream.of(latencies).max().orElseThrow() / 1_000_000);
    return Slice.of(orders.elapsed(), List.of(latencies));
  }

  private static void measureCatchUp(Rows tables, Receiver healthy) {
    tables.run(
        "UPDATE webhook_endpoint SET state = 'ENABLED', failures = 1000, paused_until = now() WHERE id LIKE 'dead-%'");
    addEndpoint(tables, "back", healthy.url(), CATCH_UP_EVENTS);
    int requestsBefore = healthy.requests().size();
    long startNs = System.nanoTime();
    tables.run(
        "UPDATE webhook_endpoint SET state = 'ENABLED', failures = 1000, paused_until = now() WHERE id = 'back'");
    awaitAllDelivered(tables, "back");
    System.out.printf(
        "a shop that is back takes %,d events at %.0f a second%n",
        CATCH_UP_EVENTS, CATCH_UP_EVENTS * 1e9 / (System.nanoTime() - startNs));
    assertThat(healthy.requests().size() - requestsBefore).isEqualTo(CATCH_UP_EVENTS);
  }

  private static void awaitAllDelivered(Rows tables, String id) {
    await()
        .atMost(Duration.ofMinutes(10))
        .until(
            () ->
                tables.count(
                        "SELECT COUNT(since) FROM (SELECT MIN(waiting_since) AS since FROM webhook_delivery WHERE endpoint_id = ?) oldest",
                        id)
                    == 0);
  }
}
