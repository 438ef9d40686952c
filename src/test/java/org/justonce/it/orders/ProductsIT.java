package org.justonce.it.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests the API for products and stock movements. */
class ProductsIT {

  private static final String PRODUCTS = "/api/v1/products";
  private static final String TEA_JSON =
      "{\"name\":\"Green tea\",\"currency\":\"EUR\",\"priceMinor\":490}";

  private final String sku = "tea-" + UUID.randomUUID();
  private final Site app;
  private final Api shop;
  private final Api operator;

  ProductsIT(TestBed bed) {
    this.app = bed.onPostgres();
    this.shop = app.acme();
    this.operator = app.as(Api.OPERATOR);
  }

  private Call put(String name, String json) {
    return operator
        .call("PUT", PRODUCTS + "/" + name, json.getBytes(StandardCharsets.UTF_8))
        .header("Content-Type", "application/json");
  }

  private Call moveStock(int quantity, String reference) {
    return operator.post(
        PRODUCTS + "/" + sku + "/stock-movements",
        "{\"quantity\":%d,\"reference\":\"%s\"}".formatted(quantity, reference));
  }

  private void createWithStock(int units) {
    assertThat(put(sku, TEA_JSON).send().status()).isEqualTo(201);
    assertThat(moveStock(units, "first").send().status()).isEqualTo(201);
  }

  private JsonObject product() {
    return shop.get(PRODUCTS + "/" + sku).send().json();
  }

  private String stock() {
    JsonObject product = product();
    return "%s available, %s reserved, %s sold"
        .formatted(product.get("available"), product.get("reserved"), product.get("sold"));
  }

  @Test
  void aProductIsCreatedStockedAndSold() {
    Answer creation = put(sku, TEA_JSON).send();
    assertThat(creation.status()).isEqualTo(201);
    assertThat(creation.header("Location")).contains(PRODUCTS + "/" + sku);
    assertThat(creation.json().getString("name")).isEqualTo("Green tea");
    assertThat(shop.order(sku, 1).send().summary()).isEqualTo("409 insufficient-inventory");

    Answer movement = moveStock(10, "delivery-17").send();
    assertThat(movement.status()).isEqualTo(201);
    assertThat(movement.json().getInt("available")).isEqualTo(10);
    Answer order = shop.order(sku, 3).send();
    assertThat(order.json().getInt("totalMinor")).isEqualTo(1470);
    assertThat(stock()).isEqualTo("7 available, 3 reserved, 0 sold");

    shop.pay(new Settlement("test", "ref-" + sku, order.orderId(), 1470, "EUR")).send();
    assertThat(stock()).isEqualTo("7 available, 0 reserved, 3 sold");
    shop.cancel(shop.order(sku, 2).send().orderId()).send();
    assertThat(stock()).isEqualTo("7 available, 0 reserved, 3 sold");
  }

  @Test
  void ordersKeepThePriceAtWhichTheyWerePlaced() {
    createWithStock(10);
    String order = shop.order(sku, 1).send().orderId();
    assertThat(put(sku, TEA_JSON.replace("490", "520")).send().status()).isEqualTo(200);
    assertThat(shop.get(Api.ORDERS + "/" + order).send().json().getInt("totalMinor"))
        .isEqualTo(490);
    assertThat(shop.order(sku, 1).send().json().getInt("totalMinor")).isEqualTo(520);
  }

  @Test
  void theCurrencyCanChangeOnlyWithoutUnpaidOrders() {
    createWithStock(10);
    String order = shop.order(sku, 1).send().orderId();
    String inDollars = TEA_JSON.replace("EUR", "usd");
    assertThat(put(sku, inDollars).send().summary()).isEqualTo("409 product-currency-in-use");
    shop.cancel(order).send();
    assertThat(put(sku, inDollars).send().json().getString("currency")).isEqualTo("USD");
  }

