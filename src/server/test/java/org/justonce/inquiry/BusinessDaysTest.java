package org.justonce.inquiry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.accounting.report.ReconciliationReport;
import org.justonce.accounting.report.ReportColumn;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.console.page.Times;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.platform.Database;
import org.justonce.spreadsheet.TableWriter;
import org.justonce.sql.Identifiers;

/** Tests days in the business time zone. It runs isolated because that zone is JVM-wide. */
@Isolated
@OnEachDatabase
class BusinessDaysTest {
  @AfterEach
  void resetZone() {
    BusinessTime.setZone("UTC");
  }

  /** Inserts one payment in each hour, from the hour before the day to the hour after it. */
  @ParameterizedTest
  @CsvSource({
    "Europe/Berlin,2021-03-28,2021-03-27T23:00:00Z,23,+01:00",
    "Europe/Berlin,2021-10-31,2021-10-30T22:00:00Z,25,+02:00",
    "Asia/Kolkata,2021-06-01,2021-05-31T18:30:00Z,24,+05:30"
  })
  void eachPaymentCountsOnOneDay(
      String zone, LocalDate day, Instant start, long hours, String offset, TestDatabase database)
      throws IOException {
    BusinessTime.setZone(zone);
    database.run(
        entityManager -> {
          Database sql = new Database(entityManager);
          for (int hour = -1; hour <= hours; hour++) {
            sql.execute(
                """
                INSERT INTO payment (id, provider, provider_ref, status, amount_minor, currency, reason, door, recorded_at)
                VALUES (?, 'bank', ?, 'UNAPPLIED', 1, 'EUR', 'order-not-found', 'API', ?)""",
                Identifiers.next(),
                Identifiers.next(),
                Timestamp.from(start.plus(Duration.ofHours(hour))));
          }
          assertThat(
                  new ReportPeriod(day.minusDays(1), day.plusDays(1), TenantScope.ALL)
                      .dailyTotals(new ReconciliationReport(entityManager)))
              .extracting(row -> row.sum(ReportColumn.UNAPPLIED).longValue())
              .containsExactly(1L, hours, 1L);
          List<Long> byHour =
              new HourlyStatisticsStore(sql).ofDay(HourlyStatistic.PAYMENTS_RECEIVED, day);
          assertThat(byHour).hasSize(24).startsWith(1L, 1L, hours - 23, 1L);
        });

    ByteArrayOutputStream export = new ByteArrayOutputStream();
    try (TableWriter csv = TableWriter.csv(export, Locale.ROOT)) {
      csv.write(List.of(BusinessTime.toExportValue(start)));
    }
    assertThat(export.toString(UTF_8)).contains(day + "T00:00:00" + offset);
    assertThat(Times.formatExact(start)).startsWith(day + " 00:00:00 ");
  }
}
