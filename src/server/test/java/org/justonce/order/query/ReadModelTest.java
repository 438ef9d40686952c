package org.justonce.order.query;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManager;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.accounting.report.MoneyMovement;
import org.justonce.accounting.report.ReconciliationReport;
import org.justonce.business.TenantScope;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.order.Order;
import org.justonce.order.OrderView;
import org.justonce.order.Receivable;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.platform.Database;
import org.justonce.sql.ListQuery;

/** Tests that list queries, the daily report and the entities agree about the same rows. */
@OnEachDatabase
class ReadModelTest {

  private static final List<String> INSERTS =
      List.of(
          """
          INSERT INTO customer_order (id, tenant, reference, status, currency, total_minor, last_sequence, version, created_at, expires_at)
          VALUES ('order', 'acme', 'W-1', 'PAID', 'EUR', 9, 1, 1, '2019-03-10 12:00:00', '2019-03-10 13:00:00')""",
          """
          INSERT INTO payment (id, provider, provider_ref, status, amount_minor, currency, reason, door, recorded_at, tenant)
          VALUES ('payment', 'bank', 'ref', 'UNAPPLIED', 9, 'EUR', 'order-not-found', 'API', '2019-03-10 12:00:00', 'globex')""",
          """
          INSERT INTO money_back (id, kind, provider, back_ref, provider_ref, amount_minor, currency, state, told_at)
          VALUES ('refund', 'REFUND', 'bank', 'back', 'ref', 5, 'EUR', 'DONE', '2019-03-10 13:00:00')""");

  private static Database insertAndUpdate(EntityManager entities, String update) {
    Database sql = new Database(entities);
    INSERTS.forEach(sql::execute);
    sql.execute("UPDATE " + update);
    return sql;
  }

  /** The order belongs to the tenant acme; the payment's provider serves only the tenant globex. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "payment SET claimed_order_id = 'unknown' | [] | [payment, refund]",
        "payment SET claimed_order_id = 'order' | [payment, refund] | []",
        "payment SET status = 'APPLIED', order_id = 'order', reason = NULL | [payment, refund] | []",
        "payment SET tenant = NULL | [] | []",
        "money_back SET order_id = 'order' | [refund] | [payment]"
      })
  void theListsAndTheReportAssignEachPaymentAndRefundToTheSameTenant(
      String update, String acmeIds, String globexIds, TestDatabase database) {
    database.rollBack(
        entities -> {
          insertAndUpdate(entities, update);
          assertOwns(entities, TenantScope.of("acme"), acmeIds);
          assertOwns(entities, TenantScope.of("globex"), globexIds);
          return null;
        });
  }

  private static void assertOwns(EntityManager entities, TenantScope tenant, String ids) {
    Database sql = new Database(entities);
    List<String> listedIds = new ArrayList<>();
    for (TenantTable table : List.of(TenantTable.PAYMENT, TenantTable.MONEY_BACK)) {
      Function<String, List<String>> query =
          ownership ->
              new ListQuery("SELECT id FROM " + table.table())
                  .and(ownership, tenant.singleTenant())
                  .rows(sql, row -> row.getString(1), 9);
      listedIds.addAll(table.page(sql, tenant, query, String::compareTo, 9));
    }
    assertThat(listedIds).hasToString(ids);
    assertThat(
            new ReconciliationReport(entities)
                .movementsOfDay(tenant, LocalDate.of(2019, 3, 10), null, null, null, 9))
        .extracting(MoneyMovement::id)
        .isEqualTo(listedIds);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "refunded_minor = 2, disputed_minor = 3",
        "status = 'EXPIRED'",
        "metadata = '{\"email\":\"ann@example.org\"}'",
        "status = 'INVENTORY_RESERVED', partial_payments = 1, paid_minor = 4, due_at = created_at"
      })
  void aListedOrderAgreesWithItsEntity(String columns, TestDatabase database) {
    database.rollBack(
        entities -> {
          Database sql = insertAndUpdate(entities, "customer_order SET " + columns);
          OrderView order = OrderView.of(entities.find(Order.class, "order"), List.of(), List.of());
          return assertThat(new ListQuery(OrderList.SELECT).rows(sql, OrderList::row, 9))
              .containsExactly(
                  new OrderList.Row(
                      order.id(),
                      order.createdAt(),
                      order.tenant(),
                      order.reference(),
                      order.status(),
                      order.currency(),
                      order.totalMinor(),
                      new Receivable(
                          order.status(),
                          order.balance(),
                          order.partialPayments(),
                          order.manualCapture()),
                      order.overdue() ? List.of("OVERDUE") : List.of(),
                      order.dueAt(),
                      order.authorization(),
                      order.metadata()));
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "provider_ref = NULL, amount_minor = NULL, currency = NULL, reason = 'unreadable-data'",
        "status = 'APPLIED', reason = NULL, order_id = 'order', claimed_order_id = 'W-1', shared_ref = 'first', split_id = 'whole'",
        "status = 'DISMISSED', settled_as = id, resolved_at = recorded_at, resolved_by = 'ops', resolution_note = 'found'"
      })
  void aListedPaymentAgreesWithItsEntity(String columns, TestDatabase database) {
    database.rollBack(
        entities -> {
          PaymentList list = new PaymentList(insertAndUpdate(entities, "payment SET " + columns));
          return assertThat(list.oldestFirst(TenantScope.ALL, null, null, 9))
              .containsExactly(PaymentView.of(entities.find(Payment.class, "payment")));
        });
  }
}
