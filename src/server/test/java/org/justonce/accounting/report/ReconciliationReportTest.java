package org.justonce.accounting.report;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManager;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.business.TenantScope;
import org.justonce.catalogue.Product;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.node.paging.ListCursor;
import org.justonce.order.TestedOrders;
import org.justonce.payment.Decision;
import org.justonce.sql.Identifiers;

/** Tests on which day and in which column the reconciliation report counts each amount. */
@OnEachDatabase
class ReconciliationReportTest {

  private static final ReportPeriod MARCH =
      new ReportPeriod(
          LocalDate.parse("2026-03-01"), LocalDate.parse("2026-03-31"), TenantScope.ALL);

  private static final String MONDAY = "2026-03-02";
  private static final String TUESDAY = "2026-03-03";
  private static final String FRIDAY = "2026-03-06";

  /** Each test has a provider of its own. */
  private final String provider = UUID.randomUUID().toString().substring(0, 30);

  private TestDatabase database;
  private String orderId;

  @BeforeEach
  void insertOrder(TestDatabase testDatabase) {
    database = testDatabase;
    orderId = Identifiers.next();
    database.run(
        em -> {
          em.persist(new Product(orderId, "EUR", 100, 10));
          em.persist(TestedOrders.newOrder(orderId, orderId));
        });
  }

  /** Inserts a payment, at noon unless {@code day} includes a time, and returns its id. */
  private String addPayment(String day, String status, String reference, Long amount) {
    String id = Identifiers.next();
    boolean isApplied = status.equals("APPLIED");
    boolean isResolved = status.equals("REFUNDED") || status.equals("DISMISSED");
    execute(
        """
        INSERT INTO payment (id, provider, provider_ref, status, order_id, amount_minor, currency,
          reason, door, recorded_at, resolved_at, resolved_by)
        VALUES (%s, %s, %s, %s, %s, %s, %s, %s, 'API', %s, %s, %s)""",
        id,
        provider,
        reference,
        status,
        isApplied ? orderId : null,
        amount,
        amount == null ? null : "EUR",
        isApplied ? null : "order-not-found",
        time(day),
        isResolved ? time(FRIDAY) : null,
        isResolved ? "demo-ops" : null);
    return id;
  }

  private static String time(String day) {
    return day.length() > 10 ? day : day + " 12:00:00";
  }

  /** Rebooking dismisses a payment in favour of a replacement row with corrected data. */
  private void markRebookedAs(String payment, String replacement) {
    execute(
        """
        UPDATE payment SET status = 'DISMISSED', order_id = NULL, reason = 'order-not-found',
          resolved_at = %s, resolved_by = 'demo-ops', settled_as = %s WHERE id = %s""",
        time(FRIDAY), replacement, payment);
  }

  private void addReversal(String day, String kind, String state, String payment, long amount) {
    execute(
        """
        INSERT INTO money_back (id, order_id, kind, provider, back_ref, provider_ref, amount_minor,
          currency, state, told_at)
        VALUES (%s, %s, %s, %s, %s, %s, %s, 'EUR', %s, %s)""",
        Identifiers.next(),
        orderId,
        kind,
        provider,
        UUID.randomUUID(),
        payment,
        amount,
        state,
        time(day));
  }

  private void execute(String sql, Object... values) {
    Object[] literals =
        Stream.of(values)
            .map(item -> item == null ? "NULL" : item instanceof Long ? item : "'" + item + "'")
            .toArray();
    database.execute(sql.formatted(literals));
  }

  private <T> T read(Function<ReconciliationReport, T> query) {
    return database.commit((EntityManager em) -> query.apply(new ReconciliationReport(em)));
  }

  /** The report's rows, such as {@code 2026-03-02 received 100 applied 100}, without zero sums. */
  private List<String> reportRows() {
    return read(MARCH::dailyTotals).stream()
        .filter(item -> item.provider().equals(provider))
        .map(ReconciliationReportTest::text)
        .toList();
  }

  private static String text(DailyTotals item) {
    return item.day()
        + Stream.of(ReportColumn.values())
            .filter(column -> item.sum(column).signum() != 0)
            .map(column -> " " + column.name().toLowerCase(Locale.ROOT) + " " + item.sum(column))
            .collect(Collectors.joining())
        + (item.unreadable() == 0 ? "" : " unreadable " + item.unreadable());
  }

  private List<MoneyMovement> movements(String day) {
    return read(
        report ->
            report.movementsOfDay(
                TenantScope.ALL, LocalDate.parse(day), provider, null, null, 100));
  }

