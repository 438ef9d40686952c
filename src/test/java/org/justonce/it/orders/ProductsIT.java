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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Products and their stock, as a shop and those who fill its shelves see them. */
@ExtendWith(TestBedExtension.class)
class ProductsIT {

  private static final String PRODUCTS = "/api/v1/products";
  private static final String TEA =
      "{\"name\":\"Green tea\",\"currency\":\"EUR\",\"priceMinor\":490}";

  private final String sku = "tea-" + UUID.randomUUID();
  private final Site site;
  private final Api shop;
  private final Api shelves;

  ProductsIT(TestBed bed) {
    this.site = bed.onPostgres();
    this.shop = site.acme();
    this.shelves = site.as(Api.OPERATOR);
  }

  private Call put(String name, String json) {
    return shelves
        .call("PUT", PRODUCTS + "/" + name, json.getBytes(StandardCharsets.UTF_8))
        .header("Content-Type", "application/json");
  }

  private Call move(int quantity, String reference) {
    return shelves.post(
        PRODUCTS + "/" + sku + "/stock-movements",
        "{\"quantity\":%d,\"reference\":\"%s\"}".formatted(quantity, reference));
  }

  private void filled(int pieces) {
    assertThat(put(sku, TEA).send().status()).isEqualTo(201);
    assertThat(move(pieces, "first").send().status()).isEqualTo(201);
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
  void aProductIsMadeFilledAndSold() {
    Answer made = put(sku, TEA).send();
    assertThat(made.status()).isEqualTo(201);
    assertThat(made.header("Location")).contains(PRODUCTS + "/" + sku);
    assertThat(made.json().getString("name")).isEqualTo("Green tea");
    assertThat(shop.order(sku, 1).send().summary()).isEqualTo("409 insufficient-inventory");

    Answer moved = move(10, "delivery-17").send();
    assertThat(moved.status()).isEqualTo(201);
    assertThat(moved.json().getInt("available")).isEqualTo(10);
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
    filled(10);
    String order = shop.order(sku, 1).send().orderId();
    assertThat(put(sku, TEA.replace("490", "520")).send().status()).isEqualTo(200);
    assertThat(shop.get(Api.ORDERS + "/" + order).send().json().getInt("totalMinor"))
        .isEqualTo(490);
    assertThat(shop.order(sku, 1).send().json().getInt("totalMinor")).isEqualTo(520);
  }

  @Test
  void theCurrencyChangesWhenNoOrderWaitsInIt() {
    filled(10);
    String order = shop.order(sku, 1).send().orderId();
    String inDollars = TEA.replace("EUR", "usd");
    assertThat(put(sku, inDollars).send().summary()).isEqualTo("409 product-currency-in-use");
    shop.cancel(order).send();
    assertThat(put(sku, inDollars).send().json().getString("currency")).isEqualTo("USD");
  }

  @Test
  void aWithdrawnProductIsNotSoldUntilItIsPutAgain() {
    filled(10);
    String order = shop.order(sku, 1).send().orderId();
    for (int i = 0; i < 2; i++) {
      Answer withdrawn = shelves.call("DELETE", PRODUCTS + "/" + sku, null).send();
      assertThat(withdrawn.json().getBoolean("withdrawn")).isTrue();
    }
    Answer refused = shop.order(sku, 1).send();
    assertThat(refused.summary()).isEqualTo("422 unknown-sku");
    assertThat(refused.json().getString("detail")).contains("not sold any more");
    assertThat(shop.pay(new Settlement("test", "w-" + sku, order, 490, "EUR")).send().status())
        .isEqualTo(201);
    assertThat(put(sku, TEA).send().json().getBoolean("withdrawn")).isFalse();
    assertThat(shop.order(sku, 1).send().status()).isEqualTo(201);
  }

  @Test
  void aMovementCountsOnceWhateverItsKey() {
    filled(5);
    Answer first = move(20, "delivery-1").key("k1-" + sku).send();
    Answer again = move(20, "delivery-1").key("k2-" + sku).send();
    assertThat(first.status()).isEqualTo(201);
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.json()).isEqualTo(first.json());
    assertThat(move(21, "delivery-1").send().summary()).isEqualTo("409 movement-reference-used");
    assertThat(stock()).startsWith("25 available");
  }

