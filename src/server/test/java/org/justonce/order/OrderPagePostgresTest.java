package org.justonce.order;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.business.TenantScope;
import org.justonce.fixture.OnPostgres;
import org.justonce.node.paging.ListCursor;
import org.justonce.order.query.OrderFilter;
import org.justonce.order.query.OrderFilters;
import org.justonce.order.query.OrderList;
import org.justonce.platform.Database;

@OnPostgres
class OrderPagePostgresTest extends OrderPageContract {

  private static final int LIMIT = 50;
  private static final Instant MIDDLE = Instant.parse("2025-06-01T00:00:00Z");

  /** Of fifty thousand orders of ten tenants most are paid, and twenty-five wait. */
  private void fill() {
    database()
        .execute(
            """
            INSERT INTO customer_order (id, tenant, status, currency, total_minor, last_sequence,
              version, created_at, expires_at)
            SELECT 'o' || i, 'many-' || i % 10,
              CASE WHEN i % 2000 = 0 THEN 'INVENTORY_RESERVED' WHEN i % 10 = 1 THEN 'EXPIRED'
                ELSE 'PAID' END,
              'EUR', 3, 1, 1, timestamptz '2025-01-01Z' + i * interval '10 minutes',
              timestamptz '2025-01-01Z' + i * interval '10 minutes'
            FROM generate_series(1, 50000) i""");
    database()
        .execute(
            """
            INSERT INTO payment (id, provider, provider_ref, status, order_id, claimed_order_id,
              amount_minor, currency, door, recorded_at)
            SELECT 'p' || i, 'demo', 'many-' || i, 'APPLIED', 'o' || i, 'o' || i, 3, 'EUR', 'API',
              now()
            FROM generate_series(1, 50000) i""");
    database().execute("ANALYZE");
  }

  /**
   * However far from the start, and also where few orders meet the search. For one tenant of ten
   * the database may read the others' orders too, but never all of the tenant's.
   */
  @Test
  void noSearchReadsManyMoreOrdersThanItFinds() {
    database().useNewConnections();
    fill();
    List<OrderFilter> searches =
        List.of(
            new OrderFilter(TenantScope.ALL, null, null, null, null, null, null, null, Map.of()),
            new OrderFilter(
                TenantScope.ALL, OrderStatus.PAID, null, null, null, null, null, null, Map.of()),
            new OrderFilter(
                TenantScope.ALL,
                OrderStatus.INVENTORY_RESERVED,
                null,
                null,
                null,
                null,
                null,
                null,
                Map.of()),
            new OrderFilter(
                TenantScope.of("many-3"), null, null, null, null, null, null, null, Map.of()),
            new OrderFilter(
                TenantScope.of("many-1"),
                OrderStatus.EXPIRED,
                null,
                null,
                null,
                null,
                null,
                null,
                Map.of()),
            new OrderFilter(
                TenantScope.of("nobody"), null, null, null, null, null, null, null, Map.of()),
            new OrderFilter(
                TenantScope.ALL, null, null, "many-7", null, null, null, null, Map.of()),
            new OrderFilter(
                TenantScope.ALL, null, null, "nothing", null, null, null, null, Map.of()),
            new OrderFilter(TenantScope.ALL, null, null, null, MIDDLE, null, null, null, Map.of()),
            new OrderFilter(TenantScope.ALL, null, null, null, null, MIDDLE, null, null, Map.of()));
    for (OrderFilter search : searches) {
      for (ListCursor after : Stream.of((ListCursor) null, new ListCursor(MIDDLE, "o")).toList()) {
        assertThat(rowsRead(search, after, "auto"))
            .as("%s %s", search, after)
            .isLessThan(20 * LIMIT);
      }
    }
  }

  /**
   * One customer has every fifth order, and the others have five each. A statement that is repeated
   * gets a generic plan, which must serve both.
   */
  @Test
  void aPageOfACustomersOrdersReadsFewRowsHoweverManyOrdersTheCustomerHas() {
    database().useNewConnections();
    database()
        .execute(
            """
            INSERT INTO customer_order (id, tenant, status, currency, total_minor, last_sequence, version,
              created_at, expires_at, metadata)
            SELECT 'c' || i, 'customers', 'PAID', 'EUR', 3, 1, 1, timestamptz '2025-01-01Z' + i * interval '10 minutes',
              now(), '{"email":"' || CASE WHEN i % 5 = 0 THEN 'regular' ELSE (i % 9999)::text END || '"}'
            FROM generate_series(1, 50000) i;
            INSERT INTO order_metadata_index (order_id, metadata_key, value_hash, placed_at)
            SELECT id, 'email', left(encode(sha256(convert_to(metadata::json ->> 'email', 'UTF8')), 'hex'), 32), created_at
            FROM customer_order WHERE tenant = 'customers';
            ANALYZE""");
    for (String plans : List.of("force_custom_plan", "force_generic_plan")) {
      for (String email : List.of("regular", "7", "nobody")) {
        for (TenantScope tenant : List.of(TenantScope.ALL, TenantScope.of("customers"))) {
          OrderFilter search = OrderFilters.ofCustomer(tenant, Map.of("email", email));
          for (ListCursor after : Stream.of(null, new ListCursor(MIDDLE, "c")).toList()) {
            assertThat(rowsRead(search, after, plans))
                .as("%s %s %s", plans, search, after)
                .isLessThan(5 * LIMIT);
          }
        }
      }
    }
  }

  private long rowsRead(OrderFilter search, ListCursor after, String plans) {
    return database()
        .rollBack(
            em -> {
              new Database(em).execute("SET LOCAL plan_cache_mode = " + plans);
              long before = rowsRead(em);
              OrderList.load(em, INDEX, search, after, LIMIT);
              return rowsRead(em) - before;
            });
  }

  private static long rowsRead(EntityManager em) {
    return ((Number)
            em.createNativeQuery(
                    """
                    SELECT SUM(seq_tup_read + idx_tup_fetch) FROM pg_stat_xact_user_tables
                    WHERE relname IN ('customer_order', 'payment', 'order_metadata_index')""")
                .getSingleResult())
        .longValue();
  }
}