  @Test
  void aPaymentCountsOnItsArrivalDayWithItsCurrentStatus() {
    addPayment(MONDAY + " 00:00:00", "APPLIED", "a", 1L);
    addPayment(MONDAY + " 23:59:59.999999", "UNAPPLIED", "b", 20L);
    addPayment(TUESDAY + " 00:00:00", "APPLIED", "c", 300L);
    addPayment("2026-02-28 23:59:59.999999", "APPLIED", "d", 4000L);
    addPayment("2026-04-01 00:00:00", "APPLIED", "e", 50000L);
    assertThat(reportRows())
        .containsExactly(
            "2026-03-03 received 300 applied 300", "2026-03-02 received 21 applied 1 unapplied 20");
    assertThat(movements(MONDAY)).extracting(MoneyMovement::providerRef).containsExactly("a", "b");
  }

  @Test
  void paymentsOfAnotherApplicationOnTheProviderAccountAreExcluded() {
    addPayment(MONDAY, "UNAPPLIED", "ours", 20L);
    execute(
        "UPDATE payment SET reason = 'other-application' WHERE id = %s",
        addPayment(MONDAY, "UNAPPLIED", "theirs", 700L));
    addReversal(MONDAY, "REFUND", "DONE", "theirs", 100);
    addReversal(MONDAY, "DISPUTE", "OPEN", "theirs", 600);
    assertThat(reportRows()).containsExactly("2026-03-02 received 20 unapplied 20");
  }

  @Test
  void aRebookedPaymentCountsOnceOnItsArrivalDay() {
    String first = addPayment(MONDAY, "UNAPPLIED", "tx-1", 70L);
    markRebookedAs(first, addPayment(TUESDAY, "APPLIED", provider + ":tx-1", 70L));
    assertThat(reportRows()).containsExactly("2026-03-02 received 70 applied 70");
    assertThat(movements(MONDAY))
        .singleElement()
        .satisfies(
            item -> {
              assertThat(item.providerRef()).as("the original reference").isEqualTo("tx-1");
              assertThat(item.orderId()).isEqualTo(orderId);
              assertThat(item.id()).isEqualTo(first);
            });
    assertThat(movements(TUESDAY)).isEmpty();
  }

  @Test
  void aPaymentCountsAsUnreadableUntilItIsRebookedOrDismissed() {
    String event = addPayment(MONDAY, "UNAPPLIED", null, null);
    String duplicateEvent = addPayment(MONDAY + " 13:00:00", "UNAPPLIED", null, null);
    addPayment(MONDAY, "DISMISSED", null, null);
    assertThat(reportRows()).containsExactly("2026-03-02 unreadable 2");
    String correctedPayment = addPayment(TUESDAY, "APPLIED", "tx-1", 70L);
    markRebookedAs(event, correctedPayment);
    markRebookedAs(duplicateEvent, correctedPayment);
    assertThat(reportRows()).containsExactly("2026-03-02 received 70 applied 70");
    markRebookedAs(correctedPayment, addPayment(FRIDAY, "UNAPPLIED", provider + ":tx-1", 70L));
    assertThat(reportRows())
        .as("after a second rebooking")
        .containsExactly("2026-03-02 received 70 unapplied 70");
    assertThat(movements(MONDAY)).extracting(MoneyMovement::providerRef).containsExactly("tx-1");
  }

  @Test
  void aLaterUnreadableDuplicateDoesNotChangeThePaymentsDay() {
    String readable = addPayment(MONDAY, "APPLIED", "tx-1", 70L);
    markRebookedAs(addPayment(TUESDAY, "UNAPPLIED", null, null), readable);
    assertThat(reportRows()).containsExactly("2026-03-02 received 70 applied 70");
  }

  @Test
  void refundsAndDisputesCountOnTheDayTheyAreReported() {
    addPayment(MONDAY, "APPLIED", "tx-1", 100L);
    addReversal(TUESDAY, "REFUND", "DONE", "tx-1", 30);
    addReversal(TUESDAY, "REFUND", "FAILED", "tx-1", 5);
    addReversal(FRIDAY, "DISPUTE", "OPEN", "tx-1", 20);
    addReversal(FRIDAY, "DISPUTE", "LOST", "tx-1", 1);
    addReversal(FRIDAY, "DISPUTE", "WON", "tx-1", 7);
    assertThat(reportRows())
        .containsExactly(
            "2026-03-06 disputed 21",
            "2026-03-03 refunds 30",
            "2026-03-02 received 100 applied 100");
    assertThat(movements(TUESDAY))
        .extracting(MoneyMovement::reportColumnName)
        .containsExactlyInAnyOrder("givenBack", null);
  }

