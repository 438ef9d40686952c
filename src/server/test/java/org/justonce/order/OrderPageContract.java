package org.justonce.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.business.TenantScope;
import org.justonce.catalogue.Product;
import org.justonce.fixture.TestDatabase;
import org.justonce.node.paging.ListCursor;
import org.justonce.order.command.OrderDetails;
import org.justonce.order.query.OrderFilter;
import org.justonce.order.query.OrderFilters;
import org.justonce.order.query.OrderList;
import org.justonce.order.search.MetadataIndex;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;

/** What the list of orders promises, on any database. */
abstract class OrderPageContract {

  static final MetadataIndex INDEX = new MetadataIndex(TestedOrders.SEARCHABLE_KEYS);

  private static final Instant START = Instant.parse("2026-01-01T00:00:00.000001Z");
  private static final int ORDERS = 7;

  private final String tenant = UUID.randomUUID().toString();
  private TestDatabase database;
  private String[] skus;

  @BeforeEach
  void placeOrders(TestDatabase itsDatabase) {
    database = itsDatabase;
    skus = IntStream.range(0, 3).mapToObj(i -> UUID.randomUUID().toString()).toArray(String[]::new);
    database.run(em -> List.of(skus).forEach(sku -> em.persist(new Product(sku, "EUR", 1, 1))));
    for (int i = 0; i < ORDERS; i++) {
      place(tenant, START.plusNanos(i / 2 * 1_000L), i);
    }
    place("other-" + tenant, START, 0);
  }

  @Test
  void pagesOfAnySizeTogetherListEachOrderOfTheTenantOnceNewestFirst() {
    List<String> all = ids(null, null, 100);
    assertThat(all).hasSize(ORDERS).doesNotHaveDuplicates();
    for (int size = 1; size <= ORDERS; size++) {
      assertThat(walk(size)).as("pages of %d", size).isEqualTo(all);
    }
  }

  @Test
  void ordersOfOneInstantAreOrderedByTheirId() {
    database.run(
        em -> {
          List<Order> page = OrderList.load(em, INDEX, ofTenant(null), null, 100);
          assertThat(page)
              .isSortedAccordingTo(
                  Comparator.comparing(Order::createdAt).thenComparing(Order::id).reversed());
          assertThat(page.get(0).createdAt()).isEqualTo(START.plusNanos(3_000));
        });
  }

  @Test
  void anOrderThatComesMeanwhileMovesNoPage() {
    List<String> all = ids(null, null, 100);
    ListCursor cursor = cursorAfter(3);
    place(tenant, START.plusSeconds(60), 0);
    assertThat(ids(null, cursor, 100)).isEqualTo(all.subList(3, ORDERS));
  }

  @Test
  void aStateSelects() {
    String paid = ids(null, null, 100).get(2);
    database.run(
        em -> {
          Order order = em.find(Order.class, paid);
          order.markPaid(
              new PaymentFact("demo", "r", paid, order.totalMinor(), "EUR"), AmountRule.MUST_FIT);
        });
    assertThat(ids(OrderStatus.PAID, null, 100)).containsExactly(paid);
    assertThat(ids(OrderStatus.INVENTORY_RESERVED, null, 100))
        .hasSize(ORDERS - 1)
        .doesNotContain(paid);
    assertThat(ids(OrderStatus.PAID, cursorAfter(3), 100)).isEmpty();
    assertThat(ids(OrderStatus.EXPIRED, null, 100)).isEmpty();
  }

  @Test
  void everyOrderComesWithAllItsLinesInOrder() {
    database.run(
        em -> {
          for (Order order : OrderList.load(em, INDEX, ofTenant(null), null, 2)) {
            assertThat(order.lines()).extracting(OrderLine::lineNumber).containsExactly(1, 2, 3);
            assertThat(order.lines()).extracting(OrderLine::sku).containsExactly(skus);
          }
        });
  }

  private List<String> walk(int size) {
    List<String> seen = new ArrayList<>();
    ListCursor cursor = null;
    while (true) {
      ListCursor after = cursor;
      List<Order> page =
          database.commit(em -> OrderList.load(em, INDEX, ofTenant(null), after, size));
      if (page.isEmpty()) {
        return seen;
      }
      assertThat(page).hasSizeLessThanOrEqualTo(size);
      page.forEach(order -> seen.add(order.id()));
      Order last = page.get(page.size() - 1);
      cursor =
          ListCursor.decode(new ListCursor(last.createdAt(), last.id()).encode()).orElseThrow();
    }
  }

