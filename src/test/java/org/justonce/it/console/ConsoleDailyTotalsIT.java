package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests the console's daily totals of payments and other money movements, and their export. */
@Tag("proof")
class ConsoleDailyTotalsIT {

  private final Site app;
  private final ConsolePages operator;

  ConsoleDailyTotalsIT(TestBed bed) {
    this.app = bed.onPostgres();
    this.operator = ConsolePages.of(app, Api.OPERATOR);
  }

  @Test
  void aDailyTotalLinksToItsMovementsAndBothCanBeExported() {
    Settlement payment = Settlement.of(app.acme().newOrder());
    assertThat(app.acme().pay(payment).send().status()).isEqualTo(201);
    LocalDate day =
        LocalDate.parse(
            app.rows()
                .run(
                    "SELECT CAST(recorded_at AS DATE) FROM payment WHERE provider_ref = ?",
                    payment.providerRef())
                .get(0));
    String dayUrl = "money-day.xhtml?currency=EUR&amp;day=" + day + "&amp;provider=acme-pay";
    assertThat(operator.open("money.xhtml").text()).contains(dayUrl + "\"");
    assertThat(operator.open("money.xhtml?tenant=acme").text())
        .contains(dayUrl + "&amp;tenant=acme\"");
    assertThat(exportCsv("money-day.xhtml?day=" + day + "&provider=acme-pay"))
        .contains(",acme-pay," + payment.providerRef() + ",,")
        .contains(payment.orderId() + ",EUR,1.00");
    assertThat(exportCsv("money-day.xhtml?day=" + day + "&provider=nobody")).hasLineCount(1);

    String rangeUrl = "money.xhtml?from=%s&to=%s";
    assertThat(exportCsv(rangeUrl.formatted(day, day))).contains(day + ",acme-pay,EUR,");
    LocalDate yearBefore = day.minusYears(1);
    assertThat(exportCsv(rangeUrl.formatted(yearBefore, yearBefore))).hasLineCount(1);
  }

  private String exportCsv(String page) {
    Answer response = operator.open(page + "&format=csv");
    assertThat(response.header("Content-Disposition").orElse(""))
        .matches("attachment; filename=\"money-[0-9-]+\\.csv\"");
    return response.text();
  }

  @Test
  void anInvalidDateShowsAnError() {
    assertThat(operator.open("money.xhtml?from=2026-02-30").text())
        .contains("From must be a day such as 2030-12-31.");
    assertThat(operator.open("money-day.xhtml?day=today").text())
        .contains("Day must be a day such as 2030-12-31.");
  }
}
