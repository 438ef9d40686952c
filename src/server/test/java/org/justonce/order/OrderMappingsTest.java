package org.justonce.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.business.TenantScope;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.order.command.Adjustment;
import org.justonce.order.command.OrderDetails;
import org.justonce.order.command.PlaceOrder;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/** Tests that the hand-written JDBC code writes and reads an order as its JPA mapping does. */
@OnEachDatabase
class OrderMappingsTest {

  /** Only the expiry jobs use these fields, so {@link OrderReader} leaves them out. */
  private static final String[] UNREAD_FIELDS = {
    "balance.dueAgainUntil", "deadlines.overdueAt", "deadlines.heldUntil"
  };

  private TestDatabase database;
  private TestedOrders shop;
  private Order order;

  @BeforeEach
  void insertAnOrderWithAllDetails(TestDatabase testDatabase) {
    database = testDatabase;
    shop = new TestedOrders(database);
    Instant now = StoredInstant.now();
    OrderDetails details =
        new OrderDetails(
            "shop-1",
            TestedOrders.json("{'note':'gift'}"),
            List.of(new Adjustment("postage", 7)),
            null,
            true,
            now.plusSeconds(3600),
            true);
    List<OrderLine> lines =
        List.of(
            new OrderLine(1, shop.createProduct(9), 3, 100),
            new OrderLine(2, new PlaceOrder.Line(shop.createProduct(0), 4, "wrapping", 5L), null));
    order =
        new Order(
            Identifiers.next(),
            TestedOrders.TENANT,
            "EUR",
            lines,
            details,
            now,
            now.plusSeconds(7200));
    order.nextSequence();
    order.nextSequence();
    List<SqlChange> inserts =
        List.of(order.insert(), lines.get(0).insert(order.id()), lines.get(1).insert(order.id()));
    database.run(em -> new Database(em).executeTogether(inserts));
  }

  @Test
  void jpaReadsEveryFieldThatTheInsertsWrote() {
    database.run(
        em -> {
          Order jpaOrder = em.find(Order.class, order.id());

          assertThat(jpaOrder).usingRecursiveComparison().ignoringFields("lines").isEqualTo(order);
          assertThat(jpaOrder.lines())
              .usingRecursiveFieldByFieldElementComparatorIgnoringFields("order")
              .containsExactlyElementsOf(order.lines());
        });
  }

  @Test
  void theReaderReadsEveryFieldThatJpaReads() {
    database.execute(
        """
    UPDATE customer_order SET paid_minor = 30, refunded_minor = 20, disputed_minor = 10, lost_minor = 5, written_off_minor = 3,
      provider_wait = 'PAGE', authorization_status = 'HELD', authorization_json = '{}'
    WHERE id = '%s'"""
            .formatted(order.id()));

    database.run(
        em -> {
          Order jpaOrder = em.find(Order.class, order.id());
          List<OrderReader.Row> rows =
              new Database(em).read(OrderReader.ORDER_WITH_LINES, order.id(), order.id());

          assertThat(jpaOrder)
              .usingRecursiveAssertion()
              .as("a new field needs a value in this test")
              .ignoringFields("lines")
              .ignoringFields(UNREAD_FIELDS)
              .allFieldsSatisfy(
                  value -> !Set.of("null", "0", "false").contains(String.valueOf(value)));
          assertThat(rows.get(0).order())
              .usingRecursiveComparison()
              .ignoringFields("lines")
              .ignoringFields(UNREAD_FIELDS)
              .isEqualTo(jpaOrder);
          assertThat(rows)
              .map(OrderReader.Row::line)
              .usingRecursiveFieldByFieldElementComparatorIgnoringFields("order")
              .containsExactlyInAnyOrderElementsOf(jpaOrder.lines());
        });
  }

  @Test
  void theReaderShowsThePaymentsThatJpaShows() {
    String id = shop.placeOrder(shop.createProduct(1), 1, true);
    for (long amountMinor : List.of(40L, 60L)) {
      shop.orders.markPaid(
          TenantScope.ALL,
          new PaymentFact("demo", id + amountMinor, id, amountMinor, "EUR"),
          Arrival.byApi());
    }
    OrderView jpaOrder = shop.queries.find(TenantScope.ALL, id).orElseThrow();

    assertThat(jpaOrder.payments()).hasSize(2);
    assertThat(new OrderReader(database.dataSource()).read(TestedOrders.TENANT, id))
        .contains(jpaOrder);
  }
}
