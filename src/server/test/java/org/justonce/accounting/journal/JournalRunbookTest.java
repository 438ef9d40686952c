package org.justonce.accounting.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.fixture.OnPostgres;
import org.justonce.it.rig.HardenedDatabase;
import org.justonce.sql.StoredInstant;

/** Runs the manual's SQL for an open day that lies ahead, which is written for PostgreSQL. */
@OnPostgres
class JournalRunbookTest extends JournalFixture {

  @Test
  void theRunbookOpensTomorrowAndChangesNoFinalDay() {
    JournalEntry before = openADayAhead();
    JournalCursor last = entriesAfter(before.cursor()).get(1).cursor();
    String remedy =
        HardenedDatabase.sqlOfTheManual("run/alerts.md", "## The journal's open day lies ahead")
            .replace("current_date", "DATE '" + firstDay + "'")
            .replace("now()", "TIMESTAMPTZ '" + StoredInstant.now() + "'");

    shop.clock.database.execute(remedy);
    shop.clock.database.execute(remedy);
    shop.services.journalJobs.checkOpenDay();
    transfer("repaired", invoice(3), 3);

    assertThat(entriesAfter(last)).map(JournalEntry::day).containsExactly(firstDay.plusDays(1));
    nextDay();
    nextDay();
    assertThat(entries(0)).containsExactly(before);
    assertThat(range(1).isFinal()).isTrue();
    assertThat(entries(1))
        .allMatch(entry -> entry.day().equals(BusinessTime.dayOf(entry.bookedAt())))
        .map(JournalEntry::amountMinor)
        .containsExactly(50L, 7L, 3L);
    assertThat(shop.services.journal.totals(days(0, 40, TenantScope.ALL)))
        .map(total -> total.day() + " " + total.amountMinor())
        .containsExactlyInAnyOrder(firstDay + " 100", firstDay.plusDays(1) + " 60");
  }
}