  @Test
  void theStockNeverFallsBelowNothing() {
    filled(5);
    Answer refused = move(-6, "broken").send();
    assertThat(refused.summary()).isEqualTo("409 insufficient-inventory");
    assertThat(refused.json().getString("detail")).contains("5");
    assertThat(move(-5, "broken").send().status()).isEqualTo(201);
    assertThat(stock()).startsWith("0 available");
  }

  /** So that reserved pieces can always come back. */
  @Test
  void aShelfHoldsABillionPieces() {
    filled(1);
    assertThat(move(1_000_000_000, "all").send().summary()).isEqualTo("422 validation-failed");
    assertThat(move(999_999_999, "more").send().status()).isEqualTo(201);
  }

  @Test
  void oneOfManyEqualMovementsAtOnceCounts() throws Exception {
    filled(1);
    List<Answer> answers =
        atOnce(12, i -> move(10, "delivery").key(i + "-" + sku).sendWhileBusyAsync().join());
    assertThat(answers).extracting(Answer::status).containsOnly(200, 201);
    assertThat(answers).filteredOn(answer -> answer.status() == 201).hasSize(1);
    assertThat(stock()).startsWith("11 available");
  }

  @Test
  void oneOfManyWhoMakeAProductMakesIt() throws Exception {
    List<Answer> answers = atOnce(12, i -> put(sku, TEA).sendWhileBusyAsync().join());
    assertThat(answers).extracting(Answer::status).containsOnly(200, 201);
    assertThat(answers).filteredOn(answer -> answer.status() == 201).hasSize(1);
  }

  private interface Numbered<T> {
    T call(int number);
  }

  private static <T> List<T> atOnce(int callers, Numbered<T> call) throws Exception {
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
    filled(1);
    String found =
        shop.get(PRODUCTS + "?search=" + sku.substring(4).toUpperCase(Locale.ROOT)).send().text();
    assertThat(found).contains("\"sku\":\"" + sku + "\"");
    shelves.call("DELETE", PRODUCTS + "/" + sku, null).send();
    assertThat(items("search=" + sku + "&withdrawn=false")).isEmpty();
    assertThat(items("search=" + sku + "&withdrawn=true")).hasSize(1);
    assertThat(shop.get(PRODUCTS + "?withdrawn=yes").send().summary())
        .isEqualTo("400 invalid-parameter");
  }

  private List<String> items(String query) {
    return shop.get(PRODUCTS + "?" + query).send().json().getJsonArray("items").stream()
        .map(item -> item.asJsonObject().getString("sku"))
        .toList();
  }

  @Test
  void theListComesInPages() {
    List<String> skus = IntStream.range(0, 5).mapToObj(i -> sku + "-" + i).toList();
    skus.forEach(name -> assertThat(put(name, TEA).send().status()).isEqualTo(201));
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
    filled(5);
    move(-1, "broken").send();
    Answer page = shelves.get(PRODUCTS + "/" + sku + "/stock-movements?limit=1").send();
    assertThat(page.text()).contains("\"reference\":\"broken\"", "\"quantity\":-1");
    String next = page.header("Link").orElseThrow();
    assertThat(shelves.get(next.substring(1, next.indexOf('>'))).send().text())
        .contains("\"reference\":\"first\"");
  }