  @Test
  void aWithdrawnProductIsNotSoldUntilItIsPutAgain() {
    createWithStock(10);
    String order = shop.order(sku, 1).send().orderId();
    for (int i = 0; i < 2; i++) {
      Answer withdrawn = operator.call("DELETE", PRODUCTS + "/" + sku, null).send();
      assertThat(withdrawn.json().getBoolean("withdrawn")).isTrue();
    }
    Answer rejected = shop.order(sku, 1).send();
    assertThat(rejected.summary()).isEqualTo("422 unknown-sku");
    assertThat(rejected.json().getString("detail")).contains("not sold any more");
    assertThat(shop.pay(new Settlement("test", "w-" + sku, order, 490, "EUR")).send().status())
        .isEqualTo(201);
    assertThat(put(sku, TEA_JSON).send().json().getBoolean("withdrawn")).isFalse();
    assertThat(shop.order(sku, 1).send().status()).isEqualTo(201);
  }

  @Test
  void aMovementIsDeduplicatedByReferenceAcrossKeys() {
    createWithStock(5);
    Answer first = moveStock(20, "delivery-1").key("k1-" + sku).send();
    Answer duplicate = moveStock(20, "delivery-1").key("k2-" + sku).send();
    assertThat(first.status()).isEqualTo(201);
    assertThat(duplicate.status()).isEqualTo(200);
    assertThat(duplicate.json()).isEqualTo(first.json());
    assertThat(moveStock(21, "delivery-1").send().summary())
        .isEqualTo("409 movement-reference-used");
    assertThat(stock()).startsWith("25 available");
  }

  @Test
  void theStockNeverBecomesNegative() {
    createWithStock(5);
    Answer rejected = moveStock(-6, "broken").send();
    assertThat(rejected.summary()).isEqualTo("409 insufficient-inventory");
    assertThat(rejected.json().getString("detail")).contains("5");
    assertThat(moveStock(-5, "broken").send().status()).isEqualTo(201);
    assertThat(stock()).startsWith("0 available");
  }

  /** The limit leaves room for reserved units to return to stock without an overflow. */
  @Test
  void theStockIsLimitedToABillionUnits() {
    createWithStock(1);
    assertThat(moveStock(1_000_000_000, "all").send().summary()).isEqualTo("422 validation-failed");
    assertThat(moveStock(999_999_999, "more").send().status()).isEqualTo(201);
  }

  @Test
  void concurrentIdenticalMovementsAreAppliedOnce() throws Exception {
    createWithStock(1);
    List<Answer> responses =
        runConcurrently(
            12, i -> moveStock(10, "delivery").key(i + "-" + sku).sendWhileBusyAsync().join());
    assertThat(responses).extracting(Answer::status).containsOnly(200, 201);
    assertThat(responses).filteredOn(response -> response.status() == 201).hasSize(1);
    assertThat(stock()).startsWith("11 available");
  }

  @Test
  void concurrentPutsCreateTheProductOnce() throws Exception {
    List<Answer> responses =
        runConcurrently(12, i -> put(sku, TEA_JSON).sendWhileBusyAsync().join());
    assertThat(responses).extracting(Answer::status).containsOnly(200, 201);
    assertThat(responses).filteredOn(response -> response.status() == 201).hasSize(1);
  }

  private interface IndexedCall<T> {
    T call(int number);
  }