  private ListCursor cursorAfter(int count) {
    return database.commit(
        em -> {
          Order last = OrderList.load(em, INDEX, ofTenant(null), null, count).get(count - 1);
          return new ListCursor(last.createdAt(), last.id());
        });
  }

  private OrderFilter ofTenant(OrderStatus status) {
    return OrderFilters.ofTenant(tenant, status, false);
  }

  private List<String> ids(OrderStatus status, ListCursor after, int limit) {
    return found(ofTenant(status), after, limit);
  }

  private List<String> found(OrderFilter filter, ListCursor after, int limit) {
    return database.commit(
        em -> OrderList.load(em, INDEX, filter, after, limit).stream().map(Order::id).toList());
  }

  @Test
  void withoutATenantThoseOfAllAreFound() {
    List<String> all =
        found(
            new OrderFilter(TenantScope.ALL, null, null, null, null, null, null, null, Map.of()),
            null,
            1000);
    assertThat(all)
        .doesNotHaveDuplicates()
        .hasSizeGreaterThan(ORDERS)
        .containsAll(ids(null, null, 100))
        .containsAll(found(OrderFilters.ofTenant("other-" + tenant, null, false), null, 100));
  }

  @Test
  void theBoundsOfATimeAreNoPartOfIt() {
    OrderFilter between =
        new OrderFilter(
            TenantScope.of(tenant),
            null,
            null,
            null,
            START,
            START.plusNanos(3_000),
            null,
            null,
            Map.of());
    assertThat(found(between, null, 100)).isEqualTo(ids(null, null, 100).subList(1, 5));
    assertThat(found(between, cursorAfter(3), 100)).isEqualTo(ids(null, null, 100).subList(3, 5));
  }

  @Test
  void aReferenceLeadsToTheOrderThatItHasSettledAndElseToTheOneThatItClaims() {
    List<String> all = ids(null, null, 100);
    String reference = "ref-" + tenant;
    database.run(
        em -> {
          PaymentStore ledger =
              new PaymentStore(em, new Database(em), new ProviderTenants(name -> Optional.empty()));
          ledger.tryInsertApplied(fact("one", reference, all.get(0)), Door.API, START);
          Arrival arrival = new Arrival(Door.QUEUE, "m-1", "{}");
          ledger.tryInsertUnapplied(
              fact("two", reference, all.get(1)),
              PaymentProblem.AMOUNT_MISMATCH.code(),
              arrival,
              START);
          ledger.tryInsertUnapplied(
              fact("three", reference, "no-order"),
              OrderProblem.ORDER_NOT_FOUND.code(),
              arrival,
              START);
        });
    assertThat(
            found(
                new OrderFilter(
                    TenantScope.ALL, null, null, reference, null, null, null, null, Map.of()),
                null,
                100))
        .containsExactly(all.get(0), all.get(1));
    assertThat(
            found(
                new OrderFilter(
                    TenantScope.ALL, null, null, reference, null, null, null, null, Map.of()),
                cursorAfter(1),
                100))
        .containsExactly(all.get(1));
    assertThat(
            found(
                new OrderFilter(
                    TenantScope.of("other-" + tenant),
                    null,
                    null,
                    reference,
                    null,
                    null,
                    null,
                    null,
                    Map.of()),
                null,
                100))
        .isEmpty();
    database.run(
        em ->
            em.createNativeQuery(
                    "UPDATE payment SET status = 'APPLIED', order_id = ?, resolved_at = ?"
                        + " WHERE claimed_order_id = ?")
                .setParameter(1, all.get(5))
                .setParameter(2, Timestamp.from(START))
                .setParameter(3, all.get(1))
                .executeUpdate());
    assertThat(
            found(
                new OrderFilter(
                    TenantScope.ALL, null, null, reference, null, null, null, null, Map.of()),
                null,
                100))
        .as("an operator has applied it to another order")
        .containsExactly(all.get(0), all.get(5));
  }

  private static PaymentFact fact(String provider, String reference, String order) {
    return new PaymentFact(provider, reference, order, 3, "EUR");
  }

  TestDatabase database() {
    return database;
  }

  private void place(String itsTenant, Instant createdAt, int rotation) {
    List<OrderLine> lines = new ArrayList<>();
    for (int i = 0; i < skus.length; i++) {
      lines.add(new OrderLine(i + 1, skus[i], 1, 1));
    }
    Collections.rotate(lines, rotation);
    database.run(
        em ->
            em.persist(
                new Order(
                    Identifiers.next(),
                    itsTenant,
                    "EUR",
                    lines,
                    OrderDetails.NONE,
                    createdAt,
                    createdAt.plusSeconds(60))));
  }
}
