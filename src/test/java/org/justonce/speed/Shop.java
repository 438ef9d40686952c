package org.justonce.speed;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Site;

/**
 * The tenant that places the measured orders: products, an API key and a tenant of its own, so that
 * nothing else in the database is counted. Many products, so that no stock row is fought for.
 */
final class Shop {

  static final int PRODUCTS = 100;

  private static final int PIECES = 1_000_000_000;

  private final Site site;
  private final String tenant = "speed-" + UUID.randomUUID().toString().substring(0, 8);
  private final String apiKey = UUID.randomUUID().toString();
  private final URI orders;

  private Shop(Site site) {
    this.site = site;
    this.orders = site.server().uri("/api/v1/orders");
  }

  /** Adds a shop to a running system. */
  static Shop open(Site site) {
    Shop shop = new Shop(site);
    ApiKeys.add(site.rows(), shop.apiKey, shop.tenant, "orders,payments");
    for (int product = 0; product < PRODUCTS; product++) {
      site.rows()
          .run(
              "INSERT INTO product (sku, currency, price_minor, available) VALUES (?, 'EUR', 100, %d)"
                  .formatted(PIECES),
              shop.sku(product));
    }
    return shop;
  }

  private String sku(int product) {
    return String.format(Locale.ROOT, "%s-%02d", tenant, product);
  }

  HttpConnection connect() {
    return new HttpConnection(orders);
  }

  /** The request for one piece of a product; a null key sends none. */
  byte[] order(int product, String idempotencyKey) {
    String json =
        "{\"currency\":\"EUR\",\"lines\":[{\"sku\":\"%s\",\"quantity\":1}]}"
            .formatted(sku(product));
    return HttpConnection.post(orders, apiKey, idempotencyKey, json);
  }

  /** The request for three products, as a web shop sends it. */
  byte[] basket(int first, String key) {
    String json =
        """
        {"currency":"EUR","reference":"%s","metadata":{"customer":"4711","channel":"web"},"lines":[\
        {"sku":"%s","quantity":1},{"sku":"%s","quantity":1},{"sku":"%s","quantity":1}]}"""
            .formatted(key, sku(first), sku((first + 31) % PRODUCTS), sku((first + 59) % PRODUCTS));
    return HttpConnection.post(orders, apiKey, key, json);
  }

  /** The request for the first products of a shop, which may be another. */
  byte[] orderOfMany(Shop owner, int products) {
    String json =
        IntStream.range(0, products)
            .mapToObj(product -> "{\"sku\":\"%s\",\"quantity\":1}".formatted(owner.sku(product)))
            .collect(Collectors.joining(",", "{\"currency\":\"EUR\",\"lines\":[", "]}"));
    return HttpConnection.post(orders, apiKey, UUID.randomUUID().toString(), json);
  }

  /** The request that pays an order of one piece, under a new key. */
  byte[] payment(HttpAnswer placed) {
    String key = UUID.randomUUID().toString();
    return HttpConnection.post(
        orders.resolve(placed.location() + "/payments"),
        apiKey,
        key,
        "{\"provider\":\"speed-pay\",\"providerRef\":\"%s\",\"amountMinor\":100,\"currency\":\"EUR\"}"
            .formatted(key));
  }

  /** A GET of a path with its query. */
  byte[] get(String target) {
    return HttpConnection.get(orders.resolve(target), apiKey);
  }

  /** Writes unpaid orders for its products into the tables. */
  void addUnpaid(int count) {
    rows()
        .run(
            """
            WITH placed AS (
              INSERT INTO customer_order
                (id, tenant, status, currency, total_minor, last_sequence, version, created_at, expires_at)
              SELECT gen_random_uuid()::text, '%1$s', 'INVENTORY_RESERVED', 'EUR', 100, 1, 1, clock_timestamp() - interval '1 day', now() + interval '1 day'
              FROM generate_series(1, %2$d) RETURNING id)
            INSERT INTO order_line (order_id, line_number, sku, quantity, unit_price_minor)
            SELECT id, 1, '%1$s-' || to_char(floor(random() * %3$d), 'FM00'), 1, 100 FROM placed"""
                .formatted(tenant, count, PRODUCTS));
    rows().run("VACUUM ANALYZE customer_order, order_line");
  }

  /** The request for the first page of its products. */
  byte[] products() {
    return get("/api/v1/products?search=" + tenant);
  }

  /** The request for more pieces than any first one, under a key. */
  byte[] otherOrder(String idempotencyKey) {
    String json =
        "{\"currency\":\"EUR\",\"lines\":[{\"sku\":\"%s\",\"quantity\":2}]}".formatted(sku(0));
    return HttpConnection.post(orders, apiKey, idempotencyKey, json);
  }

  /**
   * The request for one piece of a product by an operation of the test archive, under a new key.
   */
  byte[] sale(String operation, int product) {
    URI uri = orders.resolve("/api/v1/test/sales/" + operation + "?sku=" + sku(product));
    return HttpConnection.post(uri, apiKey, UUID.randomUUID().toString(), "");
  }

  /** The request that reads a placed order. */
  byte[] read(HttpAnswer placed) {
    return HttpConnection.get(orders.resolve(URI.create(placed.location()).getPath()), apiKey);
  }

  /** Places one order over a connection of its own. */
  HttpAnswer send(int product, String idempotencyKey) {
    try (HttpConnection connection = connect()) {
      return connection.send(order(product, idempotencyKey));
    } catch (IOException e) {
      throw new WrongAnswerException("no answer: " + e);
    }
  }

  String tenant() {
    return tenant;
  }

  Rows rows() {
    return site.rows();
  }

  Site site() {
    return site;
  }

  /** Waits until no event of anybody is left to be sent. */
  void awaitEvents() {
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .atMost(Duration.ofMinutes(5))
        .until(() -> rows().count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL") == 0);
  }

  /** Waits until all payments are posted. Releases before 1.2.0 have no journal. */
  void awaitJournal() {
    if (rows().count("SELECT COUNT(*) FROM pg_tables WHERE tablename = 'journal_entry'") > 0) {
      await()
          .pollInterval(Duration.ofMillis(250))
          .atMost(Duration.ofMinutes(5))
          .until(
              () ->
                  rows().count("SELECT COUNT(*) FROM journal_entry WHERE entry_number IS NULL")
                      == 0);
    }
  }

  /** How many keys of the shop the database knows. */
  long keys() {
    return rows().count("SELECT COUNT(*) FROM idempotency_record WHERE tenant = ?", tenant);
  }

  /** Sees that the database holds exactly these orders, each with its piece, and these keys. */
  void require(long expectedOrders, long expectedKeys) {
    requireOrders(expectedOrders, expectedKeys);
    require(
        "pieces sold",
        "SELECT SUM(%d - available) FROM product WHERE sku LIKE ? || '-%%'".formatted(PIECES),
        expectedOrders);
  }

  /** The same, whatever the stock. */
  void requireOrders(long expectedOrders, long expectedKeys) {
    require("orders", "SELECT COUNT(*) FROM customer_order WHERE tenant = ?", expectedOrders);
    require(
        "keys answered",
        "SELECT COUNT(*) FROM idempotency_record WHERE tenant = ? AND state = 'COMPLETED'",
        expectedKeys);
  }

  private void require(String what, String sql, long expected) {
    long found = rows().count(sql, tenant);
    if (found != expected) {
      throw new WrongAnswerException("%d %s instead of %d".formatted(found, what, expected));
    }
  }
}
