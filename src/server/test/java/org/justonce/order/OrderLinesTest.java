package org.justonce.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.business.TenantScope;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.OnEachDatabase.BeforeDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.query.OrderFilters;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.Database;
import org.justonce.refund.RefundOrder;

/** Tests what an order's lines say was bought and returned, and which lines cannot be served. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class OrderLinesTest {

  private TestDatabase database;
  private TestedOrders shop;
  private OrderReader reader;
  private String tenant;
  private String mug;
  private String tea;

  @BeforeDatabase
  void createServices(TestDatabase database) {
    this.database = database;
    shop = new TestedOrders(database);
    reader = new OrderReader(database.dataSource());
  }

  @BeforeEach
  void createProducts() {
    tenant = UUID.randomUUID().toString();
    mug = shop.createProduct(5);
    tea = shop.createProduct(1);
    execute("UPDATE product SET name = 'Mug' WHERE sku = ?", mug);
  }

  private void execute(String sql, Object... values) {
    shop.transactions.commit(() -> shop.transactions.database.execute(sql, values));
  }

  private PlaceResult place(String lines) {
    String body = "{'currency':'EUR','reference':'W-1','lines':[" + lines + "]}";
    return shop.orders.place(tenant, PlaceOrder.read(new RequestDocument(TestedOrders.json(body))));
  }

  private static String line(String sku, int quantity) {
    return "{'sku':'%s','quantity':%d}".formatted(sku, quantity);
  }

  private PlaceResult placeMugsTeaAndWrapping() {
    return place(
        line(mug, 3) + "," + line(tea, 1) + ",{'name':'Wrapping','quantity':1,'unitPriceMinor':0}");
  }

  private OrderView newOrder() {
    return ((PlaceResult.Placed) placeMugsTeaAndWrapping()).order();
  }

  private OrderView pay(String id) {
    PaymentFact payment = new PaymentFact("demo", id, id, 400, "EUR");
    PaymentResult result = shop.orders.markPaid(TenantScope.ALL, payment, Arrival.byApi());
    return result instanceof PaymentResult.AlreadyPaid repeated
        ? repeated.order()
        : ((PaymentResult.Applied) result).order().orElseThrow();
  }

  private void giveBack(String id, String reference, long amountMinor, PlaceOrder.Line... lines) {
    RefundOrder refund = new RefundOrder(amountMinor, null, reference, List.of(lines));
    shop.refunds.request(TenantScope.ALL, id, refund, Arrival.byApi());
  }

  /** Returns the order, and asserts that a poll, a list, an operator and a retry all see it so. */
  private OrderView read(String id) {
    OrderView order = reader.read(tenant, id).orElseThrow();
    assertThat(shop.queries.find(TenantScope.ALL, id)).contains(order);
    assertThat(shop.queries.list(OrderFilters.ofTenant(tenant, null, false), null, 9))
        .containsExactly(order);
    assertThat(placeMugsTeaAndWrapping()).isEqualTo(new PlaceResult.PlacedBefore(order));
    return order;
  }

  @Test
  void aLineKeepsTheNameThatItsProductHadWhenItWasSold() {
    OrderView placed = newOrder();

    execute("UPDATE product SET name = 'Renamed' WHERE sku IN (?, ?)", mug, tea);

    assertThat(placed.lines()).map(OrderView.Line::name).containsExactly("Mug", tea, "Wrapping");
    assertThat(read(placed.id()).lines()).isEqualTo(placed.lines());
    assertThat(pay(placed.id()).lines()).isEqualTo(placed.lines());
    assertThat(read(placed.id()).lines()).isEqualTo(placed.lines());
  }

  @Test
  void aLineOfAnOlderReleaseShowsThePresentNameOfItsProduct() {
    execute("UPDATE product SET track_stock = 0 WHERE sku = ?", mug);
    String id = newOrder().id();
    execute("UPDATE order_line SET product_name = NULL WHERE order_id = ?", id);

    execute("UPDATE product SET name = 'Cup' WHERE sku = ?", mug);

    List<OrderView.Line> lines = read(id).lines();
    assertThat(lines).map(OrderView.Line::name).containsExactly("Cup", tea, "Wrapping");
    ChangeResult cancelled = shop.orders.cancel(TenantScope.ALL, id, Arrival.byApi());
    assertThat(((ChangeResult.Changed) cancelled).order().lines()).isEqualTo(lines);
  }

  @Test
  void eachLineSumsItsReturnedUnitsAndEachReturnChangesTheVersion() {
    String id = newOrder().id();
    String paidVersion = pay(id).version();

    giveBack(id, "first", 0, new PlaceOrder.Line(mug, 1));
    OrderView afterFirst = read(id);
    giveBack(id, "first", 0, new PlaceOrder.Line(mug, 1));
    giveBack(id, "money only", 50);
    giveBack(id, "second", 200, new PlaceOrder.Line(tea, 1), new PlaceOrder.Line(mug, 1));
    OrderView afterSecond = read(id);

    assertThat(afterFirst.lines()).map(OrderView.Line::returnedQuantity).containsExactly(1, 0, 0);
    assertThat(afterSecond.lines()).map(OrderView.Line::returnedQuantity).containsExactly(2, 1, 0);
    assertThat(pay(id).lines()).isEqualTo(afterSecond.lines());
    assertThat(List.of(paidVersion, afterFirst.version(), afterSecond.version()))
        .doesNotHaveDuplicates();
  }

  @Test
  void aPollDoesNotDeadlockWithTheCompletionOfARefund() {
    String id = newOrder().id();
    pay(id);
    giveBack(id, "first", 100, new PlaceOrder.Line(mug, 1));

    OrderView polled =
        pollBetween(
            id,
            "UPDATE refund SET return_lines = return_lines WHERE order_id = '%s'".formatted(id),
            "UPDATE customer_order SET version = version + 1 WHERE id = '%s'".formatted(id));

    assertThat(polled.lines()).map(OrderView.Line::returnedQuantity).containsExactly(1, 0, 0);
  }

  /** Polls an order between the two statements of another transaction, which must commit. */
  private OrderView pollBetween(String id, String firstSql, String secondSql) {
    try (Rivals threads = new Rivals()) {
      Future<Optional<OrderView>> poll =
          database.commit(
              em -> {
                new Database(em).execute(firstSql);
                Future<Optional<OrderView>> running = threads.start(() -> reader.read(tenant, id));
                await().until(() -> running.isDone() || database.someoneWaitsForALock());
                new Database(em).execute(secondSql);
                return running;
              });
      return Rivals.result(poll).orElseThrow();
    }
  }

  @Test
  void aLineWithoutAProductCanBeCopiedIntoTheNextOrder() {
    String wrapping = newOrder().json().getValue("/lines/2").toString();

    String next = shop.placeOrder(tenant, "{'currency':'EUR','lines':[" + wrapping + "]}");

    assertThat(reader.read(tenant, next).orElseThrow().json().getValue("/lines/0"))
        .hasToString(wrapping);
  }

  private JsonObject problemOf(String lines) {
    return ((PlaceResult.Refused) place(lines)).problem().toJson("");
  }

  @Test
  void aRejectionListsEachLineThatLacksStockWithWhatIsAvailable() {
    String soldOut = shop.createProduct(0);

    JsonObject problem = problemOf(line(mug, 6) + "," + line(tea, 1) + "," + line(soldOut, 2));

    assertThat(problem.getString("code")).isEqualTo("insufficient-inventory");
    assertThat(problem.getJsonArray("shortages"))
        .containsExactly(
            TestedOrders.json("{'sku':'%s','requested':6,'available':5}".formatted(mug)),
            TestedOrders.json("{'sku':'%s','requested':2,'available':0}".formatted(soldOut)));
  }

  @Test
  void aRejectionListsEachProductThatIsUnknownOrWithdrawn() {
    execute("UPDATE product SET withdrawn_at = CURRENT_TIMESTAMP WHERE sku = ?", tea);

    JsonObject problem = problemOf(line("none", 1) + "," + line(mug, 1) + "," + line(tea, 1));

    assertThat(problem.getString("code")).isEqualTo("unknown-sku");
    assertThat(problem.get("unknownSkus")).hasToString("[\"none\",\"" + tea + "\"]");
  }
}