  /** The server cuts it off, and the rest is another product. */
  @Test
  void aBareSemicolonInThePathChangesNoOtherProduct() {
    filled(5);
    JsonObject before = product();
    String cut = PRODUCTS + "/" + sku + ";large";
    assertThat(put(sku + ";large", TEA.replace("490", "9900")).send().summary())
        .isEqualTo("400 invalid-parameter");
    assertThat(shelves.call("DELETE", cut, null).send().summary())
        .isEqualTo("400 invalid-parameter");
    assertThat(
            shelves
                .post(cut + "/stock-movements", "{\"quantity\":7,\"reference\":\"x\"}")
                .send()
                .summary())
        .isEqualTo("400 invalid-parameter");
    assertThat(product()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a%20b", "%C3%A9clair", "a/b", "a+b", "a%25b", "a%3Bb", "a%3Fb"})
  void aSkuMayHoldAnyPrintableText(String encoded) {
    String name = encoded + "-" + UUID.randomUUID();
    Answer made = put(name, TEA).send();
    assertThat(made.status()).as(made.text()).isEqualTo(201);
    assertThat(shop.get(made.header("Location").orElseThrow()).send().json())
        .isEqualTo(made.json());
  }

  /** As generated clients send it. */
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
  void aSkuThatIsEncodedAsOneSegmentNamesItsOwnProduct(String form) {
    String name = form.replace("_", sku);
    String segment = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    String path = PRODUCTS + "/" + segment;

    Answer made = put(segment, TEA).key(sku).send();

    if (segment.contains("%5C") && ServerKind.ofThisRun() == ServerKind.PAYARA) {
      assertThat(made.status()).as("Payara rejects it before the application").isEqualTo(400);
      return;
    }
    assertThat(made.status()).as(made.text()).isEqualTo(201);
    assertThat(made.json().getString("sku")).isEqualTo(name);
    assertThat(put(segment, TEA).key(sku).send().isReplay()).isTrue();
    String location = URI.create(made.header("Location").orElseThrow()).normalize().toString();
    assertThat(shop.get(location).send().json()).isEqualTo(made.json());
    for (String reference : List.of("a", "b")) {
      shelves
          .post(path + "/stock-movements", "{\"quantity\":2,\"reference\":\"" + reference + "\"}")
          .send();
    }
    assertThat(shop.get(path).send().json().getInt("available")).isEqualTo(4);
    String next =
        shelves.get(path + "/stock-movements?limit=1").send().header("Link").orElseThrow();
    assertThat(next).startsWith("<" + path + "/stock-movements?");
    assertThat(shelves.call("DELETE", path, null).send().json().getString("sku")).isEqualTo(name);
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
  void aWrongProductIsRefused(String json, String error) {
    Answer answer = put(sku, json.replace('\'', '"')).send();
    assertThat(answer.summary()).isEqualTo("422 validation-failed");
    JsonObject first = answer.json().getJsonArray("errors").getJsonObject(0);
    assertThat(first.getString("field") + " " + first.getString("code")).isEqualTo(error);
  }

  @Test
  void whatIsNotThereIsNotFound() {
    String path = PRODUCTS + "/" + sku;
    assertThat(shop.get(path).send().summary()).isEqualTo("404 product-not-found");
    assertThat(shelves.call("DELETE", path, null).send().summary())
        .isEqualTo("404 product-not-found");
    assertThat(move(1, "x").send().summary()).isEqualTo("404 product-not-found");
    assertThat(shelves.get(path + "/stock-movements").send().summary())
        .isEqualTo("404 product-not-found");
  }

  /** As those were made who had no API for it. */
  @Test
  void aProductThatWasInsertedBySqlIsCountedRightly() {
    site.rows()
        .run(
            "INSERT INTO product (sku, currency, price_minor, available) VALUES (?, 'EUR', 100, 9)",
            sku);
    String order = shop.order(sku, 2).send().orderId();
    assertThat(stock()).isEqualTo("7 available, 2 reserved, 0 sold");
    await("it is counted")
        .until(
            () ->
                site.rows()
                        .count(
                            "SELECT COUNT(*) FROM product WHERE opening IS NOT NULL AND sku = ?",
                            sku)
                    == 1);
    shop.pay(new Settlement("test", "sql-" + sku, order, 200, "EUR")).send();
    assertThat(stock()).isEqualTo("7 available, 0 reserved, 2 sold");
  }

  @Test
  void thePiecesAddUpAtEachMomentWhileOrdersComeAndGo() throws Exception {
    filled(1000);
    AtomicBoolean isOver = new AtomicBoolean();
    ExecutorService threads = Executors.newFixedThreadPool(4);
    try {
      List<Future<?>> shoppers =
          IntStream.range(0, 3)
              .<Future<?>>mapToObj(i -> threads.submit(() -> orderUntil(isOver)))
              .toList();
      for (int i = 0; i < 100; i++) {
        JsonObject seen = product();
        assertThat(seen.getInt("available") + seen.getInt("reserved") + seen.getInt("sold"))
            .as(seen.toString())
            .isEqualTo(1000);
      }
      isOver.set(true);
      for (Future<?> shopper : shoppers) {
        shopper.get();
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(product().getInt("sold")).isPositive();
  }

  /** Every other order is cancelled, the others are paid. */
  private void orderUntil(AtomicBoolean isOver) {
    for (int i = 0; !isOver.get(); i++) {
      String order = shop.order(sku, 1).send().orderId();
      if (i % 2 == 0) {
        shop.pay(new Settlement("test", "r-" + order, order, 490, "EUR")).send();
      } else {
        shop.cancel(order).send();
      }
    }
  }
}
