package org.justonce.accounting.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.justonce.business.BusinessTime;
import org.justonce.platform.ProblemException;
import org.justonce.sql.StoredInstant;

/** What the journal does when it cannot post, and when clocks are wrong. */
class JournalFaultsTest extends JournalFixture {

  private static final Duration MONTH = Duration.ofDays(30);

  private JournalPosting postingOfANodeAt(Instant time) {
    return managed(
        new JournalPosting(shop.services.transactions.database, InstantSource.fixed(time)));
  }

  private JournalPosting managed(JournalPosting posting) {
    return shop.services.transactions.proxyOf(JournalPosting.class, posting);
  }

  @Test
  void whileThePostingFailsOnlyFinalDaysAreRead() {
    transfer("first", invoice(100), 100);
    nextDay();
    JournalCursor cursor = entries(0).get(0).cursor();
    transfer("second", invoice(50), 50);
    shop.clock.database.execute(
        "ALTER TABLE journal_head ADD CONSTRAINT stuck CHECK (last_number < 2)");
    try {
      assertThatThrownBy(() -> range(1))
          .isInstanceOf(ProblemException.class)
          .hasMessage("journal-not-ready");
      assertThatThrownBy(() -> entriesAfter(cursor)).hasMessage("journal-not-ready");
      assertThat(journal(0)).containsExactly("PAYMENT 100 first order");
    } finally {
      shop.clock.database.execute("ALTER TABLE journal_head DROP CONSTRAINT stuck");
    }
    assertThat(journal(1)).containsExactly("PAYMENT 50 second order");
  }

  /** The virtual clock moves the database's time and the stored times, but not the machine's. */
  @Test
  void aDatabaseClockThatIsAheadForAMomentClosesNoDay() {
    transfer("before", invoice(100), 100);
    shop.services.journalJobs.post();
    shop.clock.advance(MONTH);
    JournalPosting posting = managed(new JournalPosting(shop.services.transactions.database));
    assertThatThrownBy(posting::postBatch).hasMessageContaining("Correct the wrong clock");
    transfer("during", invoice(50), 50);
    assertThatThrownBy(posting::postBatch).hasMessageContaining("Correct the wrong clock");
    shop.clock.advance(MONTH.negated());

    assertThat(journal(0)).containsExactly("PAYMENT 100 before order", "PAYMENT 50 during order");
    assertThat(range(0).isFinal()).isFalse();
  }

  @Test
  void aDayOpensWhenTheNodesClockIsAtMostFiveMinutesShortOfIt() {
    shop.services.journalJobs.post();
    nextDay();
    Instant midnight = BusinessTime.startOfDay(firstDay.plusDays(1));

    assertThatThrownBy(postingOfANodeAt(midnight.minusSeconds(301))::postBatch)
        .hasMessageContaining("does not open " + firstDay.plusDays(1));
    postingOfANodeAt(midnight.minusSeconds(300)).postBatch();
    assertThat(shop.clock.database.number("SELECT COUNT(*) FROM journal_day")).isEqualTo(2);
  }

  @Test
  void anOpenDayLiesAheadOnlyIfBothClocksSaySo() {
    nextDay();
    shop.services.journalJobs.post();
    Instant rightTime = StoredInstant.now();
    assertThat(postingOfANodeAt(rightTime.minus(MONTH)).openDayAhead()).isEmpty();
    shop.clock.advance(Duration.ofDays(-1));

    assertThat(postingOfANodeAt(rightTime).openDayAhead()).isEmpty();
    assertThat(shop.services.journalPosting.openDayAhead()).contains(firstDay.plusDays(1));
  }

  @Test
  void anOpenDayThatLiesAheadIsReportedAndTheCursorGoesOn() {
    JournalEntry before = openADayAhead();

    assertThatThrownBy(shop.services.journalJobs::checkOpenDay)
        .hasMessageContaining(firstDay.plusDays(30) + ", lies ahead");
    assertThat(entriesAfter(before.cursor()))
        .map(JournalFixture::describe)
        .containsExactly("PAYMENT 50 during order", "PAYMENT 7 after order");
    assertThat(range(0).finalThrough()).isEqualTo(firstDay);
  }
}
