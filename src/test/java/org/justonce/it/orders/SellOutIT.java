package org.justonce.it.orders;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.TestBed;

/**
 * A flash sale on two nodes: 5,000 buyers with retries want 1,000 units, while the price changes
 * and orders are cancelled and paid. Each response must have been true at some moment between its
 * request and its arrival.
 */
@Tag("landing")
class SellOutIT {

  private static final int BUYERS = 5_000;
  private static final int UNITS = 1_000;
  private static final int CONNECTIONS = 24;

  /** Later buyers cancel nothing, so that they can take every unit that has come back. */
  private static final int LAST_CANCELLING_BUYER = 4_500;

  private static final String SOLD_OUT = "409 insufficient-inventory";
  private static final Set<String> TRY_AGAIN =
      Set.of("409 idempotency-request-in-progress", "503 overloaded");

  /** The time from a first request to its final response, by {@link System#nanoTime}. */
  private record Span(long begin, long end) {}

  private record Purchase(Answer response, Span span) {}

  private final String tenant = "sale-" + UUID.randomUUID().toString().substring(0, 8);
  private final List<Api> nodes;
  private final Rows rows;
  private final SaleProduct product;

  @AutoClose("shutdownNow")
  private final ExecutorService connections = Executors.newFixedThreadPool(CONNECTIONS);

  private final Queue<Purchase> openOrders = new ConcurrentLinkedQueue<>();
  private final Queue<Span> cancellations = new ConcurrentLinkedQueue<>();
  private final AtomicInteger payments = new AtomicInteger();

  /** The change at index {@code i} has set the price {@code Api.PRICE + i}. */
  private final List<Span> priceChanges = new ArrayList<>();

  SellOutIT(TestBed bed) {
    String apiKey = UUID.randomUUID().toString();
    rows = bed.onPostgres().rows();
    ApiKeys.add(rows, apiKey, tenant, "orders,payments");
    nodes = List.of(bed.onPostgres().as(apiKey), bed.secondNode().as(apiKey));
    product = SaleProduct.create(bed.onPostgres(), UNITS);
    priceChanges.add(new Span(System.nanoTime(), System.nanoTime()));
  }

  @Test
  void everyUnitIsSoldOnceAtAPriceOfItsMoment() {
    List<CompletableFuture<Purchase>> buyers =
        IntStream.range(0, BUYERS)
            .mapToObj(buyer -> CompletableFuture.supplyAsync(() -> visit(buyer), connections))
            .toList();
    List<Purchase> purchases = buyers.stream().map(CompletableFuture::join).toList();

    assertThat(purchases.stream().map(purchase -> purchase.response().summary()).distinct())
        .containsExactlyInAnyOrder("201", SOLD_OUT);
    List<Purchase> placed = withStatus(purchases, 201);
    assertThat(cancellations).hasSizeGreaterThan(200);
    assertThat(placed).hasSize(UNITS + cancellations.size());
    assertThat(product.level()).containsExactly(0, UNITS - payments.get(), payments.get());
    assertThat(rows.pieces(product.sku())).isEqualTo(UNITS);
    placed.forEach(purchase -> assertNotOversold(purchase.span().end(), placed));
    withStatus(purchases, 409).forEach(purchase -> assertSoldOut(purchase.span(), placed));
    assertOnePriceEach(placed);
  }

  private static List<Purchase> withStatus(List<Purchase> purchases, int status) {
    return purchases.stream().filter(purchase -> purchase.response().status() == status).toList();
  }

  private Api node(int number) {
    return nodes.get(number % nodes.size());
  }

  private Purchase visit(int buyer) {
    if (buyer % 25 == 0) {
      changePrice();
    }
    if (buyer % 11 == 0 && buyer <= LAST_CANCELLING_BUYER) {
      Optional.ofNullable(openOrders.poll()).ifPresent(order -> cancel(node(buyer), order));
    }
    if (buyer % 37 == 0) {
      Optional.ofNullable(openOrders.poll()).ifPresent(order -> pay(node(buyer), order));
    }
    Purchase purchase = buy(buyer);
    if (purchase.response().status() == 201) {
      openOrders.add(purchase);
    }
    return purchase;
  }