  @Test
  void aManualRefundCountsOnceEvenIfTheProviderAlsoReportsIt() {
    addPayment(MONDAY, "REFUNDED", "tx-1", 100L);
    assertThat(reportRows())
        .containsExactly(
            "2026-03-06 refunds 100", "2026-03-02 received 100 unapplied_refunded 100");
    addReversal(TUESDAY, "REFUND", "DONE", "tx-1", 30);
    assertThat(reportRows())
        .containsExactly(
            "2026-03-06 refunds 70",
            "2026-03-03 refunds 30",
            "2026-03-02 received 100 unapplied_refunded 100");
    addReversal(TUESDAY, "REFUND", "DONE", "tx-1", 70);
    assertThat(reportRows())
        .containsExactly(
            "2026-03-03 refunds 100", "2026-03-02 received 100 unapplied_refunded 100");
  }

  @Test
  void aFailedProviderRefundDoesNotCountAsAManualRefund() {
    String payment = addPayment(MONDAY, "REFUNDED", "tx-1", 100L);
    addReversal(FRIDAY, "REFUND", "FAILED", "tx-1", 100);
    execute(
        "UPDATE payment SET resolved_by = %s WHERE id = %s",
        Decision.PROVIDER_PREFIX + provider, payment);
    assertThat(reportRows())
        .containsExactly("2026-03-06", "2026-03-02 received 100 unapplied_refunded 100");
  }

  @Test
  void aRefundUnderTheOriginalReferenceIsMatchedToTheRebookedPayment() {
    markRebookedAs(
        addPayment(MONDAY, "UNAPPLIED", "tx-1", 70L),
        addPayment(TUESDAY, "REFUNDED", provider + ":tx-1", 70L));
    addReversal(TUESDAY, "REFUND", "DONE", "tx-1", 60);
    assertThat(reportRows())
        .containsExactly(
            "2026-03-06 refunds 10",
            "2026-03-03 refunds 60",
            "2026-03-02 received 70 unapplied_refunded 70");
  }

  @Test
  void pagesOfAnySizeTogetherHaveEachMovementOnce() {
    for (int i = 0; i < 5; i++) {
      addPayment(MONDAY + " 12:00:0" + i / 2, "APPLIED", "tx-" + i, 1L);
    }
    addReversal(MONDAY, "REFUND", "DONE", "tx-1", 1);
    List<MoneyMovement> all = movements(MONDAY);
    assertThat(all).hasSize(6);
    for (int size = 1; size <= 6; size++) {
      assertThat(readAllPages(size)).as("pages of %d", size).isEqualTo(all);
    }
    List<MoneyMovement> dollars =
        read(
            report ->
                report.movementsOfDay(
                    TenantScope.ALL, LocalDate.parse(MONDAY), provider, "USD", null, 100));
    assertThat(dollars).isEmpty();
  }

  private List<MoneyMovement> readAllPages(int size) {
    List<MoneyMovement> seen = new ArrayList<>();
    List<MoneyMovement> page = List.of();
    do {
      ListCursor after = seen.isEmpty() ? null : seen.get(seen.size() - 1).cursor();
      page =
          read(
              report ->
                  report.movementsOfDay(
                      TenantScope.ALL, LocalDate.parse(MONDAY), provider, "EUR", after, size));
      seen.addAll(page);
    } while (page.size() == size);
    return seen;
  }

  @Test
  void sumsMayExceedTheRangeOfALong() {
    addPayment(MONDAY, "UNAPPLIED", "tx-1", Long.MAX_VALUE);
    addPayment(MONDAY, "UNAPPLIED", "tx-2", Long.MAX_VALUE);
    assertThat(reportRows())
        .containsExactly("2026-03-02 received 18446744073709551614 unapplied 18446744073709551614");
  }

  @Test
  void aMismatchWithTheOrderBalancesIsReported() {
    assertThat(orderComparison("USD")).isEmpty();
    database.execute("UPDATE customer_order SET currency = 'CHF' WHERE id = '" + orderId + "'");
    assertThat(orderComparison("CHF")).containsExactly("0 0 0 0", "0 0 0 0", "0 0 0 0");
    addPayment(MONDAY, "APPLIED", "tx-1", 100L);
    database.execute("UPDATE payment SET currency = 'CHF' WHERE order_id = '" + orderId + "'");
    assertThat(orderComparison("CHF")).containsExactly("100 0 0 100", "0 0 0 0", "0 0 0 0");
    database.execute("UPDATE customer_order SET status = 'PAID' WHERE id = '" + orderId + "'");
    assertThat(orderComparison("CHF")).containsExactly("100 0 100 0", "0 0 0 0", "0 0 0 0");
  }

  /** Each row has the report's sum, its part without an order, the orders' sum, and the gap. */
  private List<String> orderComparison(String currency) {
    return read(report -> report.check(LocalDate.EPOCH)).stream()
        .filter(item -> item.currency().equals(currency))
        .map(
            item ->
                "%d %d %d %d"
                    .formatted(
                        item.reportSum(), item.withoutOrder(), item.ordersSum(), item.difference()))
        .toList();
  }
}
