package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.business.TenantScope;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.Migrated;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Settlement;
import org.justonce.order.PaymentResult;
import org.justonce.order.TestedOrders;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.provider.reconcile.TestedShop;

/**
 * Tests the chaos test's audit with each sequence of reports. In the chaos test itself, the timing
 * decides which sequences occur.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class ReportAuditTest {

  private static final long TOTAL = 100;

  /** Who reports the reference, and for what. */
  enum Report {
    CLAIM,
    CLAIM_FOR_OTHER_ORDER,
    PROVIDER,
    PROVIDER_WITH_EXCESS,
    PROVIDER_FOR_OTHER_ORDER
  }

  private TestedShop shop;
  private Rows rows;
  private ReportAudit audit;

  @OnEachDatabase.BeforeDatabase
  void createShop(@Migrated DataSource database) {
    shop = new TestedShop(database);
    rows = new JdbcRows(database);
  }

  @OnEachDatabase.AfterDatabase
  void closeShop() {
    shop.close();
  }

  @BeforeEach
  void reset() {
    shop.reset(List.of(Settlement.PROVIDER));
    audit = new ReportAudit();
  }

  static Stream<Report> reports() {
    return Stream.of(Report.values());
  }

  @ParameterizedTest
  @MethodSource("reports")
  void eachSequenceOfThreeReportsAndTheirRepeatsPasses(Report first) {
    for (Report second : Report.values()) {
      for (Report third : Report.values()) {
        send(List.of(first, second, third, first, second, third));
      }
    }

    assertThat(audit.breaches(rows)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          UPDATE payment SET amount_minor = 2 WHERE amount_minor = 1    | does not add up
          DELETE FROM payment WHERE amount_minor = 1                    | does not add up
          UPDATE payment SET claim = 'CONFIRMED' WHERE claim = 'MERGED' | excess of no corrected claim
          UPDATE payment SET amount_minor = 101 WHERE claim = 'MERGED'  | never claimed so
          UPDATE payment SET split_id = NULL                            | never reported so
          DELETE FROM payment WHERE status = 'UNAPPLIED' AND amount_minor = 100 | is not recorded
          """)
  void wrongBooksAreNoticed(String damage, String breach) {
    send(List.of(Report.CLAIM, Report.PROVIDER_WITH_EXCESS, Report.PROVIDER));

    rows.run(damage);

    assertThat(audit.breaches(rows)).anyMatch(found -> found.contains(breach));
  }

  /** Sends reports about a new reference. */
  private void send(List<Report> reports) {
    String order = placeOrder();
    String otherOrder = placeOrder();
    Settlement money = Settlement.of(order).withAmount(TOTAL);
    for (Report report : reports) {
      switch (report) {
        case CLAIM -> claim(money);
        case CLAIM_FOR_OTHER_ORDER -> claim(money.withOrder(otherOrder));
        case PROVIDER -> reportAsProvider(money);
        case PROVIDER_WITH_EXCESS -> reportAsProvider(money.withAmount(TOTAL + 1));
        case PROVIDER_FOR_OTHER_ORDER -> reportAsProvider(money.withOrder(otherOrder));
      }
    }
  }

  private String placeOrder() {
    return shop.services.placeOrder(
        TestedOrders.TENANT,
        "{'currency':'EUR','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':%d}]}"
            .formatted(TOTAL));
  }

  private void claim(Settlement money) {
    if (markPaid(money, Arrival.byApi()) instanceof PaymentResult.Applied) {
      audit.addClaim(money);
    }
  }

  private void reportAsProvider(Settlement money) {
    markPaid(money, new Arrival(Door.CALLBACK, null, null));
    audit.addProviderReport(money);
  }

  private PaymentResult markPaid(Settlement money, Arrival arrival) {
    return shop.services.orders.markPaid(
        TenantScope.ALL,
        new PaymentFact(
            money.provider(),
            money.providerRef(),
            money.orderId(),
            money.amountMinor(),
            money.currency()),
        arrival);
  }
}