  /** Some buyers send to both nodes at once, some retry later, and some lose their key. */
  private Purchase buy(int buyer) {
    String key = "buyer-" + buyer;
    boolean hasReference = buyer % 3 == 0;
    String body = product.orderBody(hasReference ? key : null);
    Call request = node(buyer).post(Api.ORDERS, body).key(key);
    Call retry = node(buyer + 1).post(Api.ORDERS, body).key(key);
    long begin = System.nanoTime();
    Optional<CompletableFuture<Answer>> twin =
        buyer % 5 == 0 ? Optional.of(retry.sendAsync()) : Optional.empty();
    Answer response = sendUntilFinal(request);
    Purchase purchase = new Purchase(response, new Span(begin, System.nanoTime()));

    twin.map(CompletableFuture::join)
        .filter(early -> !TRY_AGAIN.contains(early.summary()))
        .ifPresent(early -> assertThat(early.text()).isEqualTo(response.text()));
    if (buyer % 7 == 0) {
      assertThat(sendUntilFinal(retry).text()).isEqualTo(response.text());
    }
    if (hasReference && response.status() == 201) {
      Answer again = sendUntilFinal(node(buyer + 1).post(Api.ORDERS, body).key(key + "-lost"));
      assertThat(again.assertStatus(200).json()).isEqualTo(response.json());
    }
    return purchase;
  }

  private static Answer sendUntilFinal(Call request) {
    Answer response = request.send();
    for (int retries = 0; retries < 1_000 && TRY_AGAIN.contains(response.summary()); retries++) {
      response = request.replacing("Prefer", "wait=5").send();
    }
    return response;
  }

  private synchronized void changePrice() {
    long begin = System.nanoTime();
    String terms = SaleProduct.terms("EUR", Api.PRICE + priceChanges.size());
    sendUntilFinal(product.put(terms)).assertStatus(200);
    priceChanges.add(new Span(begin, System.nanoTime()));
  }

  private void cancel(Api node, Purchase order) {
    long begin = System.nanoTime();
    sendUntilFinal(node.cancel(order.response().orderId())).assertStatus(200);
    cancellations.add(new Span(begin, System.nanoTime()));
  }

  private void pay(Api node, Purchase order) {
    Settlement payment = Settlement.of(order.response().orderId()).withAmount(totalOf(order));
    sendUntilFinal(node.pay(payment)).assertStatus(201);
    payments.incrementAndGet();
  }

  private static int totalOf(Purchase order) {
    return order.response().json().getInt("totalMinor");
  }

  private void assertNotOversold(long moment, List<Purchase> placed) {
    long surelyTaken = placed.stream().filter(order -> order.span().end() <= moment).count();
    long perhapsReturned = cancellations.stream().filter(span -> span.begin() <= moment).count();
    assertThat(surelyTaken - perhapsReturned).as("units taken").isLessThanOrEqualTo(UNITS);
  }

  private void assertSoldOut(Span rejection, List<Purchase> placed) {
    long perhapsTaken =
        placed.stream().filter(order -> order.span().begin() <= rejection.end()).count();
    long surelyReturned =
        cancellations.stream().filter(span -> span.end() <= rejection.begin()).count();
    assertThat(perhapsTaken - surelyReturned)
        .as("units taken while a buyer was told that none is left")
        .isGreaterThanOrEqualTo(UNITS);
  }

  /** The response, the order's row, its line and its events have a price that was in force. */
  private synchronized void assertOnePriceEach(List<Purchase> placed) {
    Map<String, Integer> prices = new HashMap<>();
    for (Purchase order : placed) {
      JsonObject line = order.response().json().getJsonArray("lines").getJsonObject(0);
      assertThat(line.getInt("unitPriceMinor")).isEqualTo(totalOf(order));
      int change = (int) (totalOf(order) - Api.PRICE);
      assertThat(priceChanges.get(change).begin()).isLessThan(order.span().end());
      if (change + 1 < priceChanges.size()) {
        assertThat(priceChanges.get(change + 1).end()).isGreaterThan(order.span().begin());
      }
      prices.put(order.response().orderId(), totalOf(order));
    }
    assertThat(Set.copyOf(prices.values())).hasSizeGreaterThan(30);
    List<String> expected =
        prices.entrySet().stream()
            .map(order -> "%1$s %2$d %2$d %2$d".formatted(order.getKey(), order.getValue()))
            .toList();
    String storedSql =
        """
        SELECT DISTINCT concat_ws(' ', o.id, o.total_minor, l.unit_price_minor, substring(e.payload from '"totalMinor":(\\d+)'))
        FROM customer_order o JOIN order_line l ON l.order_id = o.id JOIN outbox e ON e.stream = o.id
        WHERE o.tenant = ?""";
    assertThat(rows.run(storedSql, tenant)).containsExactlyInAnyOrderElementsOf(expected);
  }
}
