package org.justonce.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.order.TestedOrders.TENANT;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.business.TenantScope;
import org.justonce.catalogue.Product;
import org.justonce.catalogue.PutProduct;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.OnEachDatabase.BeforeDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.command.PlaceOrder;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.FieldError;
import org.justonce.platform.ProblemException;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundResult;
import org.justonce.sql.StoredInstant;

/** Tests invoices, which reserve no stock: their lines have no product, or an untracked one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class InvoicesTest {
  private static final String SERVICE_LINE =
      "{'name':'Consulting','quantity':3,'unitPriceMinor':5000}";
  private TestedOrders shop;
  private String id; // A random value per test, used as a SKU or a reference.

  @BeforeDatabase
  void createServices(TestDatabase database) {
    shop = new TestedOrders(database);
  }

  @BeforeEach
  void chooseId() {
    id = UUID.randomUUID().toString();
  }

  private PlaceResult place(String fields, String... lines) {
    String json = "{'currency':'EUR',%s'lines':[%s]}".formatted(fields, String.join(",", lines));
    return shop.orders.place(TENANT, PlaceOrder.read(new RequestDocument(TestedOrders.json(json))));
  }

  private String placeAndGetId(String... lines) {
    return ((PlaceResult.Placed) place("", lines)).order().id();
  }

  private static String line(String sku, int quantity) {
    return "{'sku':'%s','quantity':%d}".formatted(sku, quantity);
  }

  private void setStockTracking(String sku, Boolean isTracked) {
    shop.transactions.commit(
        () -> shop.stock.catalogue().put(new PutProduct(sku, "Download", "EUR", 100, isTracked)));
  }

  @Test
  void aMixedOrderIsPaidAndRefundedAndOnlyTrackedUnitsReturn() {
    String tea = shop.createProduct(10);
    setStockTracking(id, false);
    String order = placeAndGetId(SERVICE_LINE, line(tea, 2), line(id, 7), SERVICE_LINE);

    shop.orders.markPaid(
        TenantScope.ALL, new PaymentFact("bank", id, order, 30_900, "EUR"), Arrival.byApi());
    RefundResult refund =
        shop.refunds.request(
            TenantScope.of(TENANT),
            order,
            new RefundOrder(
                5200, null, id, List.of(new PlaceOrder.Line(tea, 1), new PlaceOrder.Line(id, 1))),
            Arrival.byApi());

    assertThat(refund).isInstanceOf(RefundResult.Accepted.class);
    assertThat(shop.eventTypes(order)).containsExactly("order.placed", "order.paid");
    assertThat(shop.orderJson(order).getValue("/lines/0"))
        .isEqualTo(TestedOrders.json(SERVICE_LINE.replace("}", ",'returnedQuantity':0}")));
    assertThat(shop.orderJson(order).getValue("/lines/2/sku")).isEqualTo(Json.createValue(id));
    assertThat(List.of(shop.availableUnits(tea), shop.availableUnits(id))).containsExactly(9L, 0L);
  }

  @Test
  void aCancellationReleasesItsReservationEvenIfStockTrackingHasChanged() {
    String sku = shop.createProduct(10);
    String reservingOrder = placeAndGetId(line(sku, 2), SERVICE_LINE);
    setStockTracking(sku, false);
    setStockTracking(sku, null);
    String untrackedOrder = placeAndGetId(line(sku, 500));

    shop.orders.cancel(TenantScope.of(TENANT), reservingOrder, Arrival.byApi());
    setStockTracking(sku, true);
    shop.orders.cancel(TenantScope.of(TENANT), untrackedOrder, Arrival.byApi());

    assertThat(shop.availableUnits(sku)).isEqualTo(10);
  }

  @Test
  void anOrderDoesNotLockAnUntrackedProduct() {
    setStockTracking(id, false);
    try (Rivals threads = new Rivals()) {
      Map<String, Product> locked =
          shop.transactions.commit(
              () -> {
                placeAndGetId(line(id, 1));
                return Rivals.result(
                    threads.start(
                        () ->
                            shop.transactions.commit(
                                () -> {
                                  shop.stock.inventory().lock(List.of(id));
                                  return shop.stock.inventory().read(List.of(id));
                                })));
              });
      assertThat(locked).containsKey(id);
    }
  }

  @RepeatedTest(5)
  void concurrentInvoicesWithOneReferenceCreateOneOrder() {
    String reference = "'reference':'" + id + "',";
    try (Rivals threads = new Rivals()) {
      assertThat(threads.race(6, () -> place(reference, SERVICE_LINE).getClass().getSimpleName()))
          .containsOnly("Placed", "PlacedBefore")
          .containsOnlyOnce("Placed");
    }
    assertThat(
            List.of(
                place(reference, SERVICE_LINE, SERVICE_LINE),
                place(reference, SERVICE_LINE.replace("5000", "5001"))))
        .hasOnlyElementsOfType(PlaceResult.Refused.class);
  }

  @Test
  void onlyAnOrderThatReservesNoStockMayStayUnpaidForMonths() {
    JsonObject invoice = shop.orderJson(placeAndGetId(SERVICE_LINE));

    assertThat(
            Duration.between(
                Instant.parse(invoice.getString("createdAt")),
                Instant.parse(invoice.getString("expiresAt"))))
        .hasDays(90);
    assertThat(place(expiresIn(89), SERVICE_LINE)).isInstanceOf(PlaceResult.Placed.class);
    assertThat(place(expiresIn(91), SERVICE_LINE)).isInstanceOf(PlaceResult.Invalid.class);
    assertThat(place(expiresIn(15), SERVICE_LINE, line(shop.createProduct(1), 1)))
        .isInstanceOf(PlaceResult.Invalid.class);
  }

  private static String expiresIn(int days) {
    return "'expiresAt':'" + StoredInstant.now().plus(Duration.ofDays(days)) + "',";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'name':'x'|unitPriceMinor",
        "'unitPriceMinor':1|name",
        "'name':'','unitPriceMinor':1|name",
        "'name':'x','unitPriceMinor':-1|unitPriceMinor",
        "'sku':'x','unitPriceMinor':1|unitPriceMinor",
        "'sku':null|sku"
      })
  void aLineHasASkuOrNameAndPrice(String fields, String invalidField) {
    assertThatThrownBy(() -> place("", "{'quantity':1," + fields + "}"))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e ->
                assertThat(e.problem().errors())
                    .extracting(FieldError::field)
                    .containsExactly("lines[0]." + invalidField));
  }
}
