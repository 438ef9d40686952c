package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** An accountant compares a day in the console with the provider's report. */
@ExtendWith(TestBedExtension.class)
@Tag("proof")
class ConsoleMoneyIT {

  private final Site site;
  private final ConsolePages operator;

  ConsoleMoneyIT(TestBed bed) {
    this.site = bed.onPostgres();
    this.operator = ConsolePages.of(site, Api.OPERATOR);
  }

  @Test
  void aDayLeadsToItsMovementsAndToAFileOfThem() {
    Settlement money = Settlement.of(site.acme().newOrder());
    assertThat(site.acme().pay(money).send().status()).isEqualTo(201);
    LocalDate day =
        LocalDate.parse(
            site.rows()
                .run(
                    "SELECT CAST(recorded_at AS DATE) FROM payment WHERE provider_ref = ?",
                    money.providerRef())
                .get(0));
    String place = "money-day.xhtml?currency=EUR&amp;day=" + day + "&amp;provider=acme-pay";
    assertThat(operator.open("money.xhtml").text()).contains(place + "\"");
    assertThat(operator.open("money.xhtml?tenant=acme").text())
        .contains(place + "&amp;tenant=acme\"");
    assertThat(file("money-day.xhtml?day=" + day + "&provider=acme-pay"))
        .contains(",acme-pay," + money.providerRef() + ",,")
        .contains(money.orderId() + ",EUR,1.00");
    assertThat(file("money-day.xhtml?day=" + day + "&provider=nobody")).hasLineCount(1);

    String days = "money.xhtml?from=%s&to=%s";
    assertThat(file(days.formatted(day, day))).contains(day + ",acme-pay,EUR,");
    LocalDate before = day.minusYears(1);
    assertThat(file(days.formatted(before, before))).hasLineCount(1);
  }

  private String file(String page) {
    Answer answer = operator.open(page + "&format=csv");
    assertThat(answer.header("Content-Disposition").orElse(""))
        .matches("attachment; filename=\"money-[0-9-]+\\.csv\"");
    return answer.text();
  }

  @Test
  void aWrongDayIsSaid() {
    assertThat(operator.open("money.xhtml?from=2026-02-30").text())
        .contains("From must be a day such as 2030-12-31.");
    assertThat(operator.open("money-day.xhtml?day=today").text())
        .contains("Day must be a day such as 2030-12-31.");
  }
}