  private static <T> List<T> runConcurrently(int callers, IndexedCall<T> call) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(callers);
    try {
      List<Callable<T>> calls =
          IntStream.range(0, callers).<Callable<T>>mapToObj(i -> () -> call.call(i)).toList();
      List<T> results = new ArrayList<>();
      for (Future<T> result : threads.invokeAll(calls)) {
        results.add(result.get());
      }
      return results;
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  void productsAreFoundByAPartOfTheirSkuOrName() {
    createWithStock(1);
    String found =
        shop.get(PRODUCTS + "?search=" + sku.substring(4).toUpperCase(Locale.ROOT)).send().text();
    assertThat(found).contains("\"sku\":\"" + sku + "\"");
    operator.call("DELETE", PRODUCTS + "/" + sku, null).send();
    assertThat(listedSkus("search=" + sku + "&withdrawn=false")).isEmpty();
    assertThat(listedSkus("search=" + sku + "&withdrawn=true")).hasSize(1);
    assertThat(shop.get(PRODUCTS + "?withdrawn=yes").send().summary())
        .isEqualTo("400 invalid-parameter");
  }

  private List<String> listedSkus(String query) {
    return shop.get(PRODUCTS + "?" + query).send().json().getJsonArray("items").stream()
        .map(item -> item.asJsonObject().getString("sku"))
        .toList();
  }

  @Test
  void theListComesInPages() {
    List<String> skus = IntStream.range(0, 5).mapToObj(i -> sku + "-" + i).toList();
    skus.forEach(name -> assertThat(put(name, TEA_JSON).send().status()).isEqualTo(201));
    List<String> seen = new ArrayList<>();
    String next = PRODUCTS + "?limit=2&search=" + sku;
    while (next != null) {
      Answer page = shop.get(next).send();
      page.json()
          .getJsonArray("items")
          .forEach(item -> seen.add(item.asJsonObject().getString("sku")));
      next = page.header("Link").map(link -> link.substring(1, link.indexOf('>'))).orElse(null);
    }
    assertThat(seen).isEqualTo(skus);
  }

  @Test
  void movementsAreListedNewestFirst() {
    createWithStock(5);
    moveStock(-1, "broken").send();
    Answer page = operator.get(PRODUCTS + "/" + sku + "/stock-movements?limit=1").send();
    assertThat(page.text()).contains("\"reference\":\"broken\"", "\"quantity\":-1");
    String next = page.header("Link").orElseThrow();
    assertThat(operator.get(next.substring(1, next.indexOf('>'))).send().text())
        .contains("\"reference\":\"first\"");
  }

  /** The server strips matrix parameters, so the remaining path would name another product. */
  @Test
  void aBareSemicolonInThePathChangesNoOtherProduct() {
    createWithStock(5);
    JsonObject before = product();
    String pathWithSemicolon = PRODUCTS + "/" + sku + ";large";
    assertThat(put(sku + ";large", TEA_JSON.replace("490", "9900")).send().summary())
        .isEqualTo("400 invalid-parameter");
    assertThat(operator.call("DELETE", pathWithSemicolon, null).send().summary())
        .isEqualTo("400 invalid-parameter");
    assertThat(
            operator
                .post(
                    pathWithSemicolon + "/stock-movements", "{\"quantity\":7,\"reference\":\"x\"}")
                .send()
                .summary())
        .isEqualTo("400 invalid-parameter");
    assertThat(product()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a%20b", "%C3%A9clair", "a/b", "a+b", "a%25b", "a%3Bb", "a%3Fb"})
  void aSkuMayHoldAnyPrintableText(String encoded) {
    String name = encoded + "-" + UUID.randomUUID();
    Answer creation = put(name, TEA_JSON).send();
    assertThat(creation.status()).as(creation.text()).isEqualTo(201);
    assertThat(shop.get(creation.header("Location").orElseThrow()).send().json())
        .isEqualTo(creation.json());
  }

  /** Generated clients encode a SKU in this way. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "_/b",
        "_\\b",
        "_/b#c",
        "_%2Fb",
        "_;b",
        "_+ b",
        "_/../b",
        "./_",
        "/_",
        "_/",
        "_/stock-movements"
      })
  void aSkuEncodedAsOnePathSegmentAddressesTheRightProduct(String template) {
    String name = template.replace("_", sku);
    String segment = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    String path = PRODUCTS + "/" + segment;

    Answer creation = put(segment, TEA_JSON).key(sku).send();

    assertThat(creation.status()).as(creation.text()).isEqualTo(201);
    assertThat(creation.json().getString("sku")).isEqualTo(name);
    assertThat(put(segment, TEA_JSON).key(sku).send().isReplay()).isTrue();
    String location = URI.create(creation.header("Location").orElseThrow()).normalize().toString();
    assertThat(shop.get(location).send().json()).isEqualTo(creation.json());
    for (String reference : List.of("a", "b")) {
      operator
          .post(path + "/stock-movements", "{\"quantity\":2,\"reference\":\"" + reference + "\"}")
          .send();
    }
    assertThat(shop.get(path).send().json().getInt("available")).isEqualTo(4);
    String next =
        operator.get(path + "/stock-movements?limit=1").send().header("Link").orElseThrow();
    assertThat(next).startsWith("<" + path + "/stock-movements?");
    assertThat(operator.call("DELETE", path, null).send().json().getString("sku")).isEqualTo(name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{}                                                      | name required",
        "{'name':'x','currency':'EUR','priceMinor':-1}           | priceMinor range",
        "{'name':'x','currency':'EUR','priceMinor':1.5}          | priceMinor wrong-type",
        "{'name':'x','currency':'XXX','priceMinor':1}            | currency unknown-currency",
        "{'name':'','currency':'EUR','priceMinor':1}             | name length",
        "{'name':'x','currency':'EUR','priceMinor':1,'stock':3}  | stock unknown-member"
      })
  void anInvalidProductIsRejected(String json, String error) {
    Answer response = put(sku, json.replace('\'', '"')).send();
    assertThat(response.summary()).isEqualTo("422 validation-failed");
    JsonObject first = response.json().getJsonArray("errors").getJsonObject(0);
    assertThat(first.getString("field") + " " + first.getString("code")).isEqualTo(error);
  }

  @Test
  void anUnknownProductIsNotFound() {
    String path = PRODUCTS + "/" + sku;
    assertThat(shop.get(path).send().summary()).isEqualTo("404 product-not-found");
    assertThat(operator.call("DELETE", path, null).send().summary())
        .isEqualTo("404 product-not-found");
    assertThat(moveStock(1, "x").send().summary()).isEqualTo("404 product-not-found");
    assertThat(operator.get(path + "/stock-movements").send().summary())
        .isEqualTo("404 product-not-found");
  }

  /** Before the products API existed, operators inserted products by SQL. */
  @Test
  @Tag("landing")
  void aProductInsertedBySqlHasCorrectStockFigures() {
    app.rows()
        .run(
            "INSERT INTO product (sku, currency, price_minor, available) VALUES (?, 'EUR', 100, 9)",
            sku);
    String order = shop.order(sku, 2).send().orderId();
    assertThat(stock()).isEqualTo("7 available, 2 reserved, 0 sold");
    await("the server has computed the product's opening stock")
        .until(
            () ->
                app.rows()
                        .count(
                            "SELECT COUNT(*) FROM product WHERE opening IS NOT NULL AND sku = ?",
                            sku)
                    == 1);
    shop.pay(new Settlement("test", "sql-" + sku, order, 200, "EUR")).send();
    assertThat(stock()).isEqualTo("7 available, 0 reserved, 2 sold");
  }

  @Test
  void stockFiguresStayConsistentDuringConcurrentOrders() throws Exception {
    createWithStock(1000);
    AtomicBoolean shouldStop = new AtomicBoolean();
    ExecutorService threads = Executors.newFixedThreadPool(4);
    try {
      List<Future<?>> shoppers =
          IntStream.range(0, 3)
              .<Future<?>>mapToObj(i -> threads.submit(() -> orderUntil(shouldStop)))
              .toList();
      for (int i = 0; i < 100; i++) {
        JsonObject seen = product();
        assertThat(seen.getInt("available") + seen.getInt("reserved") + seen.getInt("sold"))
            .as(seen.toString())
            .isEqualTo(1000);
      }
      shouldStop.set(true);
      for (Future<?> shopper : shoppers) {
        shopper.get();
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(product().getInt("sold")).isPositive();
  }

  /** Places orders until the flag is set, and alternately pays and cancels them. */
  private void orderUntil(AtomicBoolean shouldStop) {
    for (int i = 0; !shouldStop.get(); i++) {
      String order = shop.order(sku, 1).send().orderId();
      if (i % 2 == 0) {
        shop.pay(new Settlement("test", "r-" + order, order, 490, "EUR")).send();
      } else {
        shop.cancel(order).send();
      }
    }
  }
}
