package org.justonce.accounting.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.business.TenantScope;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.platform.Database;

/** Tests the check that compares the daily report's sums with the orders' balances. */
@OnEachDatabase
class ReconciliationCheckTest {

  private static final LocalDate ORDER_DAY = LocalDate.parse("2019-03-10");

  /** Payments of 1, 2 (corrected once) and 4 (corrected twice), and refunds of 5 and 9. */
  private static final List<String> INSERTS =
      List.of(
          """
          INSERT INTO customer_order (id, tenant, status, currency, total_minor, refunded_minor, last_sequence, version, created_at, expires_at)
          VALUES ('checked', 'acme', 'PAID', 'NOK', 7, 5, 1, 1, '2019-03-10 12:00:00', '2019-03-10 12:00:00')""",
          paymentInsert("direct", "'APPLIED', 'checked', 1, NULL"),
          paymentInsert("new", "'APPLIED', 'checked', 2, NULL"),
          paymentInsert("old", "'DISMISSED', NULL, 200, 'new'"),
          paymentInsert("third", "'APPLIED', 'checked', 4, NULL"),
          paymentInsert("second", "'DISMISSED', NULL, 400, 'third'"),
          paymentInsert("first", "'DISMISSED', NULL, 400, 'second'"),
          """
          INSERT INTO money_back (id, order_id, kind, provider, back_ref, provider_ref, amount_minor, currency, state, told_at)
          VALUES ('late', 'checked', 'REFUND', 'check', 'late', 'direct', 5, 'NOK', 'DONE', '2019-09-01 12:00:00'),
            ('stray', NULL, 'REFUND', 'check', 'stray', 'unknown', 9, 'NOK', 'DONE', '2019-03-11 12:00:00')""");

  private static String paymentInsert(String id, String values) {
    return """
        INSERT INTO payment (id, provider, provider_ref, status, order_id, amount_minor, settled_as, currency, reason, door, recorded_at, resolved_at)
        VALUES ('%1$s', 'check', '%1$s', %2$s, 'NOK', 'found', 'API', '2019-06-01 12:00:00', '2019-06-01 12:00:00')"""
        .formatted(id, values);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          UPDATE payment SET amount_minor = 1 WHERE id = 'direct'               | 7 - 0 - 7  | 14 - 9 - 5
          UPDATE payment SET amount_minor = 3 WHERE id = 'direct'               | 9 - 0 - 7  | 14 - 9 - 5
          UPDATE payment SET amount_minor = 40 WHERE id = 'third'               | 43 - 0 - 7 | 14 - 9 - 5
          UPDATE money_back SET state = 'FAILED' WHERE id = 'late'              | 7 - 0 - 7  | 9 - 9 - 5
          UPDATE customer_order SET status = 'CANCELLED' WHERE id = 'checked'   | 7 - 0 - 0  | 14 - 9 - 5
          """)
  void theSumsDisagreeOnlyIfAnSqlEditChangesAnAmountOrStatus(
      String editSql, String paymentSums, String refundSums, TestDatabase database) {
    List<ReconciliationCheck> checks =
        database.rollBack(
            entities -> {
              INSERTS.forEach(new Database(entities)::execute);
              new Database(entities).execute(editSql);
              ReconciliationReport report = new ReconciliationReport(entities);
              assertThat(report.check(LocalDate.parse("2019-06-01"))).isEmpty();
              List<ReconciliationCheck> byDay =
                  new ReportPeriod(ORDER_DAY, ORDER_DAY.plusDays(1), TenantScope.ALL).check(report);
              assertThat(report.checkAllTime()).isEqualTo(byDay);
              return byDay;
            });

    assertThat(checks)
        .extracting(
            check -> check.reportSum() + " - " + check.withoutOrder() + " - " + check.ordersSum())
        .containsExactly(paymentSums, refundSums, "0 - 0 - 0");
  }
}
