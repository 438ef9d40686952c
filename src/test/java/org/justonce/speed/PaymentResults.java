package org.justonce.speed;

import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;

/** Payment results in the queue, each for an order that waits for it. */
final class PaymentResults {

  private static final Duration LONGEST = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(200);
  private static final int ROWS_AT_ONCE = 200;
  private static final int PRICE = 100;

  private final Site site;
  private final String sku = "speed-" + UUID.randomUUID().toString().substring(0, 8);
  private int slices;

  PaymentResults(Site site) {
    this.site = site;
    site.rows()
        .run(
            "INSERT INTO product (sku, currency, price_minor, available) VALUES (?, 'EUR', 100, 1000000)",
            sku);
  }

  /**
   * Sends results in one transaction, so that all are in the queue at the same instant, and waits
   * until each has paid its order.
   *
   * @param idPrefix how the ids of the messages begin
   * @return the time from the first effect to the last, and of each effect since the sending
   * @throws WrongAnswerException when not each order was paid once
   */
  Slice consume(String idPrefix, int count) {
    String name = "%s%s-%03d-".formatted(idPrefix, sku, ++slices);
    List<String> orders = placeOrders(count);
    Map<String, String> messages = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      messages.put(name + i, result(orders.get(i), name + i));
    }
    long sent = nanos(Instant.now());
    sendTogether(messages);
    // the count reads all payments, which would take much from those that are measured
    awaitCount("order_id = ?", orders.get(count - 1), 1);
    awaitCount("provider_ref LIKE ?", name + "%", count);
    requireOnePaymentEach(name, count);
    long[] effects =
        site
            .rows()
            .run("SELECT recorded_at FROM payment WHERE provider_ref LIKE ?", name + "%")
            .stream()
            .mapToLong(PaymentResults::nanos)
            .sorted()
            .toArray();
    long[] latencies = Arrays.stream(effects).map(effect -> Math.max(effect - sent, 0)).toArray();
    return Slice.of(Duration.ofNanos(effects[count - 1] - effects[0]), List.of(latencies));
  }

  private void awaitCount(String condition, String value, int count) {
    await()
        .atMost(LONGEST)
        .pollInterval(POLL)
        .until(
            () ->
                site.rows().count("SELECT COUNT(*) FROM payment WHERE " + condition, value)
                    == count);
  }

  private void sendTogether(Map<String, String> messages) {
    try (var broker = new ActiveMQConnectionFactory(site.server().setup().brokerUrl());
        JMSContext jms =
            broker.createContext(
                ServerSetup.BROKER_USER,
                ServerSetup.BROKER_PASSWORD,
                JMSContext.SESSION_TRANSACTED)) {
      Queue queue = jms.createQueue("justonce.payment-results");
      messages.forEach(
          (id, body) -> jms.createProducer().setProperty("messageId", id).send(queue, body));
      jms.commit();
    }
  }

  private void requireOnePaymentEach(String name, int count) {
    long paid =
        site.rows()
            .count(
                """
                SELECT COUNT(DISTINCT order_id) FROM payment
                WHERE status = 'APPLIED' AND provider_ref LIKE ?""",
                name + "%");
    if (paid != count) {
      throw new WrongAnswerException("%d orders paid instead of %d".formatted(paid, count));
    }
  }

  private List<String> placeOrders(int count) {
    List<String> ids =
        IntStream.range(0, count).mapToObj(i -> UUID.randomUUID().toString()).toList();
    for (int from = 0; from < count; from += ROWS_AT_ONCE) {
      List<String> some = ids.subList(from, Math.min(from + ROWS_AT_ONCE, count));
      insert(
          "customer_order (id, tenant, status, currency, total_minor, last_sequence, version, created_at, expires_at)",
          "('%s', 'speed', 'INVENTORY_RESERVED', 'EUR', 100, 1, 1, CURRENT_TIMESTAMP, TIMESTAMP('2099-01-01 00:00:00'))",
          some);
      insert(
          "order_line (order_id, line_number, sku, quantity, unit_price_minor)",
          "('%s', 1, '" + sku + "', 1, 100)",
          some);
    }
    return ids;
  }

  private void insert(String into, String row, List<String> ids) {
    String timestamps =
        site.server().setup().databaseKind().equals("postgres")
            ? row.replace("TIMESTAMP('", "TIMESTAMPTZ '").replace("00:00:00')", "00:00:00'")
            : row;
    site.rows()
        .run(
            "INSERT INTO "
                + into
                + " VALUES "
                + ids.stream().map(timestamps::formatted).collect(Collectors.joining(", ")));
  }

  private static String result(String orderId, String reference) {
    return """
        {"type":"payment.settled","timestamp":"2026-01-01T00:00:00Z","data":{"provider":"speed-pay",\
        "orderId":"%s","providerRef":"%s","amountMinor":%d,"currency":"EUR"}}"""
        .formatted(orderId, reference, PRICE);
  }

  /** A timestamp of either database, in UTC. */
  private static long nanos(String timestamp) {
    return nanos(
        Timestamp.valueOf(timestamp.replaceAll("\\+00$", ""))
            .toLocalDateTime()
            .toInstant(ZoneOffset.UTC));
  }

  private static long nanos(Instant instant) {
    return Math.addExact(
        Math.multiplyExact(instant.getEpochSecond(), 1_000_000_000L), instant.getNano());
  }
}
